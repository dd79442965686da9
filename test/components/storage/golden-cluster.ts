/**
 * A real cluster's documents, and parts of them after changes by hand: golden/storage/SOURCES.md.
 */
import type { TreeNode } from "#components/storage/live/crush";
import { parseFacts } from "#components/storage/live/parse-facts";
import { golden } from "../../support/golden";

/** As the read script prints them. */
export const text = golden("storage/facts.json");

export const documents = JSON.parse(text) as {
  status: object;
  osdDump: { pools: { pool_name: string }[]; osds: object[] };
};
export const facts = parseFacts(text);

export const tampered = JSON.parse(golden("storage/tampered.json")) as {
  rules: { rule_id: number; rule_name: string }[];
  osdTree: { nodes: TreeNode[] };
  osdDump: { osds: object[] };
};

/** The cluster's facts with one part changed by hand. */
export const after = (part: object) => parseFacts(JSON.stringify({ ...documents, ...part }));

/** As `ceph status` of 18.2.7 prints it, without fields that nothing reads. */
const servicemap = {
  services: {
    rgw: {
      daemons: {
        summary: "",
        "14244": { gid: 14244, metadata: { id: "objects.node1.aaaaaa", hostname: "node1" } },
        "14248": { gid: 14248, metadata: { id: "objects.node2.bbbbbb", hostname: "node2" } },
      },
    },
  },
};
const caps = { mgr: "allow rw", mon: "allow *", osd: "allow rwx tag rgw *=*" };
const keyOf = (daemon: string) => ({ entity: `client.rgw.objects.${daemon}`, caps, key: "K" });
/** The cluster's answers with two gateways. */
export const withGateways = JSON.stringify({
  ...documents,
  status: { ...documents.status, servicemap },
  auth: [keyOf("node1.aaaaaa"), keyOf("node2.bbbbbb")],
});
