/**
 * Local volumes: their pods, their folders, and the edits that are refused.
 * test/lab/storage/local-volumes has a real database.
 */
import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { kind as guard } from "#components/releases/kinds/release-data/kind";
import type { ReleaseDataInputs } from "#components/releases/kinds/release-data/resource";
import { kind as folders } from "#components/data/volumes/kinds/local-volumes/kind";
import { planLocalVolumes } from "#components/data/volumes/plan";
import type { HostAccess } from "#provider/access";
import type { Reader, Script, Session } from "#provider/kind";
import { ancestors } from "../../support/graph";
import { has } from "../../support/prerequisites";
import { documentOf, recordingOf, siteOf } from "../../support/stacks";
import { StandInHost } from "../kubernetes/stand-in-host";
import { pod, renderedChart } from "../support/rendered-chart";

const image = "mariadb:11.8";
const claim = "wiki/wiki-data";
const nfs = { host: "a", directory: "/srv/home", mountPoint: "/srv/home" };

/**
 * @param where the host of a local volume, or "shared"
 * @param b further fields of that host, or false for a site without it
 */
function inventory(where: string | undefined, more: object = {}, b: object | false = {}) {
  const base = documentOf(`
site: hut
defaults: 2027
classes: { box: { architecture: amd64 } }
hosts:
  a: { class: box, roles: [control-plane, worker], address: 192.168.1.21, mesh: 10.66.0.21 }
  ${b ? `b: ${JSON.stringify({ class: "box", roles: ["worker"], address: "192.168.1.22", mesh: "10.66.0.22", ...b })}` : ""}
mesh: { kind: wireguard, network: 10.66.0.0/24 }
kubernetes: { version: v1.36.8, containerd: 2.2.0 }
`);
  const local = { host: where, volumes: { "/data": { size: "1Gi", local: true } } };
  const wiki = { image, ...(where === "shared" ? { volumes: { "/data": "1Gi" } } : local) };
  return { ...base, nfs, releases: where ? { wiki } : { other: { image } }, ...more };
}

/**
 * Hosts that each have a folder of their own. @param paths such as "b/wiki/wiki-data/data/table"
 */
