import { faultCases } from "../support/cases";

const twoStores = [
  ["    disks: [/dev/disk/by-id/ata-four]\n", ""],
  ["  attic:\n    class: node", "  attic:\n    class: small"],
  ["classes:\n", "classes:\n  small: { architecture: amd64, roles: [control-plane] }\n"],
] as const;

export const cases = faultCases("storage", [
  {
    title: "a tiebreaker among three",
    edits: [["replicas: 3", "replicas: 3\n  tiebreaker: gw"]],
    faults: [
      "site.yaml:55:3 storage.tiebreaker: is only for sites with two storage hosts; remove it",
    ],
  },
  {
    title: "a tiebreaker that does not exist",
    edits: [...twoStores, ["replicas: 3", "replicas: 2\n  tiebreaker: loft"]],
    faults: ["site.yaml:55:3 storage.tiebreaker: there is no host loft; write `tiebreaker: attic`"],
  },
  {
    title: "a tiebreaker with disks",
    edits: [...twoStores, ["replicas: 3", "replicas: 2\n  tiebreaker: den"]],
    faults: [
      "site.yaml:55:3 storage.tiebreaker: den has a monitor already, as a storage host; write `tiebreaker: attic`",
    ],
  },
  {
    title: "no disk",
    edits: [["    disks: [/dev/disk/by-id/ata-one]\n", ""]],
    faults: [
      "site.yaml:18:3 hosts.nas.disks: the role storage needs a disk; write at least one path under /dev/disk/by-id/",
    ],
  },
  {
    title: "an empty list of disks",
    edits: [["[/dev/disk/by-id/ata-one]", "[]"]],
    faults: [
      "site.yaml:23:5 hosts.nas.disks: the role storage needs a disk; write at least one path under /dev/disk/by-id/",
    ],
  },
  {
    title: "a disk that changes its name",
    edits: [["/dev/disk/by-id/ata-one", "/dev/sdb"]],
    faults: [
      "site.yaml:23:13 hosts.nas.disks[0]: /dev/sdb is not a stable disk name; write the disk's path under /dev/disk/by-id/ (see `ls -l /dev/disk/by-id` on the host)",
    ],
  },
  {
    title: "a folder for a disk",
    edits: [["/dev/disk/by-id/ata-one", "/dev/disk/by-id/"]],
    faults: [
      "site.yaml:23:13 hosts.nas.disks[0]: /dev/disk/by-id/ is not a disk's path; write /dev/disk/by-id/NAME",
    ],
  },
  {
    title: "a disk twice",
    edits: [["/dev/disk/by-id/ata-three", "/dev/disk/by-id/ata-two"]],
    faults: [
      "site.yaml:29:38 hosts.den.disks[1]: /dev/disk/by-id/ata-two is listed twice; remove one",
    ],
  },
  {
    title: "disks on a host that stores nothing",
    edits: [
      [
        "    address: 192.168.1.10\n",
        "    address: 192.168.1.10\n    disks: [/dev/disk/by-id/ata-five]\n",
      ],
    ],
    faults: [
      "site.yaml:16:5 hosts.gw.disks: only hosts with the role storage can have disks; write `roles: [load-balancer, storage]` in classes.gate, or remove them",
    ],
  },
  {
    title: "more copies than hosts",
    edits: [["replicas: 3", "replicas: 4"]],
    faults: [
      "site.yaml:54:3 storage.replicas: 4 copies need 4 hosts with the role storage, but there are 3; add such hosts with `disks`, or write `replicas: 3`",
    ],
  },
  {
    title: "an entry that names nothing that could be erased",
    edits: [
      ["replicas: 3", "replicas: 3\n  erase: [home, /dev/disk/by-id/ata-one, /dev/disk/by-id/no]"],
    ],
    faults: [
      "site.yaml:55:42 storage.erase[2]: /dev/disk/by-id/no is neither this site's name (home) nor a disk of its hosts; write one of these, or remove it",
    ],
  },
  {
    title: "users of the object storage: one twice, one with a capital, and SSH at its port",
    edits: [
      ["replicas: 3", "replicas: 3\n  objects: { users: [photos, Videos, photos] }"],
      ["    address: 192.168.1.10", "    address: 192.168.1.10\n    port: 7480"],
    ],
    faults: [
      "site.yaml:16:5 hosts.gw.port: 7480 is taken by object storage on gw; write another",
      'site.yaml:56:30 storage.objects.users[1]: "Videos" may have only a-z, digits and inner hyphens; write videos wherever this name appears',
      "site.yaml:56:38 storage.objects.users[2]: photos is listed twice; remove one",
    ],
  },
  {
    title: "object storage for nobody",
    edits: [["replicas: 3", "replicas: 3\n  objects: { users: [] }"]],
    faults: [
      "site.yaml:55:14 storage.objects.users: is empty; write at least one user, or remove `objects`",
    ],
  },
  {
    title: "no copy",
    edits: [["replicas: 3", "replicas: 0"]],
    faults: ["site.yaml:54:3 storage.replicas: must be from 1 to 7"],
  },
  {
    title: "storage without a version",
    edits: [["  version: 20.2.4\n", ""]],
    faults: ["site.yaml:52:1 storage.version: is missing; write a line like `version: 20.2.6`"],
  },
  {
    title: "a version with a letter",
    edits: [["20.2.4", "v20.2.4"]],
    faults: ["site.yaml:53:3 storage.version: v20.2.4 is invalid; write 20.2.4"],
  },
  {
    title: "the role without the section",
    edits: [
      [
        "storage:\n  version: 20.2.4\n  replicas: 3\n  filesystem:\n    name: home\n    mountPoint: /srv/home\n    directories:\n      visits: { owner: 65532 }\n",
        "",
      ],
    ],
    faults: [
      "site.yaml:30:3 hosts.attic.roles: attic has the role storage, but there is no `storage` section; add `storage: { version: 20.2.6, replicas: 3, filesystem: { mountPoint: /srv/home } }`",
    ],
  },
  {
    title: "an `erase` entry that names nothing",
    edits: [["  replicas: 3", "  replicas: 3\n  erase: [hmoe, /dev/disk/by-id/ata-two]"]],
    faults: [
      "site.yaml:55:11 storage.erase[0]: hmoe is neither this site's name (home) nor a disk of its hosts; write one of these, or remove it",
    ],
  },
  {
    title: "an `erase` entry on a site whose name is missing is no fault of its own",
    edits: [
      ["site: home\n", ""],
      ["  replicas: 3", "  replicas: 3\n  erase: [home]"],
    ],
    faults: ["site.yaml:1:1 site: is missing; write a line like `site: home`"],
  },
  {
    title: "a part of a disk",
    edits: [["[/dev/disk/by-id/ata-one]", "[/dev/disk/by-id/ata-one-part2]"]],
    faults: [
      "site.yaml:23:13 hosts.nas.disks[0]: /dev/disk/by-id/ata-one-part2 is a partition, but storage needs whole disks; write /dev/disk/by-id/ata-one",
    ],
  },
  {
    title: "a disk's name with a space",
    edits: [["[/dev/disk/by-id/ata-one]", "['/dev/disk/by-id/ata one']"]],
    faults: [
      'site.yaml:23:13 hosts.nas.disks[0]: "/dev/disk/by-id/ata one" is not a disk\'s path; write /dev/disk/by-id/NAME',
    ],
  },
  {
    title: "a version with a leading zero",
    edits: [["version: 20.2.4", "version: 20.02.4"]],
    faults: [
      "site.yaml:53:3 storage.version: 20.02.4 is invalid; write its numbers without leading zeros, as in 20.2.6",
    ],
  },
  {
    title: "what is made of disks, or written on one",
    edits: [
      ["/dev/disk/by-id/ata-one", "/dev/disk/by-id/dm-name-vg-data"],
      ["/dev/disk/by-id/ata-two", "/dev/disk/by-id/md-uuid-6f:1a"],
      ["/dev/disk/by-id/ata-four", "/dev/disk/by-id/lvm-pv-uuid-Xk1"],
    ],
    faults: [
      "site.yaml:23:13 hosts.nas.disks[0]: /dev/disk/by-id/dm-name-vg-data is an LVM, encryption or RAID device, but storage needs whole disks; write a name that begins with ata-, nvme-, wwn- or similar",
      "site.yaml:29:13 hosts.den.disks[0]: /dev/disk/by-id/md-uuid-6f:1a is an LVM, encryption or RAID device, but storage needs whole disks; write a name that begins with ata-, nvme-, wwn- or similar",
      "site.yaml:35:13 hosts.attic.disks[0]: /dev/disk/by-id/lvm-pv-uuid-Xk1 is an LVM, encryption or RAID device, but storage needs whole disks; write a name that begins with ata-, nvme-, wwn- or similar",
    ],
  },
  {
    title: "one copy, and no storage host",
    edits: [
      ["replicas: 3", "replicas: 1"],
      ["roles: [control-plane, worker, storage]", "roles: [control-plane, worker]"],
      ["    disks: [/dev/disk/by-id/ata-one]\n", ""],
      ["    disks: [/dev/disk/by-id/ata-two, /dev/disk/by-id/ata-three]\n", ""],
      ["    disks: [/dev/disk/by-id/ata-four]\n", ""],
    ],
    faults: [
      "site.yaml:51:3 storage.replicas: no host has the role storage to keep the copy; give it to one, with `disks`: write `roles: [control-plane, worker, storage]` in a copy of classes.node for attic alone",
    ],
  },
]);
