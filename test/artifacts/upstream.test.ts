import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { catalogue } from "../../artifacts/catalogue";
import { parseChecksum, Upstream } from "../../artifacts/upstream";
import { fillFile } from "../../lab/mirror/files";
import { freePorts } from "../support/free-ports";

const a = "a".repeat(64);
const b = "b".repeat(64);

describe("published checksums", () => {
  test.each([
    ["a single hash", `${a}\n`, a],
    ["a single hash in upper case", a.toUpperCase(), a],
    ["one line with the name", `${a}  tool.tgz\n`, a],
    ["one line with another name", `${a}  other.tgz\n`, undefined],
    ["a list", `${b}  other.tgz\n${a}  tool.tgz\n`, a],
    ["a list in binary mode, with folders", `${b} *x/other.tgz\n${a} *x/tool.tgz\n`, a],
    ["a longer name that ends in ours", `${b}  my-tool.tgz\n${a}  tool.tgz\n`, a],
    ["another kind of hash", `${"c".repeat(128)}  tool.tgz\n`, undefined],
    ["an error page", "<html>not here</html>", undefined],
  ])("%s", (_title, text, hash) => expect(parseChecksum(text, "tool.tgz")).toBe(hash));
});

describe("an upstream site", () => {
  const asked: string[] = [];
  let server: Server;
  let base: string;
  const folder = mkdtempSync(join(tmpdir(), "croft-test-"));
  beforeAll(async () => {
    server = createServer((request, answer) => {
      asked.push(`${request.method} ${request.url}`);
      const found = request.url === "/tool" ? "bytes" : request.url === "/tool.sha256" ? a : "";
      answer.writeHead(found === "" ? 404 : 200).end(found);
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterAll(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });

  test("is probed only once, whatever its status", async () => {
    const upstream = new Upstream();
    expect([await upstream.answers(`${base}/x`), await upstream.answers(`${base}/y`)]).toEqual([
      true,
      true,
    ]);
    expect(asked).toEqual(["HEAD /"]);
  });
  test("does not answer if nothing listens there", async () =>
    expect(await new Upstream().answers("http://127.0.0.1:1/x")).toBe(false));
  test("that cannot be reached has the cause in its failure", async () => {
    const [port] = await freePorts(1);
    expect(await new Upstream().failureOf(`http://127.0.0.1:${port}/x`)).toBe(
      `fetch failed: connect ECONNREFUSED 127.0.0.1:${port}`,
    );
  });
  // Broken by: building the entire Ceph image to take cephadm out of it.
  test("fills the lab's mirror with a file that has no checksum", async () => {
    vi.stubEnv("CROFT_CACHE", folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const row = { ...catalogue().find(({ name }) => name === "cephadm")!, source: `${base}/tool` };
    expect(await fillFile(row, new Upstream(), () => undefined)).toMatchObject({
      source: row.source,
      sha256: createHash("sha256").update("bytes").digest("hex"),
    });
  });
  test("serves a file and its checksum", async () => {
    await new Upstream().download(`${base}/tool`, join(folder, "tool"));
    expect(readFileSync(join(folder, "tool"), "utf8")).toBe("bytes");
    expect(await new Upstream().checksum(`${base}/tool.sha256`, "tool")).toBe(a);
  });
  test("without a file causes an error that names the URL", async () => {
    const missing = new Upstream().download(`${base}/none`, join(folder, "none"));
    await expect(missing).rejects.toThrow(`fetching ${base}/none: HTTP 404`);
    await expect(new Upstream().checksum(`${base}/none`, "x")).rejects.toThrow("HTTP 404");
  });
});
