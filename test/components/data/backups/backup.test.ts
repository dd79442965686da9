import { expect, test } from "vitest";
import { checkScriptPath, clockScriptPath } from "#components/data/backups/live/places";
import { renderBackupScript } from "#components/data/backups/render";
import { access } from "#test/provider/support/world";
import { scriptFrom } from "#test/support/scripts";
import { StandInHost } from "../../kubernetes/stand-in-host";

const borgmatic = 'echo "$*" >"$host/made"';
const etcd = `case $* in *" ps "*) echo 1f ;; *" exec "*) echo snapshot >"$host/data/croft-backup.db" ;; esac`;

const make = (host: StandInHost, cluster: string) =>
  host.run(access, {
    text: `set -- config.yaml; mkdir -p /var/lib/croft/backups /var/lib/etcd/member/wal; export HOME=/var/lib/croft/backups
mkdir -p /usr/local/lib/croft; touch ${checkScriptPath} ${clockScriptPath} "$HOME/repository"
${renderBackupScript({ folders: [] }, [])}`,
    vars: { cluster },
  });

test("the cluster's snapshot is there when the backup begins", async () => {
  const host = new StandInHost({
    borgmatic: `${borgmatic}; cp "$HOME/cluster/etcd.db" "$host/"`,
    crictl: etcd,
  });
  await make(host, "yes");
  expect(host.text("etcd.db")).toBe("snapshot\n");
  expect(host.text("made")).toMatch(/^--config config\.yaml /);
  expect(host.text("backups/done")).toBe("");
});

// Broken by: keeping yesterday's snapshot, which would pass for today's.
test.each([
  ["no etcd", "true"],
  ["an etcd that refuses", 'case $* in *" ps "*) echo 1f ;; *) exit 1 ;; esac'],
])("with %s, the files are backed up, and the backup counts as failed", async (_, crictl) => {
  const host = new StandInHost({ borgmatic, crictl }, { "backups/cluster/etcd.db": "old" });
  await expect(make(host, "yes")).rejects.toThrow(/there is no snapshot of the cluster/);
  expect(host.text("made")).toBeDefined();
  expect(host.text("backups/cluster/etcd.db")).toBeUndefined();
  expect(host.text("backups/done")).toBeUndefined();
});

test("a failed backup does not count as a backup", async () => {
  const host = new StandInHost({ borgmatic: "echo 'Connection closed' >&2; exit 1" });
  await expect(make(host, "no")).rejects.toThrow(/Connection closed/);
  expect(host.text("backups/done")).toBeUndefined();
});

test.each([
  ["1.5.20", ["prune create", "borg compact", "check", "prune create", "borg compact"]],
  ["1.7.7", ["", ""]],
  ["2.1.10", ["--no-source-directories-must-exist", "--no-source-directories-must-exist"]],
])("two nights with borgmatic %s", async (version, calls) => {
  const host = new StandInHost({
    borgmatic: `if [ $1 = --version ]; then echo ${version}; else shift 6; echo "$*" >>"$host/log"; fi`,
  });
  await make(host, "no");
  await make(host, "no");
  expect(host.text("log")).toBe(`${calls.join("\n")}\n`);
});

const unit = (cluster: string) => ({ "systemd/croft-backup.service": `cluster=${cluster}\n` });
const changing = { text: scriptFrom("components/data/backups/live/borg.sh", "back_up_cluster") };

test("before the cluster changes, it is backed up where its backups are made, and nowhere else", async () => {
  const systemctl = 'echo "$*" >>"$host/log"';
  for (const [cluster, log] of [["yes", "start croft-backup.service\n"], ["no"]] as const) {
    const host = new StandInHost({ systemctl }, unit(cluster));
    await host.run(access, changing);
    expect(host.text("log")).toBe(log);
  }
});

test("only a missing snapshot keeps the cluster from changing", async () => {
  const systemctl = "exit 1";
  const kept = { ...unit("yes"), "backups/cluster/etcd.db": "" };
  await new StandInHost({ systemctl }, kept).run(access, changing);
  const without = new StandInHost({ systemctl }, unit("yes"));
  await expect(without.run(access, changing)).rejects.toThrow(/there is no snapshot/);
});
