/**
 * Pods that are older than their service account: how the API's lists are read, and which pods are
 * recreated.
 */
import type { Request } from "#components/kubernetes/live/api/api";
import { expect, test, vi } from "vitest";
import { outlivedPods, restartOutlived } from "#components/kubernetes/live/pods/outlived";
import type { HostAccess } from "#provider/access";
import type { Script, Session } from "#provider/kind";
import { answerOverSsh } from "./canned-api";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const joined = {
  "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.66.0.11\n",
  "own/member": "digest",
};

/** As kubectl prints them: kind, namespace and name, creation time, account, deletion time. */
const listed = [
  "Pod|kube-flannel/kube-flannel-a|2026-12-01T13:30:37Z|flannel|",
  "Pod|kube-flannel/kube-flannel-b|2026-12-01T13:31:07Z|flannel|",
  "Pod|kube-flannel/kube-flannel-c|2026-12-01T13:31:07Z|flannel|2026-12-01T13:52:00Z",
  "Pod|kube-flannel/kube-flannel-d|2026-12-01T13:50:18Z|flannel|",
  "Pod|kube-system/etcd-node1|2026-12-01T13:30:30Z||",
  "Pod|kube-system/kube-proxy-a|2026-12-01T13:30:37Z|kube-proxy|",
  "Pod|kube-system/orphan|2026-12-01T13:30:37Z|nobody|",
  "ServiceAccount|kube-flannel/flannel|2026-12-01T13:50:18Z||",
  "ServiceAccount|kube-system/kube-proxy|2026-12-01T13:30:29Z||",
].join("\n");

const kubectl = `
case "$*" in
  "--server https://10.66.0.11:6443 get pods,serviceaccounts,storageclasses,persistentvolumeclaims -A "*) cat $host/listed ;;
  *) echo "$*" | sed 's/^--server [^ ]* //' >>$host/asked ;;
esac`;

const hostWith = (lines: string) =>
  new StandInHost({ kubectl, curl: "echo ok" }, { ...joined, listed: `${lines}\n` });

test("pods that are older than their account and not being deleted are found", async () => {
  expect(await outlivedPods(hostWith(listed), [access("a")])).toEqual({
    "kube-flannel/flannel": ["kube-flannel-a", "kube-flannel-b"],
  });
});

test("a host without a cluster, or with a silent API, reports none", async () => {
  expect(await outlivedPods(new StandInHost(), [access("a")])).toEqual({});
  const silent = new StandInHost({ kubectl: "exit 1" }, joined);
  expect(await outlivedPods(silent, [access("a")])).toEqual({});
});

test("if one control plane does not answer, another one is queried", async () => {
  const [silent, tells] = [new StandInHost({ kubectl: "exit 1" }, joined), hostWith(listed)];
  const reader = {
    signal: silent.signal,
    probe: (where: HostAccess, script: Script) =>
      (where.host === "a" ? silent : tells).probe(where, script),
  };
  expect(await outlivedPods(reader, [access("a"), access("b")])).toHaveProperty([
    "kube-flannel/flannel",
  ]);
});

// Broken by: recreating all of them at once, which would interrupt DNS.
test("each pod is recreated after the one before is back, and other pods are left alone", async () => {
  const host = hostWith(listed);
  const podOf = (name: string, creationTimestamp: string) => ({
    metadata: { name, creationTimestamp, ownerReferences: [{}] },
    spec: { volumes: [{ projected: { sources: [{ serviceAccountToken: {} }] } }] },
    status: { conditions: [{ type: "Ready", status: "True" }] },
  });
  let pods = ["kube-flannel-a", "kube-flannel-b"].map((name) =>
    podOf(name, "2026-12-01T13:30:37Z"),
  );
  const successors: typeof pods = [];
  const events: string[] = [];
  const respond = ({ method, path }: Request) => {
    if (path.includes("/serviceaccounts/")) return podOf("flannel", "2026-12-01T13:50:18Z");
    if (method === "DELETE") {
      events.push(`delete ${path}`);
      pods = pods.filter(({ metadata }) => !path.endsWith(metadata.name));
      successors.push(podOf(`new-${events.length}`, "2026-12-01T14:00:00Z"));
      return {};
    }
    // A successor is seen by the second look.
    const items = [...pods];
    if (successors.length > 0) events.push("ready");
    pods.push(...successors.splice(0));
    return { items };
  };
  const session: Session = {
    signal: host.signal,
    progress() {},
    probe: async (where, script) => answerOverSsh(respond, script) ?? host.probe(where, script),
    run: async (_where, script) => answerOverSsh(respond, script)!,
  };
  await restartOutlived(session, [access("a")], ["kube-flannel/flannel", "kube-system/kube-proxy"]);
  expect(events).toEqual(
    ["a", "b"].flatMap((pod) => [
      `delete /api/v1/namespaces/kube-flannel/pods/kube-flannel-${pod}`,
      "ready",
    ]),
  );
});

test("nothing is recreated if no pod is older than its account", async () => {
  const host = hostWith("ServiceAccount|kube-flannel/flannel|2026-12-01T13:50:18Z||");
  const run = vi.spyOn(host, "run");
  await restartOutlived(host, [access("a")], ["kube-flannel/flannel"]);
  expect(run).not.toHaveBeenCalled();
});
