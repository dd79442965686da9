/**
 * What the mirror takes from other people's packages: Ceph from Debian, and Traefik from
 * conda-forge.
 */
import { execFileSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { versions } from "../../artifacts/versions";
import { labCeph } from "../../lab/mirror/ceph-version";
import { cephRecipe, installedCeph } from "../../lab/mirror/images/ceph";
import { traefikPackage } from "../../lab/mirror/images/traefik";
import { unpackCondaPackage } from "../../lab/toolchain/conda-forge";
import { sha256OfFile } from "../../lab/toolchain/hash";
import { renderOverlay } from "../../lab/twin/overlay";
import { planTwin } from "../../lab/twin/plan";
import { has } from "../support/prerequisites";

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "croft-test-"));
  vi.stubEnv("CROFT_CACHE", folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

test("the build of Ceph takes another patch release from Debian, but no other series", () => {
  const status = (version: string) =>
    "Package: ceph-base\nVersion: 1.0\n\n" +
    `Package: ceph-common\nStatus: install ok installed\nSource: ceph\nVersion: ${version}\n`;
  expect(installedCeph(status("20.2.5+ds-2"), "20.2.4")).toBe("20.2.5");
  expect(() => installedCeph(status("21.2.0+ds-1"), "20.2.4")).toThrow(
    "Debian forky has Ceph 21.2.0 by now, and no longer 20.2; connect to the internet",
  );
});

describe("after Debian has given the lab Ceph 20.2.99", () => {
  beforeEach(() => {
    const { hash } = cephRecipe("20.2.4");
    mkdirSync(join(folder, "images", `ceph-20.2.99-${hash}`), { recursive: true });
  });

  async function chosen(stated: string, online: boolean): Promise<string[]> {
    const lines: string[] = [];
    const upstream = { answers: async () => online };
    return [await labCeph(stated, upstream, (line) => lines.push(line)), ...lines];
  }

  test("a twin without the internet runs that release, and the lab says so", async () =>
    expect(await chosen("20.2.4", false)).toEqual([
      "20.2.99",
      "the lab has no Ceph 20.2.4, so the twin runs 20.2.99",
    ]));

  test("a twin with the internet runs the site's own release", async () =>
    expect(await chosen("20.2.3", true)).toEqual(["20.2.3"]));

  // Broken by: asking only upstream. A lab that has lost the internet would be upgraded.
  test("a release that the mirror has is kept", async () => {
    const tags = "docker/registry/v2/repositories/ceph/ceph/_manifests/tags";
    write(join(folder, "mirror/registry", tags, "v20.2.4/current/link"), "sha256:0");
    expect(await chosen("20.2.4", false)).toEqual(["20.2.4"]);
  });

  test("a series that the lab does not know is replaced by the pinned one", async () =>
    expect((await chosen("19.2.3", true))[0]).toBe(versions.ceph));
});

// Broken by: serving the other release under the site's tag. Croft would refuse to go back to the
// site's version.
test("the overlay declares the release that the mirror has in place of the site's", () => {
  const plan = planTwin("lab", [{ name: "gw", disks: [] }], "/d");
  const mirror = { lock: "/l.yaml", http: "http://m:1", registry: "http://m:2", ceph: "20.2.5" };
  const overlay = renderOverlay(plan, new Map([["gw", "KEY"]]), "amd64", undefined, mirror);
  expect(parse(overlay)).toHaveProperty("storage", { version: "20.2.5" });
});

test("the lab's Traefik is of the same minor version as the pinned one", () =>
  expect(traefikPackage.version.split(".", 2)).toEqual(versions.traefik.split(".", 2)));

describe.runIf(has("zstd"))("a package of conda-forge", () => {
  async function published() {
    write(join(folder, "files/bin/tool"), "the binary");
    const inFolder = { cwd: folder };
    execFileSync(
      "tar",
      ["--zstd", "-cf", "pkg-tool-1.2-h0_3.tar.zst", "-C", "files", "bin"],
      inFolder,
    );
    execFileSync(
      "python3",
      ["-m", "zipfile", "-c", "conda", "pkg-tool-1.2-h0_3.tar.zst"],
      inFolder,
    );
    const file = join(folder, "conda");
    const download = vi.fn(async (_url: string, to: string) => copyFileSync(file, to));
    const pinned = {
      name: "tool",
      version: "1.2",
      build: "h0_3",
      sha256: await sha256OfFile(file),
    };
    return { pinned, download, target: join(folder, "target") };
  }

  test("is unpacked from the channel's URL", async () => {
    const { pinned, download, target } = await published();
    await unpackCondaPackage(pinned, target, { download });
    expect(download.mock.calls.map(([url]) => url)).toEqual([
      "https://conda.anaconda.org/conda-forge/linux-64/tool-1.2-h0_3.conda",
    ]);
    expect(readFileSync(join(target, "bin/tool"), "utf8")).toBe("the binary");
  });

  test("is refused if it has another hash", async () => {
    const { pinned, download, target } = await published();
    const other = { ...pinned, sha256: "0".repeat(64) };
    await expect(unpackCondaPackage(other, target, { download })).rejects.toThrow(
      `has sha256 ${pinned.sha256}, not ${other.sha256}`,
    );
    expect(existsSync(target)).toBe(false);
  });
});
