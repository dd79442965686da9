/** Scripts and packages in the graph. What the engine and hosts make of it is in engine.test.ts. */
import { expect, test } from "vitest";
import { HostCommand } from "#components/scripts/host-command";
import { everyArtifact } from "../../support/artifacts";
import { datacentreOf } from "../../support/datacentre";
import { ancestors } from "../../support/graph";
import { record } from "../../support/record";
import { inventoryOf } from "../support/inventory-of";

function graph(more: object) {
  const site = inventoryOf({ one: {}, two: {}, three: { class: "two" } }, more);
  return record(() => void datacentreOf("home", { site, artifacts: everyArtifact() }));
}

const create = "date";

test("a script is on its hosts and those of its classes, or else on all", async () => {
  const scripts = {
    all: { create },
    named: { create, hosts: ["two"] },
    classed: { create, classes: ["two"] },
    both: { create, hosts: ["one", "two"], classes: ["one"] },
  };
  const names = (await graph({ scripts })).of(HostCommand.type).map(({ name }) => name);
  expect(names.join(" ")).toBe(
    "all@one all@three all@two both@one both@two classed@three classed@two named@two",
  );
});

test("a script waits for its host, the mesh, shared files, and those written before it", async () => {
  const nfs = { host: "two", directory: "/srv/share", mountPoint: "/srv/home" };
  const { resources } = await graph({ nfs, scripts: { z: { create }, a: { create } } });
  const before = [...ancestors(resources).get(`${HostCommand.type} a@one`)!];
  expect(before.filter((resource) => resource.startsWith("command:"))).toEqual([
    `${HostCommand.type} z@one`,
  ]);
  expect(before).toEqual(
    expect.arrayContaining([
      "croft:host:Files one",
      "croft:host:Packages one",
      "croft:host:Service nfs-one",
      expect.stringMatching(/^croft:mesh:MeshPeer .*three/),
    ]),
  );
});

test("a site without scripts has nothing of the plugin", async () => {
  const { names } = await graph({ scripts: {} });
  expect(names.filter((name) => /command|scripts/.test(name))).toEqual([]);
});

test("the packages of a class are installed with Croft's own, on its hosts only", async () => {
  const architecture = "amd64";
  const classes = { one: { architecture }, two: { architecture, packages: ["htop", "curl"] } };
  const [first, three, two] = (await graph({ classes }))
    .of("croft:host:Packages")
    .map(({ inputs }) => inputs["packages"] as object);
  expect(first).not.toHaveProperty("htop");
  expect(two).toEqual({ ...first, htop: "" });
  expect(three).toEqual(two);
});
