import { hostKey } from "../support/base";
import { faultCases } from "../support/cases";

export const cases = faultCases("the filesystem", [
  {
    title: "peers that mount it and do not exist",
    edits: [
      ["mountPoint: /srv/home", "mountPoint: /srv/home\n    peers: [laptop, labtop, nas, laptop]"],
    ],
    faults: [
      "site.yaml:58:21 storage.filesystem.peers[1]: there is no peer labtop; remove it",
      "site.yaml:58:29 storage.filesystem.peers[2]: there is no peer nas; remove it",
      "site.yaml:58:34 storage.filesystem.peers[3]: laptop is listed twice; remove one",
    ],
  },
  {
    title: "a misspelt peer",
    edits: [["mountPoint: /srv/home", "mountPoint: /srv/home\n    peers: [labtop]"]],
    faults: [
      "site.yaml:58:13 storage.filesystem.peers[0]: there is no peer labtop; did you mean laptop?",
    ],
  },
  {
    title: "a mount point in the system",
    edits: [["mountPoint: /srv/home", "mountPoint: /var/lib"]],
    faults: [
      "site.yaml:57:5 storage.filesystem.mountPoint: /var/lib is in a system folder; write a path like /srv/home",
    ],
  },
  {
    title: "a relative mount point",
    edits: [["mountPoint: /srv/home", "mountPoint: srv/home"]],
    faults: [
      'site.yaml:57:5 storage.filesystem.mountPoint: srv/home is not a plain absolute path; write one like /srv/home, without "..", "//" or a final slash',
    ],
  },
  {
    title: "a directory that climbs out",
    edits: [["visits: { owner", "../visits: { owner"]],
    faults: [
      'site.yaml:59:7 storage.filesystem.directories."../visits": ../visits is not a plain relative path; avoid "./", "..", "//" and a slash at either end',
    ],
  },
  {
    title: "an absolute directory",
    edits: [["visits: { owner", "/visits: { owner"]],
    faults: [
      'site.yaml:59:7 storage.filesystem.directories./visits: /visits is not a plain relative path; avoid "./", "..", "//" and a slash at either end',
    ],
  },
  {
    title: "an owner by name",
    edits: [["owner: 65532", "owner: nobody"]],
    faults: [
      "site.yaml:59:17 storage.filesystem.directories.visits.owner: must be an integer; write a line like `owner: 65532`",
    ],
  },
  {
    title: "a mount point with a space",
    edits: [["mountPoint: /srv/home", "mountPoint: /srv/my home"]],
    faults: [
      'site.yaml:57:5 storage.filesystem.mountPoint: "/srv/my home" has characters other than letters, digits, ".", "_" and "-"; write a path like /srv/home',
    ],
  },
  {
    title: "a mount point that units would read otherwise",
    edits: [["mountPoint: /srv/home", "mountPoint: /srv/%h"]],
    faults: [
      'site.yaml:57:5 storage.filesystem.mountPoint: /srv/%h has characters other than letters, digits, ".", "_" and "-"; write a path like /srv/home',
    ],
  },
  {
    title: "a mount point over the keys of users",
    edits: [["mountPoint: /srv/home", "mountPoint: /home"]],
    faults: [
      "site.yaml:57:5 storage.filesystem.mountPoint: a mount would hide everything in /home; write a path like /srv/home",
    ],
  },
  {
    title: "a mount point over the keys of the user that hosts are logged in as",
    edits: [
      ["mountPoint: /srv/home", "mountPoint: /home/croft"],
      ["    roles: [control-plane", "    user: croft\n    roles: [control-plane"],
    ],
    faults: [
      "site.yaml:58:5 storage.filesystem.mountPoint: a mount would hide the SSH login keys in /home/croft/.ssh on attic; write a path like /srv/home",
    ],
  },
  {
    title: "a mount point over these keys on a storage host of a site without a cluster",
    text: `site: hut
defaults: 2027
classes: { box: { architecture: arm64, roles: [storage], user: pi } }
hosts:
  one: { class: box, address: one.lan, mesh: 10.1.0.1, hostKey: ${hostKey("A")}, disks: [/dev/disk/by-id/a] }
mesh: { kind: wireguard, network: 10.1.0.0/30 }
storage: { version: 20.2.4, replicas: 1, filesystem: { mountPoint: /home/pi } }
`,
    faults: [
      "site.yaml:7:56 storage.filesystem.mountPoint: a mount would hide the SSH login keys in /home/pi/.ssh on one; write a path like /srv/home",
    ],
  },
  {
    title: "a mount point over the folder of these keys, on one host of several",
    edits: [
      ["mountPoint: /srv/home", "mountPoint: /home/croft/.ssh"],
      ["address: 192.168.1.12", "address: 192.168.1.12\n    user: croft"],
    ],
    faults: [
      "site.yaml:58:5 storage.filesystem.mountPoint: a mount would hide the SSH login keys in /home/croft/.ssh on den; write a path like /srv/home",
    ],
  },
  {
    title: "a mount point over the plugins of the pod network",
    edits: [["mountPoint: /srv/home", "mountPoint: /opt/cni/bin"]],
    faults: [
      "site.yaml:57:5 storage.filesystem.mountPoint: /opt/cni/bin is in a system folder; write a path like /srv/home",
    ],
  },
  {
    title: "a directory with a line break",
    edits: [["visits: { owner", '"a\\nb": { owner']],
    faults: [
      'site.yaml:59:7 storage.filesystem.directories."a\\nb": "a\\nb" is not a plain relative path; avoid "./", "..", "//" and a slash at either end',
    ],
  },
  {
    title: "a filesystem that begins with a digit",
    edits: [["    name: home", "    name: 1home"]],
    faults: [
      'site.yaml:56:5 storage.filesystem.name: "1home" begins with a digit, which Ceph\'s metadata servers refuse; begin it with a letter',
    ],
  },
  {
    title: "a filesystem called as Ceph's administrator",
    edits: [["    name: home", "    name: admin"]],
    faults: [
      "site.yaml:56:5 storage.filesystem.name: \"admin\" is Ceph's own user, which the filesystem's client would replace; choose another name",
    ],
  },
  {
    title: "a filesystem whose name YAML 1.1 reads as a boolean",
    edits: [["    name: home\n", "    name: on\n"]],
    faults: [
      'site.yaml:56:5 storage.filesystem.name: "on" is a boolean, number or date in YAML 1.1, which some tools on the hosts use; choose another name',
    ],
  },
  {
    title: "a directory from here",
    edits: [["      visits: {", "      ./visits: {"]],
    faults: [
      'site.yaml:59:7 storage.filesystem.directories."./visits": ./visits is not a plain relative path; avoid "./", "..", "//" and a slash at either end',
    ],
  },
  {
    title: "directories that no CephFS can have",
    edits: [
      [
        "      visits: { owner: 65532 }\n",
        `      photos/.snap: { owner: 0 }\n      ${"x".repeat(256)}: { owner: 0 }\n`,
      ],
    ],
    faults: [
      'site.yaml:59:7 storage.filesystem.directories."photos/.snap": photos/.snap is where CephFS shows snapshots, so it cannot be created; choose another name',
      `site.yaml:60:7 storage.filesystem.directories."${"x".repeat(77)}...": has a name of 256 bytes, but filesystems allow only 255; shorten it`,
    ],
  },
]);
