import type { Edit } from "../support/base";
import { faultCases } from "../support/cases";

const vault = "vault: { size: 100Gi, host: nas, mountPoint: /srv/vault }";
const disks = (...lines: string[]): Edit[] => [
  ["  replicas: 3", ["  replicas: 3\n  virtualDisks:", ...lines].join("\n    ")],
];

export const cases = faultCases("virtual disks", [
  {
    title: "a size in other units",
    edits: disks(vault.replace("100Gi", "100 GB")),
    faults: [
      'site.yaml:56:14 storage.virtualDisks.vault.size: "100 GB" is not a disk\'s size in whole Gi or Ti; write 100Gi',
    ],
  },
  {
    title: "less than the smallest size",
    edits: disks(vault.replace("100Gi", "512Mi")),
    faults: [
      "site.yaml:56:14 storage.virtualDisks.vault.size: 512Mi is not a disk's size in whole Gi or Ti; write one like 100Gi",
    ],
  },
  {
    title: "an unknown host",
    edits: disks(vault.replace("nas", "atic")),
    faults: [
      "site.yaml:56:27 storage.virtualDisks.vault.host: there is no host atic; did you mean attic?",
    ],
  },
  {
    title: "the site's name",
    edits: disks(vault.replace("vault", "home")),
    faults: [
      "site.yaml:56:5 storage.virtualDisks.home: in `erase`, this name stands for the site itself; choose another name",
    ],
  },
  {
    title: "in a system folder",
    edits: disks(vault.replace("/srv", "/etc")),
    faults: [
      "site.yaml:56:38 storage.virtualDisks.vault.mountPoint: /etc/vault is in a system folder; write a path like /mnt/vault",
    ],
  },
  {
    title: "inside the CephFS",
    edits: disks(vault.replace("/srv", "/srv/home")),
    faults: [
      "site.yaml:56:38 storage.virtualDisks.vault.mountPoint: /srv/home/vault overlaps the CephFS at /srv/home; write a path like /mnt/vault",
    ],
  },
  {
    title: "two in one folder",
    edits: disks(vault, vault.replace("vault", "spare")),
    faults: [
      "site.yaml:57:38 storage.virtualDisks.spare.mountPoint: /srv/vault overlaps the disk vault at /srv/vault; write a path like /mnt/spare",
    ],
  },
]);
