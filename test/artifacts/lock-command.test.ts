/**
 * `croft lock` and `croft check` against a real registry with token authentication. Not proved
 * here: TLS, and the public registries. That nodes pull with the login is shown in
 * test/lab/applications/container-fields.test.ts.
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { type LockRow, parseLock, renderLock } from "../../artifacts/lock";
import { statedIn, wantedRows } from "../../artifacts/stated";
import { layScratchProject } from "../../lab/engine/scratch-project";
import { projectRoot } from "../../lab/paths";
import { has } from "../support/prerequisites";
import { login, PrivateRegistry } from "../support/private-registry";
import { stackDocument } from "../support/stacks";

describe.runIf(has("registry", "engine"))("with a registry", () => {
  const cwd = mkdtempSync(join(tmpdir(), "croft-lock-"));
  const env = layScratchProject(cwd, "");
  const file = join(cwd, "artifacts/lock.yaml");
  const lab = stackDocument("lab");
  /** So that nothing is asked of upstream. */
  const platform = wantedRows([statedIn(lab)]).map((row) => ({ ...row, sha256: "0".repeat(64) }));
  const chart = Buffer.from("the bytes of a chart");
  const database = { Volumes: { "/var/lib/postgresql/": {} } };

  let registry: PrivateRegistry;
  let host: string;
  let digests: Record<"both" | "pc" | "private", string>;
  beforeAll(async () => {
    registry = await PrivateRegistry.start();
    ({ host } = registry);
    const config = { ...database, Healthcheck: { Test: ["CMD-SHELL", "pg_isready"] } };
    digests = {
      both: await registry.pushImage("public/both", "18", [
        ...["arm", "arm64", "amd64"].map((architecture) => ({ architecture, config })),
        { architecture: "unknown" },
      ]),
      pc: await registry.pushImage("public/pc", "1", { architecture: "amd64" }),
      private: await registry.pushImage("own/app", "1", [{ architecture: "amd64" }]),
    };
    await registry.pushImage("public/pi", "1", [{ architecture: "arm64" }]);
    await registry.pushImage("public/old", "1", [{ architecture: "arm" }]);
    await registry.pushChart("own/wiki", "1.2.3", chart);
    mkdirSync(join(cwd, "artifacts"));
    mkdirSync(join(cwd, "stacks"));
    await run("pulumi", "stack", "init", "home");
  });
  afterAll(async () => {
    await registry.stop();
    rmSync(cwd, { recursive: true });
  });

  function run(program: string, ...args: string[]): Promise<{ code: unknown; said: string }> {
    return new Promise((resolve) =>
      execFile(program, args, { cwd, env }, (error, stdout, stderr) =>
        resolve({ code: error?.code ?? 0, said: stdout + stderr }),
      ),
    );
  }
  const croft = (...args: string[]) =>
    run("node", join(projectRoot(), "dist/program/croft.js"), ...args);
  const check = () => croft("check", "--stack", "home");

  function declare(sections: object, known: readonly LockRow[] = []): void {
    const artifacts = { lock: "artifacts/lock.yaml" };
    writeFileSync(join(cwd, "stacks/home.yaml"), stringify({ ...lab, artifacts, ...sections }));
    writeFileSync(file, renderLock([...platform, ...known]));
  }
  const locked = () =>
    parseLock(readFileSync(file, "utf8")).rows.filter(({ name }) => name.startsWith(host));
  const row = (name: string, version: string, architecture: "amd64" | "arm64", sha256: string) => ({
    name: `${host}/${name}`,
    version,
    architecture,
    source: `${host}/${name}:${version}`,
    sha256,
  });

  test("an image is locked for the architectures that it has, with its VOLUME paths", async () => {
    const volumes = { "/var/lib/postgresql/data": "1Gi" };
    const db = { image: `${host}/public/both:18`, volumes };
    declare({ releases: { db, app: { image: `${host}/public/pc:1` } } });
    expect(await croft("lock")).toMatchObject({ code: 0 });
    const facts = {
      volumes: ["/var/lib/postgresql"],
      healthcheck: ["/bin/sh", "-c", "pg_isready"],
    };
    expect(locked()).toEqual([
      { ...row("public/both", "18", "amd64", digests.both), ...facts },
      row("public/both", "18", "arm64", digests.both),
      { ...row("public/pc", "1", "amd64", digests.pc), volumes: [] },
    ]);
    // Broken by: asking again for the missing architecture at every run.
    expect((await croft("lock")).said).toMatch(/^artifacts\/lock.yaml: \d+ rows, 0 new\n$/);
    expect(await check()).toEqual({
      code: 0,
      said: expect.stringContaining(
        "declares the VOLUME /var/lib/postgresql, and db has no volume",
      ),
    });
  });

  test("an image that no worker can run is refused by name", async () => {
    declare({ releases: { app: { image: `${host}/public/pi:1` } } });
    await croft("lock");
    expect(await check()).toEqual({
      code: 1,
      said: expect.stringContaining(`releases.app: ${host}/public/pi:1 is built only for arm64`),
    });
    declare({ releases: { app: { image: `${host}/public/old:1` } } });
    expect(await croft("lock")).toEqual({
      code: 1,
      said: expect.stringContaining(
        `${host}/public/old:1: it is built only for linux/arm; choose an image for amd64 or arm64`,
      ),
    });
  });

  // Broken by: reading the tag, which would upgrade the application unasked.
  test("an older lock file keeps its digest when the tag has moved, and gets the facts", async () => {
    const first = await registry.pushImage("public/moved", "1", { architecture: "amd64" });
    await registry.pushImage("public/moved", "1", { architecture: "amd64", config: database });
    const rows = (["amd64", "arm64"] as const).map((architecture) =>
      row("public/moved", "1", architecture, first),
    );
    declare({ releases: { app: { image: `${host}/public/moved:1` } } }, rows);
    expect(await check()).toMatchObject({ code: 0 });
    expect(await croft("lock")).toMatchObject({ code: 0 });
    expect(locked()).toEqual([{ ...rows[0], volumes: [] }]);
  });

  test("an older lock file stays valid if its image cannot be read", async () => {
    const rows = [row("public/pc", "1", "amd64", "1".repeat(64))];
    declare({ releases: { app: { image: `${host}/public/pc:1` } } }, rows);
    expect(await croft("lock")).toEqual({
      code: 0,
      said: expect.stringContaining("warning: the architectures and volumes stay unchecked"),
    });
    expect(locked()).toEqual(rows);
  });

  test("an image with its digest in the inventory is checked too", async () => {
    declare({ releases: { db: { image: `${host}/public/both:other@sha256:${digests.both}` } } });
    await croft("lock");
    expect((await check()).said).toContain("declares the VOLUME /var/lib/postgresql");
  });

  test("a private image and chart are locked by following the messages", async () => {
    const releases = {
      app: { image: `${host}/own/app:1` },
      wiki: { chart: `oci://${host}/own/wiki`, version: "1.2.3" },
    };
    const refusal = (text: string) => ({ code: 1, said: expect.stringContaining(text) as unknown });
    declare({ releases });
    expect(await croft("lock")).toEqual(refusal(`add \`registries: { "${host}": { username`));

    declare({ releases, registries: { [host]: { username: login.username } } });
    const key = `croft:registryPassword.${host.replace(":", "_")}`;
    const set = ["secret", "set", key, "--stack", "home"];
    const type = (value: string) =>
      run(
        "sh",
        "-c",
        'printf %s "$0" | node "$@"',
        value,
        join(projectRoot(), "dist/program/croft.js"),
        ...set,
      );
    expect(await croft("lock")).toEqual(refusal(`set it with "npx croft ${set.join(" ")}"`));

    await type("wrong");
    expect(await croft("lock")).toEqual(refusal(`${host} refuses the user owner`));

    await type(login.password);
    const { code, said } = await croft("lock");
    expect(code, said).toBe(0);
    expect(locked().map(({ name, sha256 }) => [name, sha256])).toEqual([
      [`${host}/own/app`, digests.private],
      [`${host}/own/wiki`, expect.any(String)],
    ]);
    expect(said + readFileSync(file, "utf8")).not.toContain("Se$ame");
    expect(await check()).toMatchObject({ code: 0 });
  });
});
