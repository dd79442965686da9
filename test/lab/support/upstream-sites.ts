/**
 * Preloaded into `npx croft`, it answers the requests for upstream's release pages and registries
 * from the lab's mirror, so that the hashes that get locked are those of the lab's builds.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Mirror } from "#artifacts/resolve";

const real = globalThis.fetch;
let pulumiArchive: Buffer | undefined;

globalThis.fetch = async (resource, init) => {
  const url = new URL(String(resource));
  if (url.protocol !== "https:") return real(resource, init);
  const { lock, mirror } = JSON.parse(process.env["CROFT_TEST_UPSTREAM"]!) as {
    lock: string;
    mirror: Mirror;
  };
  if (url.pathname.startsWith("/v2/"))
    return real(mirror.registry + url.pathname + url.search, init);
  if (url.pathname.startsWith("/pulumi/pulumi/")) return pulumiFile(url.href);

  const { wantedRows, statedByStacks } = await import("#artifacts/stated");
  const { parseLock, rowKey } = await import("#artifacts/lock");
  const { mirrorPath } = await import("#artifacts/resolve");
  const wanted = wantedRows(statedByStacks(process.cwd()));
  const file = wanted.find(({ source }) => source === url.href);
  if (file !== undefined) return real(`${mirror.http}/${mirrorPath(file)}`, init);
  const { rows } = parseLock(readFileSync(lock, "utf8"));
  const lines = wanted
    .filter(({ checksum }) => checksum === url.href)
    .flatMap((row) =>
      rows
        .filter((candidate) => rowKey(candidate) === rowKey(row))
        .map(({ sha256 }) => `${sha256}  ${basename(row.source)}\n`),
    );
  return new Response(lines.join(""), { status: lines.length > 0 ? 200 : 404 });
};

function pulumiFile(href: string): Response {
  // A released Croft asks for an earlier version.
  const archive = `pulumi-${/\/download\/(v[\d.]+)\//.exec(href)![1]}-linux-x64.tar.gz`;
  const args = [
    "-c",
    "-I",
    "gzip -1",
    "--transform",
    "s,^,pulumi/,",
    "pulumi",
    "pulumi-language-nodejs",
  ];
  pulumiArchive ??= execFileSync("tar", args, {
    cwd: join(process.env["CROFT_CACHE"]!, "bin"),
    maxBuffer: 1 << 30,
  });
  return new Response(
    basename(href) === archive
      ? pulumiArchive
      : `${createHash("sha256").update(pulumiArchive).digest("hex")}  ${archive}\n`,
  );
}
