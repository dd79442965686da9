import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { connect, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { catalogue } from "../../artifacts/catalogue";
import { imageRecipes } from "../../lab/mirror/images/recipes";
import { stopMirror } from "../../lab/mirror/mirror";
import { ensureDaemon, runningPid, stopDaemon, type Daemon } from "../../lab/mirror/process";
import { renderRegistryConfig } from "../../lab/mirror/registry";
import { createStaticServer } from "../../lab/mirror/static-server";
import { stableTar } from "../../lab/mirror/tar";
import { binaryOfFile } from "../../lab/mirror/files";
import { goBinary } from "../../lab/toolchain/go-binaries";
import { cacheLock } from "../../lab/toolchain/toolchain";
import { withFileLock } from "../../lab/toolchain/file-lock";
import { sha256OfFile } from "../../lab/toolchain/hash";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "croft-test-"))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

describe("catalogue rows", () => {
  const rows = catalogue().filter((row) => row.architecture === "amd64");
  const packaged = ["ceph", "traefik"];
  test.each(
    rows
      .filter((r) => r.kind === "image" && !packaged.includes(r.name))
      .map((r) => [r.name, r.version]),
  )("image %s has a recipe, and its programs can be built", (name, version) => {
    const programs = Object.keys(imageRecipes[name]?.programs ?? {});
    expect(programs.map((p) => goBinary(p, version).name)).toEqual(programs);
    expect(programs.length).toBeGreaterThan(0);
  });
  test.each(
    rows.filter((r) => r.kind !== "image" && r.name !== "cephadm").map((r) => [r.name, r.version]),
  )("file %s has a Go binary", (file, version) => {
    const name = binaryOfFile(file);
    expect(goBinary(name, version).name).toBe(name);
  });
});

test("the registry keeps its blobs in the storage folder and listens on the given address", () =>
  expect(parse(renderRegistryConfig("/cache/registry", "10.1.2.3:81"))).toEqual({
    version: "0.1",
    log: { level: "warn", accesslog: { disabled: true } },
    storage: { filesystem: { rootdirectory: "/cache/registry" } },
    http: { addr: "10.1.2.3:81" },
  }));

test.each([[], ["--gzip"]])(
  "a tar's bytes do not depend on time or owner (%s)",
  async (...more) => {
    const hashes: string[] = [];
    for (const time of ["2001-02-03", "2011-12-13"]) {
      const tree = join(folder, time);
      mkdirSync(join(tree, "bin"), { recursive: true });
      for (const name of time === "2001-02-03" ? ["a", "b"] : ["b", "a"])
        writeFileSync(join(tree, "bin", name), `of ${name}`);
      execFileSync("touch", ["-d", time, join(tree, "bin", "a"), join(tree, "bin")]);
      const tar = join(folder, `${time}.tar`);
      await stableTar(tree, tar, ...more);
      hashes.push(await sha256OfFile(tar));
    }
    expect(hashes[0]).toBe(hashes[1]);
  },
);

describe("static server", () => {
  /** Sends the request as it is, since fetch would normalise the path. */
  async function ask(request: string): Promise<string> {
    const served = join(folder, "served");
    mkdirSync(join(served, "tool"), { recursive: true });
    writeFileSync(join(served, "tool", "file"), "the content");
    writeFileSync(join(folder, "secret"), "the secret");
    const server = createStaticServer(served);
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      return await new Promise((resolve, reject) => {
        const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
        let text = "";
        socket.on("data", (data) => (text += data.toString()));
        socket.on("end", () => resolve(text));
        socket.on("error", reject);
        socket.write(`${request} HTTP/1.1\r\nHost: m\r\nConnection: close\r\n\r\n`);
      });
    } finally {
      server.close();
    }
  }
  const status = async (request: string) => (await ask(request)).split(" ")[1];

  test("sends an entire file, with its length", async () => {
    const text = await ask("GET /tool/file");
    expect(text).toMatch(/^HTTP\/1.1 200 OK\r\n/);
    expect(text.toLowerCase()).toContain("content-length: 11\r\n");
    expect(text.split("\r\n\r\n")[1]).toBe("the content");
  });
  test("sends only the headers of a HEAD request", async () =>
    expect((await ask("HEAD /tool/file")).split("\r\n\r\n")).toEqual([
      expect.stringMatching(/content-length: 11/i),
      "",
    ]));
  test.each([
    ["a file that is not there", "GET /tool/none", "404"],
    ["a folder", "GET /tool", "404"],
    ["a path with ..", "GET /../secret", "404"],
    ["a path with an encoded ..", "GET /tool/%2e%2e/%2e%2e/secret", "404"],
    ["a NUL byte", "GET /tool/file%00", "404"],
    ["a broken encoding", "GET /%zz", "400"],
    ["a method that writes", "PUT /tool/file", "405"],
  ])("refuses %s", async (_title, request, code) => expect(await status(request)).toBe(code));
});

