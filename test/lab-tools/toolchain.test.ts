// Needs Linux, for flock.
import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { lt } from "semver";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { statedIn, versionsOf } from "../../artifacts/stated";
import { dueBuilds } from "../../lab/forecast";
import { cacheEntry, knownEntry } from "../../lab/toolchain/cache-entry";
import { isLocked, withFileLock } from "../../lab/toolchain/file-lock";
import { goBinaryKey, requireGoFor } from "../../lab/toolchain/go-build";
import { goBinary } from "../../lab/toolchain/go-binaries";
import type { GoBinary } from "../../lab/toolchain/go-recipe";
import { languageHostLauncher } from "../../lab/toolchain/language-host";
import { tools } from "../../lab/toolchain/releases";
import { missingPackages, needsOn } from "../../lab/toolchain/workstation";
import { projectRoot } from "../../lab/paths";
import { clusterImagesOf } from "../../artifacts/versions";
import { kubernetes } from "../lab/support/own-site";

let folder: string;
const cacheBefore = process.env["CROFT_CACHE"];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "croft-test-"));
  process.env["CROFT_CACHE"] = folder;
});
afterEach(() => {
  if (cacheBefore === undefined) delete process.env["CROFT_CACHE"];
  else process.env["CROFT_CACHE"] = cacheBefore;
  rmSync(folder, { recursive: true, force: true });
});

describe("building a tool", () => {
  const program: GoBinary = {
    name: "tool",
    version: "1.2.3",
    module: "somewhere",
    packages: ["example.org/a/cmd/tool", "example.org/a/cmd/other"],
    stamps: { "example.org/a/v.Version": "v1.2.3", "example.org/a/v.Minor": "2" },
    origin: "example.org/a@v1.2.3",
  };
  test("a Go that is too old is refused with the version to install, unless the binary is in the cache", async () => {
    writeFileSync(join(folder, "go.mod"), "module example.org/a\n\ngo 1.999.0\n");
    const here = { ...program, module: relative(projectRoot(), folder) };
    const required = () => requireGoFor(here, "amd64");
    vi.stubEnv("GOTOOLCHAIN", "local");
    await expect(required()).rejects.toThrow("building tool needs Go 1.999.0 or newer");
    vi.unstubAllEnvs();
    await cacheEntry("tool-1.2.3-amd64", goBinaryKey(here, "amd64"), () => Promise.resolve());
    await required();
  });
  test.each(tools.flatMap((tool) => tool.binaries))(
    "the module folder of %s pins the catalogue's version",
    (name) => {
      const { module, origin } = goBinary(name);
      const [path = "", version = ""] = origin.split("@");
      const text = readFileSync(join(projectRoot(), module, "go.mod"), "utf8");
      expect(text).toContain(`${path} ${version}`);
    },
  );
});

/**
 * Binaries that the lab can build in several versions, by the beginning of their folders' names.
 */
const versioned = {
  kubernetes: "kubelet",
  containerd: "containerd",
  etcd: "etcd",
  coredns: "coredns",
};
const modules = join(projectRoot(), "lab/toolchain/modules");

test.each(
  Object.entries(versioned).flatMap(([folder, name]) =>
    readdirSync(modules)
      .filter((module) => module.startsWith(`${folder}-`))
      .map((module) => [name, module.slice(folder.length + 1)] as const),
  ),
)("the module folder of %s %s pins that version", (name, version) => {
  const { module, origin } = goBinary(name, version);
  const [path, pinned] = origin.split("@");
  expect(pinned).toBe(`v${version}`);
  expect(readFileSync(join(projectRoot(), module, "go.mod"), "utf8")).toContain(
    `${path} ${pinned}`,
  );
});

// Broken by: a later version in a table of images that nobody has pinned. No lab could be raised
// with it.
test("the lab can build all that a site on any of its Kubernetes versions needs", () => {
  for (const version of ["1.36.2", "1.36.8", "1.37.3"]) {
    const { etcdImage, corednsImage } = clusterImagesOf(version)!;
    expect(goBinary("kubelet", version).version).toBe(version);
    expect(goBinary("etcd", etcdImage).version).toBe(etcdImage.replace(/-0$/, ""));
    expect(goBinary("coredns", corednsImage).version).toBe(corednsImage);
  }
  expect(goBinary("containerd", "2.2.0").version).toBe("2.2.0");
});

/** The versions of the modules that a binary is built from. */
function requiredBy({ module }: GoBinary): Map<string, string> {
  const text = readFileSync(join(projectRoot(), module, "go.mod"), "utf8");
  return new Map(
    [...text.matchAll(/^(?:require |\t)(\S+) (v\S+)/gm)].map(([, path, version]) => [
      path!,
      version!,
    ]),
  );
}

