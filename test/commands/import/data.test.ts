/**
 * Two real SSH servers, each with a /srv of its own, OpenSSH's client and rsync. The cluster is a
 * stand-in, which notes what it is asked; test/lab/applications/compose-migration.test.ts has a
 * real one.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { type DataArgs, importData } from "#commands/import/data/data";
import { parseSource, planTarget } from "#commands/import/data/plan";
import { planContainers } from "#components/releases/containers/containers";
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
import { nodes, smallSite } from "../../support/site";

const image = "mariadb:11.8";
const programs = planContainers({
  app: { image, volumes: { "/config": "1Gi", "/all": { path: "/srv/croft" } } },
  db: { image, volumes: { "/config": "1Gi", "/var/lib/mysql": "1Gi" } },
});
const releases = [
  { name: "wiki", namespace: "w", values: {}, pages: [], programs },
  ...smallSite().releases,
];
const site = smallSite({ hosts: nodes("solo"), releases });
const volume = "/srv/croft/volumes/w/db-var-lib-mysql/data";

test.each([
  ["wiki", "write it like wiki:/var/lib/mysql"],
  ["wikki:/config", "there is no release wikki; did you mean wiki?"],
  ["wiki:/var/lib/mysq", "did you mean wiki:/var/lib/mysql?"],
  ["wiki:/config", "write wiki/app:/config or wiki/db:/config"],
  ["wiki:/all", "would erase the volumes of all releases"],
  ["page:/data", "page is a chart"],
])("the target %s is refused", (arg, said) => expect(() => planTarget(site, arg)).toThrow(said));

test("a container's name tells two volumes apart", () =>
  expect(planTarget(site, "wiki/db:/config/").volume.name).toBe("db-config"));

test("a source is a machine and an absolute path", () => {
  expect(parseSource("pi@[fd00::9]:/a:/b/")).toEqual({ host: "pi@fd00::9", folder: "/a:/b" });
  for (const arg of ["/srv/db", "old:db", "-v:/db"])
    expect(() => parseSource(arg)).toThrow("write it like old:/srv/wiki/db");
});

describe.runIf(has("sshd"))("copying", () => {
  let old: Sshd, solo: Sshd, env: NodeJS.ProcessEnv, real: Session;
  let said: string[], asked: string[], whenStopped: () => unknown;
  const on = (host: string, text: string) =>
    execFileSync("ssh", [host, `set -e; ${text}`], { env, encoding: "utf8" });
  const listing = (host: string, folder: string) =>
    on(
      host,
      `cd "${folder}"; { find . -printf '%p %y %m %U:%G %T@ %l\\n' -type f -printf '%p %n\\n' -exec cksum {} +; } | sort`,
    );

  beforeAll(async () => {
    // Spares each login the start-up files of whoever runs the tests.
    const config = ["SetEnv HOME=/srv"];
    old = await Sshd.start({ owns: "/srv", config });
    solo = await Sshd.start({ owns: "/srv", config, userOf: old });
    const { folder } = old;
    const servers = Object.entries({ old, solo });
    const keys = servers.map(([, { port, hostKey }]) => `[127.0.0.1]:${port} ${hostKey}\n`);
    writeFileSync(`${folder}/known`, keys.join(""));
    writeFileSync(
      `${folder}/client`,
      `HostName 127.0.0.1\nIdentityFile ${folder}/user\nUserKnownHostsFile ${folder}/known\n` +
        servers.map(([name, { port }]) => `Host ${name}\nPort ${port}\n`).join(""),
    );
    mkdirSync(`${folder}/bin`);
    const client = `#!/bin/sh\nexec /usr/bin/ssh -F ${folder}/client "$@"\n`;
    writeFileSync(`${folder}/bin/ssh`, client, { mode: 0o755 });
    env = { ...old.environment, PATH: `${folder}/bin:${process.env["PATH"]}` };
    const pool = new Pool(env);
    afterFile(() => pool.close());
    const { signal } = new AbortController();
    real = new HostSession(pool, new Probes(pool), { waitForHost: true, signal, progress() {} });
    on("solo", "mkdir /srv/croft; mount -t tmpfs -o size=16M none /srv/croft");
  });

  beforeEach(() => {
    whenStopped = () => undefined;
    on("solo", "rm -rf /srv/croft/volumes");
  });

  function run(from: string, more: Partial<DataArgs> = {}): Promise<boolean> {
    [said, asked] = [[], []];
    const session: Session = {
      signal: real.signal,
      progress() {},
      probe: async (_access, script) => probeAnswer(script),
      async run(access, script, options) {
        const step = stepOf(script, options);
        if (step === undefined) return real.run(access, script, options);
        if (step === "stop" || step === "start") asked.push(step);
        if (step === "stop") await whenStopped();
        return stepAnswer(step);
      },
    };
    const { address, port, user, hostKey } = solo.access();
    const hosts = [{ ...site.hosts[0]!, address, port, user, hostKey }];
    return importData(
      { stack: "home", from, to: "wiki:/var/lib/mysql", yes: false, ...more },
      { site: { ...site, hosts }, session, env, project: ".", say: (line) => said.push(line) },
    );
  }

  const fill = (host: string, folder: string, mebibytes: number) =>
    on(host, `mkdir -p "${folder}"; head -c ${mebibytes}M /dev/urandom >"${folder}/large"`);

  test.each(["old", "solo"])("from %s come all files, and then what has changed", async (host) => {
    const folder = "/srv/the wiki's *";
    // Over half of the disk: what the volume has already must count as room.
    fill(host, folder, 10);
    on(
      host,
      `cd "${folder}"; mkdir sub; echo 1 >sub/ü; echo 1 >log; echo 1 >.table; touch -d @9.1 .table; ln large twin
      ln -s /nowhere link; truncate -s 20M holes; chown -hR 999:998 .; chmod 2750 .; chmod 600 .table`,
    );
    expect(await run(`${host}:${folder}`)).toBe(true);
    expect(listing("solo", volume)).toBe(listing(host, folder));
    expect(on("solo", `stat -c %a ${volume}/..`)).toBe("700\n");
    expect(said).toContainEqual(
      expect.stringMatching(/^ {2}.+: [1-9]\d* files?, [\d.]+ .iB, [\d.]+ .iB\/s$/),
    );
    expect(asked).toEqual(["stop", "start"]);

    // The same size in the same second.
    on(host, `cd "${folder}"; rm log; echo 2 >.table; touch -d @9.2 .table`);
    const before = listing("solo", volume);
    expect(await run(`${host}:${folder}`)).toBe(false);
    expect(said.slice(1)).toEqual([
      "  Of the files there, 1 will be overwritten and 1 removed:",
      "  log",
      "  .table",
      "Nothing was changed: there is nobody to ask. Add --yes to replace them.",
    ]);
    expect([asked, listing("solo", volume)]).toEqual([[], before]);

    expect(await run(`${host}:${folder}`, { yes: true })).toBe(true);
    expect(said).toContain("Copied 1 file of 0.0 KiB.");
    expect(listing("solo", volume)).toBe(listing(host, folder));
  });

  test("data larger than the free space are refused before anything stops", async () => {
    fill("old", "/srv/films", 20);
    await expect(run("old:/srv/films")).rejects.toThrow(
      `old:/srv/films needs 20 MiB, but solo:${volume} has 16 MiB free; make room for 4.0 MiB more, or give the volume a \`path\` on another disk`,
    );
    expect([asked, on("solo", "ls /srv/croft")]).toEqual([[], ""]);
  });

  test.each(["old", "solo"])("a failed copy from %s leaves the release stopped", async (host) => {
    fill(host, "/srv/grows", 1);
    whenStopped = () => fill(host, "/srv/grows", 40);
    await expect(run(`${host}:/srv/grows`)).rejects.toThrow("No space left on device");
    expect(asked).toEqual(["stop"]);
  });

  test("so does an old machine that goes away", async () => {
    fill("old", "/srv/db", 1);
    whenStopped = () => old.stop();
    await expect(run("old:/srv/db")).rejects.toThrow("Connection refused");
    expect(asked).toEqual(["stop"]);
    await expect(run("old:/srv/db")).rejects.toThrow("`ssh old` must log in without prompting");
    await old.start();
  });

  test("a slip in the folder's name erases nothing", async () => {
    on("old", "mkdir /srv/empty; touch /srv/file");
    fill("solo", `${volume}/inner`, 1);
    for (const [from, reason] of Object.entries({
      "old:/srv/none": "old: there is no folder /srv/none",
      "old:/srv/empty": "old: /srv/empty is empty",
      "old:/srv/file": "old: /srv/file is a file",
      "solo:/srv/croft": "is inside the other",
      [`solo:${volume}/inner`]: "is inside the other",
    }))
      await expect(run(from, { yes: true })).rejects.toThrow(reason);
    expect(await run(`solo:${volume}`)).toBe(true);
    expect([asked, on("solo", `ls ${volume}/inner`)]).toEqual([[], "large\n"]);
  });
});