describe("daemons", () => {
  const program = `
    const server = require("node:http").createServer((_, answer) => answer.end("up"));
    server.listen(Number(process.argv[1]), "127.0.0.1");`;
  const port = 20000 + (process.pid % 20000);
  const daemon = (extra: string[] = []): Daemon => ({
    command: process.execPath,
    args: ["-e", program.replaceAll(/\s+/g, " ").trim(), String(port), ...extra],
    pidFile: join(folder, "d.pid"),
    logFile: join(folder, "d.log"),
    url: `http://127.0.0.1:${port}/`,
  });
  afterEach(() => stopDaemon(join(folder, "d.pid")));

  test("a running daemon is kept, one with other arguments is replaced, and a stopped one is gone", async () => {
    await ensureDaemon(daemon());
    const first = runningPid(daemon().pidFile);
    await ensureDaemon(daemon());
    expect(runningPid(daemon().pidFile)).toBe(first);
    await ensureDaemon(daemon(["other"]));
    const second = runningPid(daemon().pidFile);
    expect([second === first, second === undefined]).toEqual([false, false]);
    await stopDaemon(daemon().pidFile);
    await expect(fetch(daemon().url)).rejects.toThrow();
  });
  test("a daemon without its pid file is found again, not started twice", async () => {
    await ensureDaemon(daemon());
    const first = runningPid(daemon().pidFile);
    rmSync(daemon().pidFile);
    await ensureDaemon(daemon());
    expect([runningPid(daemon().pidFile), typeof first]).toEqual([first, "number"]);
  });
  test("a daemon that was killed is started again", async () => {
    await ensureDaemon(daemon());
    const first = runningPid(daemon().pidFile);
    process.kill(first ?? 0, "SIGKILL");
    while (runningPid(daemon().pidFile) !== undefined) await sleep(20);
    await ensureDaemon(daemon());
    expect(runningPid(daemon().pidFile)).not.toBe(first);
    expect((await fetch(daemon().url)).status).toBe(200);
  });
  test("a pid file with the number of another process is stale, and that process is not killed", async () => {
    writeFileSync(daemon().pidFile, `${process.pid}\nsomething else\n`);
    expect(runningPid(daemon().pidFile)).toBeUndefined();
    await ensureDaemon(daemon());
    const lines = readFileSync(daemon().pidFile, "utf8").split("\n");
    expect(lines[0]).not.toBe(String(process.pid));
  });
  test("another process at the daemon's address is named, not used in its place", async () => {
    const other = createServer((_, answer) => answer.end("other"));
    await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
    const url = `http://127.0.0.1:${(other.address() as AddressInfo).port}/`;
    try {
      await expect(ensureDaemon({ ...daemon(), url })).rejects.toThrow(
        `another process already answers at ${url}; stop it`,
      );
    } finally {
      other.close();
    }
  });
  // Broken by: `down` in a second terminal while the first one builds the lab.
  test("stopping the mirror leaves alone the registry that is being filled", async () => {
    vi.stubEnv("CROFT_CACHE", folder);
    const filling = { ...daemon(), pidFile: join(folder, "mirror/run/filling/registry.pid") };
    try {
      await ensureDaemon(filling);
      await withFileLock(cacheLock(), () => stopMirror());
      expect(runningPid(filling.pidFile)).toBeDefined();
      await stopMirror();
      expect(runningPid(filling.pidFile)).toBeUndefined();
    } finally {
      await stopDaemon(filling.pidFile);
      vi.unstubAllEnvs();
    }
  });
  test("a daemon that exits at once is reported with its log", async () => {
    const broken = {
      ...daemon(),
      args: ["-e", "console.error('no such address'); process.exit(7)"],
    };
    await expect(ensureDaemon(broken)).rejects.toThrow(/exit code 7\nno such address/);
  });
});
