import { expect } from "vitest";
import { type DataSite, shellRelease } from "./data-site";
import type { LabSite } from "./site";

export const nodes = ["node1", "node2", "node3"];
export const patiently = { timeout: 420_000, interval: 3000 };

/**
 * A container of `book` that logs its pod's name. Unlike a database, it takes no lock, and goes on
 * after errors.
 */
export const witness = shellRelease("while :; do echo $HOSTNAME >>/data/log; sleep 1; done");

export interface Failure {
  readonly begin: (site: LabSite, node: string) => Promise<unknown>;
  readonly end: (site: LabSite, node: string) => Promise<unknown>;
}

const dropApi = ["input", "forward", "output"]
  .map((hook) => `chain no_${hook} { type filter hook ${hook} priority 0; tcp dport 6443 drop; };`)
  .join(" ");

export const failures = {
  crash: {
    begin: (site, node) => site.lab("fault", "crash", node),
    end: (site, node) => site.lab("fault", "start", node),
  },
  /** The host still reaches Ceph, and its containers keep running. */
  apiCut: {
    begin: (site, node) => site.on(node, `nft 'table inet no_api { ${dropApi} }'`),
    end: (site, node) => site.on(node, "nft delete table inet no_api"),
  },
} satisfies Record<string, Failure>;

const get = (data: DataSite, what: string, path: string) =>
  data.kubectl(`--request-timeout 10s get ${what} -o jsonpath='${path}'`);

export const databaseNode = (data: DataSite) =>
  get(
    data,
    "-n book pods -l app.kubernetes.io/name=db --field-selector status.phase=Running",
    "{.items[*].spec.nodeName}",
  );

export const stageOf = (data: DataSite, node: string) =>
  get(data, `node ${node}`, "{.metadata.annotations.croft\\.internal/fence}");

/** Moves all pods of `book` to this node, without binding them to it. */
export async function gatherOn(data: DataSite, node: string): Promise<void> {
  const others = nodes.filter((other) => other !== node).join(" ");
  await data.kubectl(`cordon ${others}`);
  await data.kubectl(`-n book delete pods --field-selector spec.nodeName!=${node}`);
  await expect
    .poll(() => get(data, "-n book deployments", "{..readyReplicas}"), patiently)
    .toBe("1 1 1");
  await data.kubectl(`uncordon ${others}`);
  expect(await databaseNode(data)).toBe(node);
}

export async function awaitFailover(data: DataSite, node: string): Promise<void> {
  await expect.poll(() => stageOf(data, node), patiently).toMatch(/^(blocked|held)$/);
  await expect.poll(() => databaseNode(data), patiently).toMatch(new RegExp(`^(?!${node})node.$`));
}

export async function awaitRejoin(data: DataSite, node: string): Promise<void> {
  await expect.poll(() => stageOf(data, node), patiently).toBe("");
  await expect.poll(() => get(data, `node ${node}`, "{.spec.taints}"), patiently).toBe("");
}

/** No pod of the witness has written after its successor, and the present one has written. */
export async function expectOneWriter(data: DataSite): Promise<void> {
  const inPod = (text: string) =>
    data.kubectl(`-n book exec deployment/witness -c witness -- sh -c '${text}'`);
  await expect.poll(() => inPod("grep -q $HOSTNAME /data/log"), patiently).toBe("");
  // A crash may leave a hole or half a line.
  const lines = (await inPod("uniq /data/log")).match(/witness-\w+-\w{5}$/gm)!;
  const turns = lines.filter((pod, index) => pod !== lines[index - 1]);
  expect(turns).toEqual([...new Set(turns)]);
}