// Broken by: a new default version of Kubernetes, while the other modules keep the dependencies of
// the former.
test("a first run has one version of client-go, and no binary has an older dependency than Kubernetes", () => {
  // Pulumi has no client-go, and its language host and the old plugin are years older than the
  // rest.
  const apart = ["ceph", "pulumi", "pulumi-language-nodejs", "flannel-cni"];
  const site = statedIn({ kubernetes: { ...kubernetes, metricsServer: true } });
  const { containerd, etcdImage, corednsImage } = versionsOf(site);
  const stated: Record<string, string> = {
    containerd,
    etcd: etcdImage,
    etcdctl: etcdImage,
    coredns: corednsImage,
  };
  const binaries = dueBuilds(site, new Set(apart)).map((name) => goBinary(name, stated[name]));
  const ofKubernetes = requiredBy(goBinary("kubelet"));
  const differing = binaries.flatMap((binary) =>
    [...requiredBy(binary)]
      .filter(([path, version]) => {
        const wanted = ofKubernetes.get(path) ?? version;
        // Go cannot lower a dependency that the binary's authors require.
        return path === "k8s.io/client-go" ? version !== wanted : lt(version, wanted);
      })
      .map(([path, version]) => `${binary.name}: ${path} ${version}`),
  );
  // Its NRI library does not compile with Kubernetes' version.
  expect(differing).toEqual([
    "kube-network-policies: github.com/opencontainers/runtime-spec v1.0.3-0.20220825212826-86290f6a00fb",
  ]);
  expect(
    binaries.filter((binary) => requiredBy(binary).has("k8s.io/client-go")).map(({ name }) => name),
  ).toEqual(
    expect.arrayContaining([
      "helm",
      "crictl",
      "containerd",
      "coredns",
      "flanneld",
      "local-path-provisioner",
      "kube-network-policies",
    ]),
  );
});

test("a version of Kubernetes that no module folder pins is refused", () =>
  expect(() => goBinary("kubelet", "1.30.0")).toThrow(
    "the lab cannot build kubernetes 1.30.0, only 1.36.2, 1.36.8, 1.37.3; " +
      "to add this version, pin it in lab/toolchain/modules/kubernetes-1.30.0",
  ));

describe("a cache entry", () => {
  const made: string[] = [];
  const entry = (key: string, content = "content") =>
    cacheEntry("tool-1", key, async (fresh) => {
      made.push(key);
      writeFileSync(join(fresh, "tool"), content);
    });
  beforeEach(() => (made.length = 0));

  test("is built once per key", async () => {
    const first = await entry("a");
    expect(first.files).toEqual({
      tool: "ed7002b439e9ac845f22357d822bac1444730fbdb6016d3ec9432297b9ec9f73",
    });
    expect(await entry("a")).toEqual(first);
    await entry("b");
    expect(made).toEqual(["a", "b"]);
  });
  test("is built again if a file's content is not the recorded one", async () => {
    const { folder: at } = await entry("a");
    writeFileSync(join(at, "tool"), "CONTENT");
    expect(await knownEntry("tool-1", "a")).toBeUndefined();
    await entry("a");
    expect(readFileSync(join(at, "tool"), "utf8")).toBe("content");
  });
  test("is kept if only a file's modification time differs", async () => {
    const { folder: at } = await entry("a");
    utimesSync(join(at, "tool"), 1, 1);
    await entry("a");
    expect(made).toEqual(["a"]);
  });
  test("does not exist if building it failed halfway", async () => {
    const failing = cacheEntry("tool-1", "a", async (fresh) => {
      writeFileSync(join(fresh, "tool"), "half");
      throw new Error("cut off");
    });
    await expect(failing).rejects.toThrow("cut off");
    expect(await knownEntry("tool-1", "a")).toBeUndefined();
  });
});

describe("a file lock", () => {
  test("is reported while somebody holds it", async () => {
    const file = join(folder, "lock");
    expect(await withFileLock(file, () => isLocked(file))).toBe(true);
    expect([await isLocked(file), await isLocked(join(folder, "no", "lock"))]).toEqual([
      false,
      false,
    ]);
  });
  test("has one owner at a time, and is released if the owner fails", async () => {
    const file = join(folder, "lock");
    const events: string[] = [];
    const job = (name: string, fails: boolean) =>
      withFileLock(file, async () => {
        events.push(`${name} in`);
        await sleep(100);
        events.push(`${name} out`);
        if (fails) throw new Error(name);
      });
    const results = await Promise.allSettled([job("a", true), job("b", true), job("c", false)]);
    expect(results.map((r) => r.status)).toEqual(["rejected", "rejected", "fulfilled"]);
    const names = events.filter((e) => e.endsWith(" in")).map((e) => e[0]);
    expect(events).toEqual(names.flatMap((n) => [`${n} in`, `${n} out`]));
    expect(names.length).toBe(3);
  });
});

describe("workstation packages", () => {
  test("nothing is installed if everything is there", () =>
    expect(
      missingPackages(
        () => true,
        () => true,
        needsOn("bookworm"),
      ),
    ).toEqual([]));
  test("a package is listed once, however many of its binaries are missing", () =>
    expect(
      missingPackages(
        (name) => !name.startsWith("docker"),
        () => true,
        needsOn("bookworm"),
      ),
    ).toEqual(["docker.io"]));
  test("Debian 13 has Docker's client in a package of its own", () =>
    expect(
      missingPackages(
        (name) => !name.startsWith("docker"),
        () => true,
        needsOn("trixie"),
      ),
    ).toEqual(["docker-cli", "docker.io"]));
  test("a missing file requires its package", () =>
    expect(
      missingPackages(
        () => true,
        (path) => !path.endsWith("stdlib.h"),
        needsOn("bookworm"),
      ),
    ).toEqual(["libc6-dev"]));
});

test("the launcher starts the language host for compiled programs", async () => {
  const launcher = await languageHostLauncher("/cache/host/pulumi-language-nodejs");
  expect(readFileSync(launcher, "utf8")).toBe(
    `#!/bin/sh\nexec '/cache/host/pulumi-language-nodejs' -typescript=false "$@"\n`,
  );
  expect(statSync(launcher).mode & 0o777).toBe(0o755);
});
