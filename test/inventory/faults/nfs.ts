import { least } from "../support/base";
import { faultCases } from "../support/cases";

const share = (text: string) => `${least}nfs: { ${text} }\n`;
const nas = "neighbours: { nas: { address: 192.168.1.5 } }\n";

export const cases = faultCases("nfs", [
  {
    title: "a shared directory",
    text: share("host: one, directory: /srv/share, mountPoint: /srv/home"),
    faults: [],
  },
  {
    title: "a host that does not exist, and system folders",
    text: share("host: oen, directory: /etc/cron.d, mountPoint: /home"),
    faults: [
      "site.yaml:7:8 nfs.host: there is no host oen; did you mean one?",
      "site.yaml:7:19 nfs.directory: /etc/cron.d is in a system folder; write a path like /srv/home",
      "site.yaml:7:43 nfs.mountPoint: a mount would hide everything in /home; write a path like /srv/home",
    ],
  },
  {
    title: "a NAS, whose exports may be anywhere",
    text: share("host: nas, directory: /var/nfs/shared, mountPoint: /srv/home") + nas,
    faults: [],
  },
  {
    title: "a misspelt NAS",
    text: share("host: nsa, directory: /volume1/home, mountPoint: /srv/home") + nas,
    faults: ["site.yaml:7:8 nfs.host: there is no host or neighbour nsa; did you mean nas?"],
  },
  {
    title: "the mount point of the CephFS",
    edits: [
      [
        "\nreleases:\n",
        "\nnfs: { host: gw, directory: /srv/share, mountPoint: /srv/home }\nreleases:\n",
      ],
    ],
    faults: [
      "site.yaml:61:41 nfs.mountPoint: /srv/home is where the CephFS is mounted; write another path",
    ],
  },
]);
