/** What a first run builds, and how long that will take. Needs Linux, for flock and tar. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { statedIn, versionsOf } from "../../artifacts/stated";
import { Upstream } from "../../artifacts/upstream";
import { dueBuilds, withForecast } from "../../lab/forecast";
import { ensureMirror } from "../../lab/mirror/fill";
import type { Progress } from "../../lab/progress";
import type { GoBinary } from "../../lab/toolchain/go-recipe";
import { ensureToolchain, ensureWireguardGo } from "../../lab/toolchain/toolchain";
import { stackDocument } from "../support/stacks";

/** The builds are replaced by notes of their names. */
const built = vi.hoisted(() => new Set<string>());

function emptyFile(name: string): { folder: string; path: string } {
  const folder = join(process.env["CROFT_CACHE"]!, "built", name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), "");
  return { folder, path: join(folder, name) };
}

vi.mock("../../lab/toolchain/go-build", async (original) => ({
  ...(await original<object>()),
  async ensureGoBinary({ name }: GoBinary) {
    built.add(name);
    return { folder: emptyFile(name).folder, files: { [name]: "" } };
  },
}));
vi.mock("../../lab/mirror/images/ceph", async (original) => ({
  ...(await original<object>()),
  buildCephImage: async (version: string) => (built.add("ceph"), { version, layout: "" }),
  cephadmExecutable: async () => "",
}));
vi.mock("../../lab/mirror/images/traefik", async (original) => ({
  ...(await original<object>()),
  buildTraefikImage: async (layout: string) => mkdirSync(layout),
}));
vi.mock("../../lab/mirror/images/rootfs", async (original) => ({
  ...(await original<object>()),
  ensureNetworkRootfs: async () => emptyFile("rootfs").path,
}));
vi.mock("../../lab/mirror/registry", () => {
  const pushed = new Set<string>();
  const writer = { push: (_: string, image: string) => pushed.add(image), close() {} };
  return {
    RegistryWriter: { open: () => (pushed.clear(), writer) },
    storedDigest: (image: string) =>
      pushed.delete(image) ? `sha256:${"0".repeat(64)}` : undefined,
  };
});

const lab = stackDocument("lab");
const other = {
  kubernetes: {
    version: "v1.36.8",
    containerd: "2.2.0",
    parallelReleases: 2,
    networkPolicies: true,
    metricsServer: true,
  },
  web: { dnsProvider: "cloudflare" },
};

test.each([
  ["the lab's site", lab, ["ceph", "kube-network-policies"]],
  ["a site with options and no Ceph", other, ["lego", "metrics-server", "kube-network-policies"]],
])("the forecast counts what is built for %s", async (_, inventory, optional) => {
  const cache = mkdtempSync(join(tmpdir(), "croft-cache-"));
  vi.stubEnv("CROFT_CACHE", cache);
  onTestFinished(() => rmSync(cache, { recursive: true }));
  vi.spyOn(Upstream.prototype, "answers").mockResolvedValue(false);
  built.clear();
  const site = statedIn(inventory);
  const due = dueBuilds(site);

  const silent: Progress = () => undefined;
  await ensureToolchain(silent);
  await ensureWireguardGo(silent);
  await ensureMirror(silent, versionsOf(site), [], site);
  expect(due.toSorted()).toEqual([...built].sort());
  expect(due[0]).toBe([...built][0]);
  const always = dueBuilds({});
  expect(due.filter((build) => !always.includes(build))).toEqual(optional);
});

/** What is added to the progress lines, if each of these builds takes so many minutes. */
function forecasts(due: readonly string[], builds: readonly string[], minutesEach = 1): string[] {
  const shown: string[] = [];
  const progress = withForecast(
    (line) => shown.push(/\((.*)\)$/.exec(line)?.[1] ?? ""),
    due,
    () => shown.length * minutesEach * 60_000,
  );
  for (const build of builds) progress(`building ${build} 1.0.0`);
  return shown;
}

// Broken by: a position in a fixed list. The count then jumps when the builds come in another
// order.
test("the builds are counted as they begin", () =>
  expect(
    forecasts(["a", "b", "c", "d"], ["a", "d", "b", "c"]).map((text) => text.split(",")[0]),
  ).toEqual(["1 of 4", "2 of 4", "3 of 4", "4 of 4"]));

test("the time left follows the pace so far, but one quick build does not swing it", () => {
  const due = dueBuilds(statedIn(lab), new Set());
  const minutesLeft = (minutesEach: number) =>
    forecasts(due, due, minutesEach).map((text) => Number(/about (\d+)/.exec(text)![1]));
  const [first = 0, afterQuick = 0] = minutesLeft(0.1);
  expect(afterQuick).toBeGreaterThan(first / 3);
  expect(minutesLeft(4)[10]).toBeGreaterThan(minutesLeft(2)[10]!);
});

test("what is in the cache is not waited for, and another version of it has no forecast", () => {
  const due = dueBuilds({}, new Set(dueBuilds({}, new Set()).filter((name) => name !== "crane")));
  expect(forecasts(due, ["crane", "kubelet"])).toEqual(["1 of 1, about 1 min left", ""]);
});

test("where binaries are downloaded, the few that are built have no forecast", () =>
  expect(forecasts(["pulumi", "registry"], ["registry"])).toEqual([""]));
