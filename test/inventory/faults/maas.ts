import { least } from "../support/base";
import { faultCases } from "../support/cases";

const site = (text: string) => `${least}maas: { ${text} }\n`;

export const cases = faultCases("maas", [
  {
    title: "machines from MaaS",
    text: site(
      "url: http://192.168.1.2:5240/MAAS/, ubuntu: jammy, roles: { k8s: [worker] }, erase: [one, hut]",
    ),
    faults: [],
  },
  {
    title: "no URL, a release by its number, and a role that does not exist",
    text: site('url: maas, ubuntu: "24.04", roles: { k8s-node: [wrker] }'),
    faults: [
      "site.yaml:7:9 maas.url: maas is not a base URL; write one like http://192.168.1.2:5240/MAAS",
      'site.yaml:7:20 maas.ubuntu: "24.04" is not the name of a release; write one like noble',
      'site.yaml:7:57 maas.roles.k8s-node[0]: "wrker" is unknown; did you mean worker?',
    ],
  },
  {
    title: "permission to erase a host that does not exist",
    text: site("url: http://192.168.1.2:5240/MAAS, erase: [oen]"),
    faults: [
      "site.yaml:7:52 maas.erase[0]: oen is neither a host nor this site; did you mean one?",
    ],
  },
]);
