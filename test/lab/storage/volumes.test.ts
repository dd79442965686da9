/**
 * A chart like any other gets its volumes, keeps them when a host dies, and leaves its data until
 * the inventory gives them up. Not proved here: the kernel's driver for CephFS.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { catalogue } from "#artifacts/catalogue";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const members = ["notes-0", "notes-1", "notes-2"];
const claims = ["notes/all", ...members.map((name) => `notes/own-${name}`)];

/** The lab with the release, and with these values at these paths. */
function declare(values: Readonly<Record<string, unknown>>, release = true): void {
  const document = parseDocument(before);
  // An image with a shell that the lab has.
  const image = catalogue().find(({ name }) => name === "flannel")!.source;
  const notes = { namespace: "notes", chart: "test/lab/support/notes", values: { image } };
  if (release) document.setIn(["releases", "notes"], notes);
  for (const [path, value] of Object.entries(values)) document.setIn(path.split("."), value);
  writeFileSync(inventory, document.toString());
}

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  // Data outlive their release, also that of a run that has failed.
  await site.on("node1", "rm -rf /srv/home/volumes/notes");
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.lab("fault", "start", "node3");
  await site.up();
});

const kubectl = (args: string) => site.on("workstation", `kubectl -n notes ${args}`);
/** Lines of files below the volumes' folder; none if they do not exist. */
const lines = async (path: string) =>
  (await site.on("node1", `cat /srv/home/volumes/notes/${path} 2>/dev/null || true`))
    .split("\n")
    .filter(Boolean);

test("each member of a StatefulSet writes to a volume of its own, and all to a shared one", async () => {
  declare({});
  await site.up();
  expect(await site.preview()).toEqual([]);
  for (const name of members) expect(await lines(`own-${name}/data/starts`)).toEqual([name]);
  expect((await lines("all/data/*")).sort()).toEqual(members);
});

test("the member of a host that is switched off goes on elsewhere, with its data", async () => {
  const on = "get pods --field-selector spec.nodeName=node3 -o jsonpath={.items[*].metadata.name}";
  const [member = "none"] = (await kubectl(on)).split(" ");
  expect(members).toContain(member);
  await site.lab("fault", "crash", "node3");
  declare({ "hosts.node3.state": "offline" });
  await site.up();
  await eventually(`${member} on another host`, 300, async () =>
    (await lines(`own-${member}/data/starts`)).length === 2 ? true : undefined,
  );
  await kubectl(`wait --for=condition=Ready pod/${member} --timeout=150s`);
  expect(await kubectl(`exec ${member} -- cat /own/starts`)).toBe(`${member}\n${member}\n`);
  expect(await site.preview()).toEqual([]);
});

test("the host takes pods again once it is back", async () => {
  await site.lab("fault", "start", "node3");
  declare({});
  await site.up();
  await site.quiet(300);
  expect(await kubectl("get node node3 -o jsonpath={.spec.taints}")).toBe("");
});

test("data is kept when its release is removed, and erased only on request", async () => {
  declare({}, false);
  await site.up();
  const volumes = "get pv -o jsonpath={.items[*].spec.claimRef.namespace}";
  await eventually("no volume of the release", 300, async () =>
    (await kubectl(volumes)).includes("notes") ? undefined : true,
  );
  expect((await lines("all/data/*")).length).toBeGreaterThan(members.length);
  declare({ "volumes.erase": claims.slice(0, 2) }, false);
  await site.up();
  expect(await site.preview()).toEqual([]);
  expect((await site.on("node1", "ls /srv/home/volumes/notes")).trim().split("\n")).toEqual([
    "own-notes-1",
    "own-notes-2",
  ]);
  declare({ "volumes.erase": claims }, false);
  await site.up();
  expect(await site.on("node1", "ls /srv/home/volumes/notes")).toBe("");
});
