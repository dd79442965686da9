/**
 * The restore of local volumes, with two real SSH servers, Borg and rsync. The cluster is a
 * stand-in; test/lab/storage/local-volumes.test.ts has a real one.
 */
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { restoreRelease } from "#commands/restore/release";
import { planContainers } from "#components/releases/containers/containers";
import type { Host } from "#inventory/site";
import { accessOf } from "#provider/access";
import type { Session } from "#provider/kind";
import { HostSession } from "#provider/ssh/host-session";
import { Pool } from "#provider/ssh/pool";
import { Probes } from "#provider/ssh/probes";
import {
  probeAnswer,
  stepAnswer,
  stepOf,
} from "../../components/data/lifecycle/support/step-answers";
import { Sshd } from "../../provider/support/sshd";
import { afterFile } from "../../support/cleanup";
import { has } from "../../support/prerequisites";
import { host, smallSite } from "../../support/site";

type Name = "a" | "b";
const folder = "/srv/croft-local/w/db-data";

describe.runIf(has("sshd") && has("borg") && has("rsync"))("a backup", { timeout: 240_000 }, () => {
  let servers: Record<Name, Sshd>, real: Session, said: string[];

  const hostOf = (name: Name): Host => {
    const { address, port, user, hostKey } = servers[name].access();
    return { ...host(name, 1, ["control-plane", "worker"]), address, port, user, hostKey };
  };
  const sh = async (name: Name, text: string) =>
    (await real.run(accessOf(hostOf(name)), { text: `set -e; ${text}` })).stdout;

  /**
   * @param current the node of the release's pod
   * @param lost a control plane that is declared offline
   */
  function restore(to: Name, current: string, lost?: string): Promise<boolean> {
    said = [];
    const volumes = { "/data": { size: "1Gi", local: true } };
    const programs = planContainers({ db: { image: "mariadb:11.8", host: to, volumes } });
    const offline = lost
      ? [{ ...host(lost, 3, ["control-plane", "worker"]), state: "offline" as const }]
      : [];
    const site = smallSite({
      hosts: [hostOf("a"), { ...hostOf("b"), roles: ["worker"] }, ...offline],
      releases: [{ name: "wiki", namespace: "w", values: {}, pages: [], programs }],
      backups: {
        to: { host: "a", folder: "/srv/backups" },
        folders: ["/etc"],
        keep: { daily: 1, weekly: 0, monthly: 0 },
        releases: [{ name: "wiki", before: {} }],
      },
    });
    const session: Session = {
      signal: real.signal,
      progress() {},
      probe: async (access, script) =>
        script.vars?.["directory"] ? real.probe(access, script) : probeAnswer(script),
      async run(access, script, options) {
        const step = stepOf(script, options);
        if (step !== undefined) return stepAnswer(step, { "db-data": current });
        const text = script.text.replaceAll("/var/lib/croft/backups", "/srv/home");
        return real.run(access, { ...script, text }, options);
      },
    };
    const context = { site, session, say: (line: string) => void said.push(line) };
    return restoreRelease(
      { stack: "home", release: "wiki", yes: true, skipRepositories: lost ? [] : ["lost"] },
      context,
    );
  }

  beforeAll(async () => {
    const options = {
      owns: "/srv",
      config: ["SetEnv HOME=/srv BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes"],
    };
    const a = await Sshd.start(options);
    servers = { a, b: await Sshd.start({ ...options, userOf: a }) };
    for (const [name, value] of Object.entries(a.environment)) vi.stubEnv(name, value);
    const pool = new Pool(a.environment);
    afterFile(() => pool.close());
    const { signal } = new AbortController();
    real = new HostSession(pool, new Probes(pool), { waitForHost: true, signal, progress() {} });
    await sh(
      "a",
      `export HOME=/srv/home; mkdir -p $HOME /srv/backups /srv/was/db-data/data; cd /srv/was
      chown 999:998 db-data/data; chmod 0750 db-data/data
      for one in a:1 lost:2; do
        echo "by \${one%:*}" >db-data/data/table; repository=/srv/backups/\${one%:*}
        borg init --encryption none $repository; borg create $repository::release@wiki@\${one#*:}Z db-data/data
      done`,
    );
  }, 240_000);
  afterAll(() => void vi.unstubAllEnvs());

  beforeEach(async () => {
    await sh("a", "rm -rf /srv/croft-local");
    await sh(
      "b",
      `rm -rf /srv/croft-local; mkdir -p ${folder}/data; echo later >${folder}/data/journal`,
    );
  });

  test("replaces the volume of another node, and leaves no copy behind", async () => {
    expect(await restore("b", "b")).toBe(true);
    expect(
      await sh(
        "b",
        `cd ${folder}; stat -c '%a %u:%g' data; cat data/* before-restore-*/*; ls | wc -l`,
      ),
    ).toBe("750 999:998\nby a\nlater\n2\n");
    expect([await sh("a", "ls -A /srv/croft-local"), said.at(-1)]).toEqual(["", "wiki: restored"]);
  });

  test("does not take the place of a move", async () => {
    await expect(restore("a", "b")).rejects.toThrow("w/db-data is still on b; undo the edit");
    expect(await sh("a", "ls /srv | grep -c croft-local || :")).toBe("0\n");
  });

  test("of a lost control plane is read from the backup server, and marks the new place", async () => {
    expect(await restore("a", "lost", "lost")).toBe(true);
    expect(await sh("a", `cd ${folder}; ls; cat data/table`)).toBe("data\nrestored\nby lost\n");
    expect(said.at(-1)).toContain("Run `npx croft up` now");
  });
});
