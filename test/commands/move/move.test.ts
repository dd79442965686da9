/**
 * Two real SSH servers, each with a /srv of its own, and rsync. The cluster and Pulumi are
 * stand-ins; test/lab/storage/local-volumes.test.ts has the real ones.
 */
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { parseMove } from "#commands/move/command";
import { move } from "#commands/move/move";
import { planContainers } from "#components/releases/containers/containers";
import { kind as diskLinks } from "#components/data/volumes/kinds/disk-links/kind";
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

test("the command line names no volume", () =>
  expect(() => parseMove(["wiki", "--stack", "home"])).toThrow(
    "the inventory says what moves, and where to; edit it, and leave out wiki",
  ));

/**
 * "a" and "b" are nodes, "disk" is a second disk of "a", and "shared" is a folder that "a" exports.
 */
type Where = "a" | "b" | "disk" | "shared";

const folderOf = (where: Where) =>
  where === "shared"
    ? "/srv/share/volumes/w/db-data"
    : where === "disk"
      ? "/srv/big/croft-volumes/w/db-data"
      : "/srv/croft-local/w/db-data";

describe.runIf(has("sshd"))("a move", { timeout: 240_000 }, () => {
  let servers: Record<"a" | "b", Sshd>, real: Session;
  let said: string[], log: string[], current: Where;
  /** Runs before each script and each run of Pulumi, by its name. */
  let before: (step: string) => unknown;

  const hostOf = (name: "a" | "b") => {
    const { address, port, user, hostKey } = servers[name].access();
    const roles = name === "a" ? (["control-plane", "worker"] as const) : (["worker"] as const);
    return { ...host(name, name === "a" ? 1 : 2, [...roles]), address, port, user, hostKey };
  };

  /** Runs a shell text in a volume's folder. */
  async function sh(where: Where, text: string): Promise<string> {
    const access = accessOf(hostOf(where === "b" ? "b" : "a"));
    const line = `set -e; mkdir -p ${folderOf(where)}; cd ${folderOf(where)}; ${text}`;
    return (await real.run(access, { text: line })).stdout;
  }

  const listing = (where: Where, name = "data") =>
    sh(
      where,
      `cd ${name}; { find . -printf '%p %y %m %U:%G %n %T@\\n' -type f -exec cksum {} +; } | sort`,
    );

  const link = () =>
    diskLinks.create(real, {
      locations: { "w/db-data": "a:/srv/big" },
      workers: [accessOf(hostOf("a"))],
    });

  async function fill(where: Where): Promise<void> {
    if (where === "disk") await link();
    current = where;
    await sh(
      where,
      "mkdir -m 0750 data; echo row >data/table; ln data/table data/twin; chown -R 999:998 data",
    );
  }

  function run(to: Where, yes = true): Promise<boolean> {
    said = [];
    const volume =
      to === "shared"
        ? "1Gi"
        : { size: "1Gi", local: true, ...(to === "disk" && { disk: "/srv/big" }) };
    const programs = planContainers({
      db: {
        image: "mariadb:11.8",
        volumes: { "/data": volume },
        ...(to !== "shared" && { host: to === "b" ? to : "a" }),
      },
    });
    const site = smallSite({
      hosts: [hostOf("a"), hostOf("b")],
      nfs: { host: "a", directory: "/srv/share", mountPoint: "/srv/share" },
      releases: [{ name: "wiki", namespace: "w", values: {}, pages: [], programs }],
    });
    const session: Session = {
      signal: real.signal,
      progress() {},
      probe: async (access, script) =>
        script.vars?.["directory"] ? real.probe(access, script) : probeAnswer(script),
      async run(access, script, options) {
        const step = stepOf(script, options);
        await before(step ?? /(\w+)\n\n\) /.exec(script.text)![1]!);
        if (step === undefined) return real.run(access, script, options);
        if (step === "stop" || step === "start") log.push(step);
        return stepAnswer(step, {
          "db-data": current === "shared" ? null : current === "b" ? current : "a",
        });
      },
    };
    const engine = {
      check: async () => async () => undefined,
      requireUnlocked: async () => undefined,
      preview: async () => "the preview",
      async apply(releases: readonly string[]) {
        await before("apply");
        log.push(`apply ${releases.join()}`);
        current = to;
        if (to === "disk") await link();
      },
    };
    const context = {
      site,
      session,
      env: servers.a.environment,
      say: (line: string) => said.push(line),
    };
    return move({ stack: "home", yes }, context, engine);
  }

  beforeAll(async () => {
    const options = { owns: "/srv", config: ["SetEnv HOME=/srv"] };
    const a = await Sshd.start(options);
    servers = { a, b: await Sshd.start({ ...options, userOf: a }) };
    const pool = new Pool(a.environment);
    afterFile(() => pool.close());
    const { signal } = new AbortController();
    real = new HostSession(pool, new Probes(pool), { waitForHost: true, signal, progress() {} });
  });

  beforeEach(async () => {
    [log, before] = [[], () => undefined];
    for (const where of ["a", "b", "disk", "shared"] as const) await sh(where, 'rm -rf "$PWD"');
  });

  // Broken by: judging by the folders alone, which are in place before Pulumi runs.
  test.each<[Where, Where]>([
    ["a", "disk"],
    ["disk", "a"],
  ])("from %s to %s continues after Pulumi has failed", async (from, to) => {
    await fill(from);
    before = (step) => step === "apply" && Promise.reject(new Error("killed"));
    await expect(run(to)).rejects.toThrow("killed");
    before = () => undefined;
    await run(to);
    expect(log).toEqual(["stop", "stop", "apply wiki", "start"]);
    expect(await sh("a", "realpath data; cat data/table")).toBe(`${folderOf(to)}/data\nrow\n`);
  });

  test.each<[Where, Where]>([
    ["a", "b"],
    ["shared", "a"],
    ["disk", "a"],
    ["b", "disk"],
    ["b", "shared"],
  ])(
    "from %s to %s brings all that was written until the stop, and keeps the old copy",
    async (from, to) => {
      await fill(from);
      // As through a mapped page: with the same size and the same time.
      const write =
        "touch -r data/table time; echo new >data/table; touch -r time data/table; rm time";
      before = (step) => step === "stop" && sh(from, write);
      expect(await run(to)).toBe(true);
      expect(said).toContainEqual(
        expect.stringMatching(/^ {2}db-data: 1 file, 0.0 KiB, [\d.]+ KiB\/s$/),
      );
      expect(await sh(to, "ls; stat -c %a .; cat data/twin")).toBe("data\n700\nnew\n");
      expect(await listing(to)).toBe(await listing(from, "before-move-*"));
      expect(await sh(from, "ls")).toMatch(/^before-move-\S+\n$/);
      expect(log).toEqual(["stop", "apply wiki", "start"]);
      await run(to);
      expect([said[0], log.length]).toEqual([expect.stringMatching(/^All volumes are where/), 3]);
    },
  );

  test.each(["stop", "prepare_last_copy", "accept_copy", "set_aside", "apply"])(
    "that is cut off before %s ends when it is run again",
    async (last) => {
      await fill("shared");
      const expected = await listing("shared");
      before = (step) => step === last && Promise.reject(new Error("killed"));
      await expect(run("b")).rejects.toThrow("killed");
      // Until its folders change, it may as well run.
      expect(log.includes("start")).toBe(["stop", "prepare_last_copy"].includes(last));
      // A pod of the old revision finds either the data or no folder.
      expect(await sh("shared", "cat data/table 2>/dev/null || stat -c %F data")).toBe(
        last === "apply" ? "regular empty file\n" : "row\n",
      );
      before = () => undefined;
      await run("b");
      expect([await listing("b"), current]).toEqual([expected, "b"]);
      expect(await sh("shared", "ls")).toMatch(/^before-move-\S+\n$/);
    },
  );

  test("whose edit is undone after the data have left brings them back", async () => {
    await fill("a");
    const expected = await listing("a");
    before = (step) => step === "apply" && Promise.reject(new Error("killed"));
    await expect(run("b")).rejects.toThrow("killed");
    before = () => undefined;
    await run("a");
    expect([await listing("a"), log.at(-1)]).toEqual([expected, "start"]);
  });

  test("sets a stale copy aside, and never takes it for the source", async () => {
    await sh("b", "mkdir data; echo stale >data/table");
    await fill("a");
    await run("a");
    expect([
      await sh("a", "cat data/table"),
      await sh("b", "cat before-move-*/table"),
      log,
    ]).toEqual(["row\n", "stale\n", []]);
  });

  test("changes nothing without consent, room or the data", async () => {
    await fill("a");
    expect(await run("b", false)).toBe(false);
    expect(said.slice(0, 2)).toEqual(["the preview", "w/db-data moves from a to b."]);
    await sh("b", "mount -t tmpfs -o size=1M none .");
    await sh("a", "head -c 2M /dev/urandom >data/large");
    await expect(run("b")).rejects.toThrow(/^b can spare 1 MiB, but needs \d MiB with w\/db-data/);
    await sh("b", "cd /; umount $OLDPWD");
    await sh("a", 'rm -r "$PWD"');
    await expect(run("b")).rejects.toThrow("run `npx croft restore --release wiki --stack home`");
    expect([await sh("b", "ls"), log]).toEqual(["", []]);
  });
});
