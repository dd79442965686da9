/**
 * The order of the steps, with stand-ins for the binaries. What etcd itself makes of such a
 * snapshot was tried by hand: one of three members, saved while it was written to, starts alone
 * with all its keys.
 */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { restore } from "#commands/restore/restore";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { smallSite } from "../../support/site";

const to = { host: "gate2", folder: "/srv/kept" };
const backups = { to, folders: ["/etc"], keep: { daily: 1, weekly: 1, monthly: 1 } };
/** The second was made while etcd was down. */
const archives = [
  { name: "backup0", start: "2026-11-30T02:13:05.000000" },
  { name: "backup1", start: "2026-12-01T02:13:05.000000" },
];
const manifest = "spec:\n  containers:\n  - command:\n    - etcd\n    - --name=node1\n";

/** What etcd appends to a snapshot, for printf. */
const checksum = [...createHash("sha256").update("data").digest()]
  .map((byte) => `\\${byte.toString(8)}`)
  .join("");

/** Stand-in binaries that record their arguments, and a backup with a snapshot. */
const programs = {
  borg: `case $* in
  list*::backup0*) echo etcd.db ;;
  list*::backup1*) ;;
  list*) echo '${JSON.stringify({ archives })}' ;;
  extract*)
    echo "borg $*" | sed "s#\${host#/}/##g" >>"$host/log"
    mkdir -p ".$HOME/cluster/wal" && echo log >".$HOME/cluster/wal/0.wal"
    { cat "$host/snapshot"; printf '${checksum}'; } >".$HOME/cluster/etcd.db" ;;
esac`,
  systemctl: 'echo "systemctl $* $(grep -o force.* "$host/etc/manifests/etcd.yaml")" >>"$host/log"',
  crictl: 'case $* in *" ps "*) echo 1f ;; *" stop "*) echo stop >>"$host/log" ;; esac',
  curl: `case $* in *health*) echo '{"health":"true"}' ;; *) echo ok ;; esac`,
};
const files = {
  "etc/manifests/etcd.yaml": manifest,
  "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.9.8.21\n",
  "etc/pki/ca.key": "key",
  "data/member/snap/db": "later data",
  "backups/cluster/wal/1.wal": "a later log",
  snapshot: "data",
};

async function said(host: StandInHost, yes: boolean, hosts = smallSite().hosts): Promise<string[]> {
  const lines: string[] = [];
  const around = {
    site: smallSite({ backups, hosts }),
    session: host,
    say: (l: string) => lines.push(l),
  };
  const done = await restore({ stack: "home", cluster: true, yes }, around);
  return [...lines, String(done)];
}

test("the cluster starts from its snapshot, first as its only member", async () => {
  const host = new StandInHost(programs, files);
  expect((await said(host, true)).at(-1)).toBe("true");
  expect(host.text("data/member/snap/db")).toBe("data");
  expect(host.text("data/member/wal/0.wal")).toBe("log\n");
  expect(host.text("data/member/wal/1.wal")).toBeUndefined();
  expect(host.text("etc/manifests/etcd.yaml")).toBe(manifest);
  const log = host.text("log")!.split("\n");
  expect(log[0]).toBe(
    "borg extract --lock-wait 540 ssh://backups/srv/kept/node1::backup0 backups/cluster",
  );
  expect(log.slice(log.findIndex((line) => line.startsWith("systemctl start")))).toEqual([
    "systemctl start kubelet.service force-new-cluster",
    "systemctl stop kubelet.service force-new-cluster",
    "stop",
    "systemctl start kubelet.service ",
    "",
  ]);
});

test("a snapshot that is damaged or missing stops nothing", async () => {
  const host = new StandInHost(programs, { ...files, snapshot: "dada" });
  await expect(said(host, true)).rejects.toThrow(
    /does not match its checksum\nNothing was stopped/,
  );
  const context = { site: smallSite({ backups }), session: host, say: () => {} };
  await expect(
    restore({ stack: "home", cluster: true, yes: true, at: "2026-12" }, context),
  ).rejects.toThrow("no backup of 2026-12 has a snapshot of the cluster; leave out --at");
  expect(host.text("log")).not.toContain("stop");
  expect(host.text("data/member/snap/db")).toBe("later data");
});

const withWorker = smallSite().hosts.map((host) =>
  host.name === "node2" ? { ...host, roles: ["worker" as const] } : host,
);
/** A node with two containers, of which `proxy` has a token. */
const node = (stop: string) => {
  const crictl = `case $* in
    *" ps --quiet") echo page proxy ;;
    *" ps "*) echo 1f ;;
    *" inspect proxy") echo '"containerPath": "/var/run/secrets/kubernetes.io/serviceaccount",' ;;
    *" stop "*" p"*) ${stop} ;;
  esac`;
  return new StandInHost({ ...programs, crictl }, { ...files, "own/member": "digest" });
};

// Broken by: leaving them running. They have seen later revisions than the snapshot has.
test("once the cluster is back, what watches it restarts on every node", async () => {
  const host = node('echo "stop ${10}" >>"$host/log"');
  expect((await said(host, true, withWorker)).at(-1)).toBe("true");
  expect(host.text("log")!.split("\n").slice(-5, -1)).toEqual([
    "systemctl start kubelet.service ",
    "stop proxy",
    "stop proxy",
    "systemctl restart kubelet.service ",
  ]);
});

test("a node where that fails is named", async () => {
  expect((await said(node("exit 1"), true, withWorker)).slice(-3)).toEqual([
    expect.stringMatching(/^node2 may see no changes of the cluster; reboot it\./),
    expect.stringMatching(/^The cluster is back on node1/),
    "false",
  ]);
});

test("it says what is lost, and does nothing without a yes", async () => {
  const host = new StandInHost(programs, files);
  expect(await said(host, false)).toEqual([
    "The backups after 2026-11-30 02:13:05 have no snapshot of the cluster.",
    "The cluster goes back to 2026-11-30 02:13:05: what was changed in it since then is lost.",
    "  It stops on node1, node2, and starts on node1.",
    "  On every node, the kubelet and all containers with a token for the API restart.",
    "  What etcd has now is kept in /var/lib/etcd.before-restore.",
    "Nothing was changed: there is nobody to ask. Add --yes to restore it.",
    "false",
  ]);
  expect(host.text("log")).toBeUndefined();
});
