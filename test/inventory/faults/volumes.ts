import { hostKey, least } from "../support/base";
import { faultCases } from "../support/cases";

/** A cluster whose first node is "one". @param second fields of a second one */
const cluster = (second?: string) => `site: hut
defaults: 2027
classes: { box: { architecture: arm64 } }
hosts:
  one: { class: box, roles: [control-plane, worker], address: one.lan, mesh: 10.1.0.1, hostKey: ${hostKey("A")} }
  ${second ? `new: { class: box, address: new.lan, mesh: 10.1.0.2, hostKey: ${hostKey("B")}, ${second} }` : ""}
mesh: { kind: wireguard, network: 10.1.0.0/24 }
kubernetes: { version: v1.36.8, containerd: 2.2.0 }
`;
const container = "{ image: example.org/wiki:1, volumes: { /data: 1Gi } }";
const unshared =
  "volumes on 2 nodes need a shared filesystem, but there is no `storage` or `nfs` section; add one like `nfs: { host: one, directory: /srv/croft, mountPoint: /srv/croft }`, which keeps the volumes that one has";

export const cases = faultCases("volumes", [
  {
    title: "volumes on demand",
    edits: [["\nreleases:\n", "\nvolumes: { class: shared }\nreleases:\n"]],
    faults: [],
  },
  {
    title: "data of invalid claims",
    edits: [
      ["\nreleases:\n", "\nvolumes: { class: shared, erase: [wiki/pages, pages] }\nreleases:\n"],
    ],
    faults: [
      "site.yaml:61:47 volumes.erase[1]: pages is not a claim; write its namespace and name, like wiki/pages",
    ],
  },
  {
    title: "volumes without a cluster",
    text: `${least}volumes: { class: shared }\n`,
    faults: [
      "site.yaml:7:1 volumes: there is no `kubernetes` section, which this needs; add `kubernetes: { version: v1.36.8, containerd: 2.3.9 }` and write `roles: [control-plane, worker]` in hosts.one, or remove this",
    ],
  },
  { title: "volumes on the only node", text: `${cluster()}volumes: {}\n`, faults: [] },
  {
    title: "volumes on two nodes without shared files",
    text: `${cluster("roles: [worker]")}volumes: {}\n`,
    faults: [`site.yaml:9:1 volumes: ${unshared}`],
  },
  {
    title: "an image's volumes on two nodes without shared files",
    text: `${cluster("roles: [worker]")}releases:\n  wiki: ${container}\n`,
    faults: [`site.yaml:10:49 releases.wiki.volumes./data: ${unshared}`],
  },
  {
    title: "a local volume and its lists on two nodes without shared files",
    text: `${cluster("roles: [worker]")}volumes: { erase: [old/data] }
releases:
  wiki: { image: example.org/wiki:1, host: new, volumes: { /data: { size: 1Gi, local: true } } }
`,
    faults: [],
  },
  {
    title: "a local volume without a host, and a local path",
    text: `${cluster("roles: [worker]")}releases:
  wiki: { image: example.org/wiki:1, volumes: { /data: { size: 1Gi, local: true } } }
  films: { image: example.org/films:1, host: new, volumes: { /data: { path: /mnt, local: true } } }
`,
    faults: [
      "site.yaml:10:3 releases.wiki.host: is missing, and a local volume is on the disk of one worker; write a line like `host: new`",
      "site.yaml:11:83 releases.films.volumes./data.local: is for a volume that Croft creates, not for a `path`; remove this",
    ],
  },
  {
    title: "one local volume on two hosts, and another as a shared one",
    text: `${cluster("roles: [worker]")}nfs: { host: one, directory: /srv/croft, mountPoint: /srv/croft }
releases:
  wiki:
    programs:
      a: { image: example.org/wiki:1, host: one, volumes: { /a: { size: 1Gi, name: html, local: true }, /l: { size: 1Gi, name: logs, local: true } } }
      b: { image: example.org/wiki:1, host: new, volumes: { /b: { size: 1Gi, name: html, local: true } } }
      c: { image: example.org/wiki:1, host: one, volumes: { /c: { size: 1Gi, name: logs } } }
`,
    faults: [
      "site.yaml:14:39 releases.wiki.programs.b.host: the local volume html is on the disk of one in releases.wiki.programs.a; write a line like `host: one`",
      "site.yaml:15:61 releases.wiki.programs.c.volumes./c.local: logs is local in releases.wiki.programs.a; write a line like `local: true`",
    ],
  },
  {
    title: "volumes on a NAS that a worker does not mount",
    text: `${cluster("roles: [worker], facing: internet")}volumes: {}
neighbours: { nas: { address: 192.168.1.5 } }
nfs: { host: nas, directory: /volume1/home, mountPoint: /srv/home }
`,
    faults: [
      "site.yaml:11:8 nfs.host: only hosts at home mount nas, so volumes would be empty on the worker new, which faces the internet; write a host that shares its files over the mesh, like one",
    ],
  },
]);
