/**
 * Where volumes are on small sites, and which changes of that place are refused. The scripts run in
 * the real shell, with a stand-in for kubectl; test/lab/setup/single-node.test.ts has a real
 * cluster.
 */
import { expect, test } from "vitest";
import { kind } from "#components/data/volumes/kinds/volumes-place/kind";
import { planVolumes } from "#components/data/volumes/plan";
import type { HostAccess } from "#provider/access";
import type { Script } from "#provider/kind";
import { ancestors } from "#test/support/graph";
import { documentOf, recordingOf, siteOf } from "#test/support/stacks";
import { access } from "../../kubernetes/fake-session";
import { StandInHost } from "../../kubernetes/stand-in-host";

const smallest = documentOf(`
site: hut
defaults: 2027
classes: { box: { architecture: arm64, roles: [control-plane, worker] } }
hosts: { pi: { class: box, address: 192.168.1.21, mesh: 10.66.0.21 } }
neighbours: { nas: { address: 192.168.1.5 } }
mesh: { kind: wireguard, network: 10.66.0.0/24 }
kubernetes: { version: v1.36.8, containerd: 2.2.0 }
`);
const image = "example.org/wiki:1";
const releases = { wiki: { image, volumes: { "/data": "1Gi" } } };
const planWith = (more: object) => planVolumes(siteOf({ ...smallest, releases, ...more }));

/** The kind's inputs on that site, with this `nfs` section. */
function place(nfs?: object) {
  const { source, directory } = planWith({ nfs })!;
  return { nodes: [access("pi")], members: [access("pi")], source, directory };
}
const own = place();
const inPlace = place({ host: "pi", directory: "/srv/croft", mountPoint: "/srv/croft" });
const nas = place({ host: "nas", directory: "/volume1/home", mountPoint: "/srv/home" });

test("an image's volume is a folder on the only node, without any section", () => {
  expect(planWith({})).toEqual({
    className: "shared",
    source: "pi:/srv/croft",
    node: "pi",
    directory: "/srv/croft/volumes",
    erase: [],
  });
  expect(planWith({ releases: { wiki: { image } } })).toBe(undefined);
  expect(nas).toMatchObject({ source: "nas:/volume1/home", directory: "/srv/home/volumes" });
});

test("sharing that folder moves nothing", () => expect(inPlace).toEqual(own));

test("no volume is created before its location is accepted", async () => {
  const { resources } = await recordingOf({ ...smallest, volumes: {} });
  const before = ancestors(resources).get("kubernetes:core/v1:ConfigMap volumes");
  expect([...before!]).toContain("croft:volumes:VolumesPlace volumes");
});

/** Has the folder of its own volumes at `croft`. */
class Node extends StandInHost {
  override probe(to: HostAccess, script: Script) {
    return super.probe(to, { ...script, text: `folder=/usr/local/lib/croft\n${script.text}` });
  }
}
const kubectl = `cat "$host/volumes"`;
const node = (files: Record<string, string>, commands = {}) =>
  new Node({ kubectl, ...commands }, { "own/member": "digest", volumes: "", ...files });
const data = { "croft/wiki/pages/data/index": "text" };
const left = /^pi has the data of wiki\/pages in \/srv\/croft\/volumes, .*host: pi, directory/;
const onNas = "croft.internal/volumes wiki/pages /srv/home/volumes/wiki/pages/data\n";

test("data on a node's disk are not left behind, also after a destroy or by a node that leaves", async () => {
  const refused = [expect.stringMatching(left)];
  expect(await kind.refuse!(node(data), nas, own)).toEqual(refused);
  expect(await kind.refuse!(new Node({}, data), nas)).toEqual(refused);
  expect(await kind.refuse!(node(data), { ...nas, nodes: [] }, own)).toEqual(refused);
});

test("data are no obstacle where they are used, are another host's, or have moved", async () => {
  expect(await kind.refuse!(new Node({}, data), own)).toEqual([]);
  expect(await kind.refuse!(node(data, { stat: "echo nfs" }), nas)).toEqual([]);
  expect(await kind.refuse!(node({ "croft/wiki/pages/released": "" }), nas, own)).toEqual([]);
});

test("shared files are neither removed nor swapped beneath a claim", async () => {
  const bound = node({ volumes: `Bound ${onNas}Bound  other/own /mnt/own\n` });
  const refused = [expect.stringMatching(/^the volumes of wiki\/pages \(\S+\) are in use/)];
  expect(await kind.refuse!(bound, own)).toEqual(refused);
  expect(await kind.refuse!(bound, { ...nas, source: "nas:/other" }, nas)).toEqual(refused);
  expect(await kind.refuse!(bound, nas)).toEqual([]);
  expect(await kind.refuse!(node({ volumes: `Released ${onNas}` }), own, nas)).toEqual([]);
});
