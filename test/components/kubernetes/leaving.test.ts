/**
 * What a control plane does to take another node out. Its scripts run in the real shell, with
 * stand-ins for commands.
 */
import { expect, test } from "vitest";
import type { Session } from "#provider/kind";
import { joinCluster } from "#components/kubernetes/live/membership/joining";
import { leaveCluster } from "#components/kubernetes/live/membership/leaving";
import { golden } from "../../support/golden";
import { FakeSession } from "./fake-session";
import { member, nodeInputs } from "./node-inputs";
import { StandInHost } from "./stand-in-host";

/**
 * A control plane that records its requests to the API and etcd.
 * @param node shell text that answers `kubectl get node`
 */
const peer = (node: string, members = golden("kubernetes/members.json")) =>
  new StandInHost(
    {
      kubectl: `shift 2; case "$*" in "get node"*) ${node} ;; "get pods"*) echo 30 ;; *" get configmap "*) ;; *) echo "$*" >>"$host/said" ;; esac`,
      kubeadm: "echo abcdef.0123456789abcdef",
      curl: `case "$*" in
        */readyz*) printf 'ok\\n200' ;;
        */member/list*) cat "$host/members" ;;
        */member/remove*) echo "$*" | sed 's/.*-d \\([^ ]*\\) .*/remove \\1/' >>"$host/said" ;;
        *) echo '{"health":"true"}' ;;
      esac`,
    },
    { "own/member": member, members },
  );

/** node3 can be reached and does whatever it is told; all others are this control plane. */
const withPeer = (host: StandInHost): Session => {
  const node3 = new FakeSession({ node3: {} });
  const at = ({ host: name }: { host: string }) => (name === "node3" ? node3 : host);
  return {
    signal: node3.signal,
    progress: () => undefined,
    probe: (access, script) => at(access).probe(access, script),
    run: (access, script, options) => at(access).run(access, script, options),
  };
};

const drain = "drain node3 --ignore-daemonsets --delete-emptydir-data --timeout=150s --force";
const others = [
  'remove {"ID":"8176371640408671946"}',
  "delete node node3 --ignore-not-found",
] as const;

test.each([
  ["one that works", "printf True", ["cordon node3", drain, ...others]],
  // Broken by: waiting for a kubelet that has stopped, on a host that still answers SSH, to
  // terminate its pods.
  ["one whose kubelet is silent", "printf Unknown", ["cordon node3", ...others]],
  ["one without a Node object", ":", others],
])("a node leaves: %s", async (_, node, requests) => {
  const host = peer(node);
  await leaveCluster(withPeer(host), nodeInputs);
  expect(host.text("said")?.trim().split("\n")).toEqual(requests);
});

// Broken by: taking every error for "no such node". Its pods would be killed without a drain.
test("a node stays while the API does not say whether it exists", async () => {
  const host = peer("echo 'etcdserver: request timed out' >&2; exit 1");
  await expect(leaveCluster(withPeer(host), nodeInputs)).rejects.toThrow("request timed out");
  expect(host.text("said")).toBeUndefined();
});

const join = { name: "", isLearner: true, clientURLs: [] };
const membersWith = (...more: readonly object[]) => {
  const list = JSON.parse(golden("kubernetes/members.json")) as { members: { name: string }[] };
  const rest = list.members.filter(({ name }) => name !== "node3");
  return JSON.stringify({ ...list, members: [...rest, ...more] });
};

// Broken by: looking for its name, which etcd only learns when the member starts.
test("a host that died while it joined leaves no etcd member behind", async () => {
  const begun = { ID: "7", peerURLs: ["https://10.66.0.13:2380"], ...join };
  const host = peer(":", membersWith(begun));
  await leaveCluster(withPeer(host), nodeInputs);
  expect(host.text("said")).toContain('remove {"ID":"7"}');
});

// Broken by: leaving it to the dead host's own resource, which the engine deletes last. Until then,
// etcd admits nobody.
test("the etcd member of a dead host that is no longer declared makes way for a new control plane", async () => {
  const dead = { ID: "5", name: "node0", peerURLs: ["https://10.66.0.10:2380"], clientURLs: [] };
  const host = peer(":", membersWith(dead));
  const part = { authorities: {}, configuration: "" };
  await joinCluster(withPeer(host), nodeInputs, part);
  expect(host.text("said")?.trim().split("\n")).toEqual(['remove {"ID":"5"}', others[1]]);
});

// Broken by: removing only the member of the same address. etcd admits one learner, so nobody could
// join any more.
test("a join is not barred by one that another host never finished", async () => {
  const given = { ID: "9", peerURLs: ["https://10.66.0.19:2380"], ...join };
  const host = peer(":", membersWith(given));
  await joinCluster(withPeer(host), nodeInputs);
  expect(host.text("said")?.trim().split("\n")).toEqual([others[1], 'remove {"ID":"9"}']);
});
