/**
 * The lines for an external backup server, with the real sshd and Borg. No provider's own server is
 * asked.
 */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kind } from "#components/data/backups/kinds/host-backup/kind";
import { planBackups } from "#components/data/backups/plan";
import { renderExternalKeyOptions } from "#components/data/backups/render";
import { sshKey } from "#components/data/backups/live/places";
import { Sshd } from "#test/provider/support/sshd";
import { folderWith } from "#test/support/contexts";
import { needs } from "#test/support/prerequisites";
import { host as hostNamed, smallSite } from "#test/support/site";
import { StandInHost } from "../../kubernetes/stand-in-host";

needs("borg");
needs("sshd");

/** What the plan of a host hands to its HostBackup. */
function declaredFor(name: string, url: string) {
  const keep = { daily: 1, weekly: 0, monthly: 0 };
  const hosts = [...smallSite().hosts, hostNamed("worker", 30, ["worker"])];
  const site = smallSite({ hosts, backups: { to: { url, hostKey: "" }, folders: ["/etc"], keep } });
  const plan = planBackups(site).find(({ host }) => host.name === name)!;
  const access = { host: name, address: "192.0.2.1", port: 22, user: "root", hostKey: "" };
  const keyOptions = renderExternalKeyOptions(site, plan)!;
  return {
    access,
    repository: plan.repository,
    keeper: false,
    keyOptions,
    passphrase: "word",
    cacheVersion: 0,
  } as const;
}

/** A host with this key. */
function hostWith(key: string, commands: Record<string, string> = {}): StandInHost {
  const host = new StandInHost(commands);
  host.write(host.moved(sshKey).slice(host.folder.length), key);
  return host;
}

test.each([
  ["gate1", ["gate1"]],
  ["worker", ["worker"]],
  ["node1", ["node1", "node2", "worker"]],
])("the line that %s prints opens only the repositories of %j", async (name, allowed) => {
  const home = folderWith({ "site/.keep": "" });
  const accounts = readFileSync("/etc/passwd", "utf8").replace(":/root:", `:${home}:`);
  const sshd = await Sshd.start({ sees: { "/etc/passwd": accounts } });
  const url = `ssh://root@127.0.0.1:${sshd.port}/./site`;
  const borg = 'echo "Remote: root@server: Permission denied (publickey)." >&2; exit 2';
  const host = hostWith(readFileSync(`${sshd.folder}/user`, "utf8"), { borg });
  const failure = await kind.create(host, declaredFor(name, url)).then(String, String);
  const [line = ""] = /restrict,command="borg serve [^"]+" ssh-ed25519 \S+/.exec(failure) ?? [];
  expect(line, failure).not.toBe("");
  writeFileSync(`${sshd.folder}/user.pub`, `${line}\n`);

  writeFileSync(`${sshd.folder}/known_hosts`, `[127.0.0.1]:${sshd.port} ${sshd.hostKey}\n`);
  writeFileSync(`${sshd.folder}/identity`, readFileSync(`${sshd.folder}/user`), { mode: 0o600 });
  const BORG_RSH = `ssh -i ${sshd.folder}/identity -o UserKnownHostsFile=${sshd.folder}/known_hosts`;
  const env = { ...process.env, BORG_BASE_DIR: sshd.folder, BORG_RSH };
  const canCreate = (owner: string) =>
    spawnSync("borg", ["init", "--encryption", "none", `${url}/${owner}`], { env }).status === 0;
  expect(["gate1", "gate2", "node1", "node2", "worker"].filter(canCreate)).toEqual(allowed);
});

test("a host whose key had no such line prints it before the run, once", async () => {
  const sshd = await Sshd.make();
  const host = hostWith(readFileSync(`${sshd.folder}/user`, "utf8"));
  const { keyOptions, ...stored } = declaredFor("gate1", "ssh://me@box.example.org/./home");
  const declared = { ...stored, keyOptions };
  expect(await kind.warn!(host, declared, stored)).toEqual([
    expect.stringContaining(
      'restrict,command="borg serve --restrict-to-repository home/gate1" ssh-ed25519 ',
    ),
  ]);
  expect(await kind.warn!(host, declared, declared)).toEqual([]);
});