function hostsWith(...paths: string[]) {
  const root = mkdtempSync(join(tmpdir(), "croft-local-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const path of ["shared/.mounted", ...paths]) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), "");
  }
  const shell = new StandInHost();
  const on = ({ host }: HostAccess, script: Script) =>
    JSON.parse(
      JSON.stringify(script)
        .replaceAll("/srv/croft-local", join(root, host))
        .replace(/\/srv\/(home|croft)\/volumes/g, join(root, "shared")),
    ) as Script;
  const session: Session = {
    signal: shell.signal,
    progress() {},
    probe: (access, script) => shell.probe(access, on(access, script)),
    run: (access, script) => shell.run(access, on(access, script)),
  };
  return { session, at: (path: string) => join(root, path) };
}

const filled = (location: string) => `${location}/${claim}/data/table`;
const movedFrom = (location: string) => `${location}/${claim}/before-move-1/table`;
const restored = (location: string) => `${location}/${claim}/restored`;

const guarding = async (document: Parameters<typeof recordingOf>[0]) =>
  (await recordingOf(document)).lookUp(guard.type, "releases")
    .inputs as unknown as ReleaseDataInputs;

type Document = ReturnType<typeof inventory>;

async function refusals(from: Document, to: Document, ...paths: string[]) {
  const [live, declared] = [await guarding(from), await guarding(to)];
  return guard.refuse!(hostsWith(...paths).session, declared, live);
}

test.runIf(has("helm"))("the pod starts only where the folder is, and has no claim", () => {
  const objects = renderedChart(siteOf(inventory("b")));
  const hostPath = { path: `/srv/croft-local/${claim}/data`, type: "Directory" };
  expect(Object.keys(objects)).toEqual(["Service wiki", "Service wiki--pods", "Deployment wiki"]);
  expect(objects["Deployment wiki"]).toMatchObject(
    pod({
      nodeSelector: { "kubernetes.io/hostname": "b" },
      affinity: { podAntiAffinity: {} },
      initContainers: [{ name: "wait--mounts", args: [hostPath.path] }],
      volumes: expect.arrayContaining([expect.objectContaining({ hostPath })]),
    }),
  );
});

test("two nodes need no shared filesystem and no provisioner for it", async () => {
  const { resources } = await recordingOf(inventory("b", { nfs: undefined }));
  const before = [...ancestors(resources).get("kubernetes:helm.sh/v3:Release releases-wiki")!];
  expect(before.filter((resource) => resource.endsWith(" volumes")).sort()).toEqual([
    "croft:volumes:LocalVolumes volumes",
    "croft:volumes:VolumesPlace volumes",
  ]);
});

describe("the preview", () => {
  test.each([
    ["b", "a", "on a, but its data are on b"],
    ["shared", "a", "on a, but its data are on shared storage"],
    ["a", "shared", "on shared storage, but its data are on a"],
  ])("refuses the change from %s to %s until the data have moved", async (from, to, text) => {
    const change = [inventory(from), inventory(to)] as const;
    const expected = [
      `wiki would look for ${claim} ${text}. To move them, leave this edit in place and run \`npx croft move --stack test\``,
    ];
    expect(await refusals(...change, filled(from))).toEqual(expected);
    // Broken by: taking any data at the destination for the moved ones.
    expect(await refusals(...change, filled(from), filled(to))).toEqual(expected);
    expect(await refusals(...change, movedFrom(from), filled(to))).toEqual([]);
  });

  test("refuses `local` on a site's only node too", async () => {
    const alone = (where: string) => inventory(where, { nfs: undefined }, false);
    expect(await refusals(alone("shared"), alone("a"), filled("shared"))).toEqual([
      expect.stringContaining("croft move"),
    ]);
  });

  test("refuses a release that comes back in another place than its data", async () => {
    expect(await refusals(inventory(undefined), inventory("a"), filled("b"))).toEqual([
      expect.stringContaining("its data are on b"),
    ]);
    expect(await refusals(inventory(undefined), inventory("b"), filled("b"))).toEqual([]);
  });

  test.each<[string, object | false]>([
    ["offline", { state: "offline" }],
    ["reinstalled", {}],
    ["removed", false],
  ])("wants a restore if the host is %s, even if the new one has a copy", async (_, b) => {
    const change = [inventory("b"), inventory("a", {}, b)] as const;
    expect(await refusals(...change, filled("a"))).toEqual([
      expect.stringContaining("run `npx croft restore --release wiki --stack test` first"),
    ]);
    expect(await refusals(...change, filled("a"), restored("a"))).toEqual([]);
    const abandoned = inventory("a", { volumes: { abandon: [claim] } }, b);
    expect(await refusals(change[0], abandoned)).toEqual([]);
  });

  test("is not satisfied by the same restore twice", async () => {
    const { session, at } = hostsWith(filled("a"), restored("a"));
    const [olds, news] = [await guarding(inventory("b")), await guarding(inventory("a"))];
    await guard.update(session, olds, news, ["volumes"]);
    expect([existsSync(at(restored("a"))), existsSync(at(filled("a")))]).toEqual([false, true]);
  });

  test("refuses to remove a worker that has data, even unused ones", async () => {
    expect(await refusals(inventory("b"), inventory("a", {}, false), filled("b"))).toEqual([
      expect.stringContaining("its data are on b. Keep b as a worker."),
    ]);
    const unused = "b/old/db/data/table";
    expect(await refusals(inventory("a"), inventory("a", {}, { roles: [] }), unused)).toEqual([
      expect.stringMatching(/^b would no longer be a worker, but has the data of old\/db /),
    ]);
    const abandoned = inventory("a", { volumes: { abandon: ["old/db"] } }, false);
    expect(await refusals(inventory("a"), abandoned, unused)).toEqual([]);
  });

  test("refuses a new path that leaves the data behind", async () => {
    const wiki = { image, host: "b", volumes: { "/new": { size: "1Gi", local: true } } };
    expect(
      await refusals(inventory("b"), inventory("b", { releases: { wiki } }), filled("b")),
    ).toEqual([expect.stringContaining("`/new: { size: 1Gi, name: wiki-data, local: true }`")]);
  });
});

describe("the folder", () => {
  const plan = (...args: Parameters<typeof inventory>) =>
    planLocalVolumes(siteOf(inventory(...args)))!;

  test("is open to any user of a container, and closed to those of the host", async () => {
    const { session, at } = hostsWith();
    await folders.create(session, plan("b"));
    const modeOf = (path: string) => statSync(at(path)).mode & 0o777;
    expect([modeOf(`b/${claim}`), modeOf(`b/${claim}/data`)]).toEqual([0o700, 0o777]);
    expect(await folders.read(session, plan("b"))).toEqual({ inputs: plan("b"), warnings: [] });
  });

  test("is not replaced by an empty one when it is gone or has moved", async () => {
    const { session, at } = hostsWith(movedFrom("a"));
    await folders.update(session, plan("b"), plan("b"), []);
    await folders.update(session, plan("b"), plan("a"), ["hosts"]);
    expect([existsSync(at("b")), existsSync(at(`a/${claim}/data`))]).toEqual([false, false]);
    expect((await folders.read(session, plan("b")))!.warnings).toEqual([
      expect.stringContaining(`b has no folder /srv/croft-local/${claim}/data, so its pod waits`),
    ]);
  });

  // Broken by: taking a timeout for a missing directory, and advising to start empty.
  test("is not called missing if its disk hangs", async () => {
    const shell = new StandInHost({ find: "/bin/sleep 10" }, { "volumes/a/b/data/table": "" });
    const directory = join(shell.folder, "volumes");
    const hanging: Reader = {
      probe: (access, { text }) =>
        shell.probe(access, {
          text: text.replace(/^LIST_SECONDS=.*/m, "LIST_SECONDS=1"),
          vars: { directory },
        }),
    };
    await expect(folders.read(hanging, plan("b"))).rejects.toThrow(
      `listing ${directory}: no answer within 30 s`,
    );
  });

  // Broken by: catching the probe's error, so that the run would start the container on an empty
  // volume.
  test("is not put over a container's files because their host does not answer", async () => {
    const volumes = { "/data": { size: "1Gi", local: true } };
    const live = await guarding(inventory("b"));
    const wiki = {
      image,
      host: "b",
      volumes: { ...volumes, "/more": { size: "1Gi", local: true } },
    };
    const declared = await guarding(inventory("b", { releases: { wiki } }));
    const { session } = hostsWith(filled("b"));
    const failure = new Error("no answer");
    const failing: Reader = {
      probe: (access, script) =>
        String(script.vars?.["request"]).includes("hiddenAt")
          ? Promise.reject(failure)
          : session.probe(access, script),
    };
    await expect(guard.refuse!(failing, declared, live)).rejects.toBe(failure);
  });

  test("is erased only once no release declares it", async () => {
    const { session, at } = hostsWith(filled("b"));
    const erasing = { volumes: { erase: [claim] } };
    await folders.create(session, plan("b", erasing));
    expect(plan("shared", erasing)).toBe(undefined);
    expect(existsSync(at(filled("b")))).toBe(true);
    const last = plan(undefined, erasing);
    expect((await folders.read(session, last))!.inputs.erased).toEqual([]);
    await folders.update(session, plan("b"), last, ["hosts", "erased"]);
    expect([existsSync(at(`b/${claim}`)), (await folders.read(session, last))!.inputs]).toEqual([
      false,
      last,
    ]);
  });
});
