/**
 * How a host determines whether it is a member of a cluster. The scripts run in the real shell, on
 * stand-in files.
 */
import { expect, test } from "vitest";
import { kind as controlPlane } from "#components/kubernetes/kinds/control-plane/kind";
import { kind as cluster } from "#components/kubernetes/kinds/kubernetes-cluster/kind";
import { kind as worker } from "#components/kubernetes/kinds/worker/kind";
import { joinFaults } from "#components/kubernetes/live/membership/joining";
import { controlPlaneStatuses } from "#components/kubernetes/live/membership/members";
import { recordMember } from "#components/kubernetes/live/node/repairing";
import { sha256 } from "#provider/text";
import { onNode } from "../../support/scripts";
import { inputs as clusterInputs } from "./cluster-inputs";
import { access } from "./fake-session";
import { controlPlaneInputs, nodeInputs } from "./node-inputs";
import { StandInHost } from "./stand-in-host";

const authority = "-----BEGIN CERTIFICATE-----\nA\n-----END CERTIFICATE-----\n";
const joined = {
  "etc/kubelet.conf": "apiVersion: v1",
  "etc/pki/ca.crt": authority,
  "kubelet/config.yaml": "",
  "kubelet/kubeadm-flags.env": "",
};
const host = (files: Readonly<Record<string, string>>) =>
  new StandInHost({ curl: "exit 1" }, files);

test.each([
  ["a bare host", {}, false],
  ["a host with a record", { ...joined, "own/member": "digest" }, true],
  // Broken by: trusting only the record. The next run would clear a working control plane, and its
  // etcd with it.
  ["a host that has lost its record", joined, true],
  ["a host with an unfinished join", { ...joined, "own/joining": "" }, false],
])("whether it is a member: %s", async (_, files, member) => {
  const { found } = await controlPlaneStatuses(host(files), [access("a")]);
  expect(found.map((standing) => standing.member)).toEqual([member]);
});

// The real cleanup would clear the machine that runs the test.
const cleaning = 'cleanup_node() { rm -r "$etc" "$own"; }\n';
const begin = { text: onNode(`${cleaning}begin_joining`) };

test.each([
  ["a bare host", {}],
  ["a host with an unfinished join", { ...joined, "own/joining": "" }],
  [
    "a host that was removed from the cluster while it was off",
    { ...joined, "own/member": "digest" },
  ],
])("a join begins on %s", async (_, files) => {
  const begun = host(files);
  await begun.run(access("a"), begin);
  expect(begun.text("etc/kubelet.conf")).toBeUndefined();
  expect(begun.text("own/member")).toBeUndefined();
  expect(begun.text("own/joining")).toBe("");
});

test.each([
  ["a node's files", "etc/kubelet.conf"],
  ["etcd's data", "data/member"],
])("a join leaves files without a record alone: %s", async (_, path) => {
  const foreign = host({ [path]: "somebody's" });
  await expect(foreign.run(access("a"), begin)).rejects.toThrow("kubeadm reset to delete them");
  expect(foreign.text(path)).toBe("somebody's");
});

test.each([
  ["its own CA", authority, sha256(authority)],
  ["another one", "another", undefined],
])("a member without a record gets one only under the declared CA: %s", async (_, live, record) => {
  const member = host({ ...joined, "etc/pki/ca.crt": live });
  await recordMember(member, { ...nodeInputs, authority });
  expect(member.text("own/member")?.trim()).toBe(record);
});

// Broken by: taking an unfinished answer for that of a bare host. A node with a failing disk would
// be cleared, and joined again.
test("a host that cannot read its record is not taken for one without", async () => {
  const cat = `case "$*" in
    */own/member) echo "cat: $1: Input/output error" >&2; exit 1 ;;
    *) exec /bin/cat "$@" ;;
  esac`;
  const failing = { cat, curl: "exit 1" };
  const broken = new StandInHost(failing, { ...joined, "own/member": sha256(authority) });
  const unsure = "cannot tell whether it is in a cluster";
  await expect(worker.read(broken, nodeInputs)).rejects.toThrow(unsure);
  await expect(controlPlane.read(broken, controlPlaneInputs)).rejects.toThrow(unsure);
  await expect(joinFaults(broken, nodeInputs, "a worker")).rejects.toThrow(unsure);
  await expect(cluster.read(broken, clusterInputs())).rejects.toThrow(unsure);
  expect(await controlPlaneStatuses(broken, [access("a")])).toEqual({
    found: [],
    unreachable: ["a"],
  });
});

// Broken by: querying only once. On a slow host, a busy API would show as drift.
test("an API that is busy for a moment is queried again", async () => {
  const busyOnce = new StandInHost(
    {
      systemctl: ":",
      sleep: ":",
      curl: `case "$*" in *nodes*) ;; *) exit 1 ;; esac
if [ -e "$host/asked" ]; then printf '\\n404'; else touch "$host/asked"; printf 'etcd failed\\n500'; fi`,
    },
    { ...joined, "own/member": sha256(authority) },
  );
  const live = await worker.read(busyOnce, { ...nodeInputs, authority });
  expect(live?.inputs.membership).toBe("its Node object is missing");
});
