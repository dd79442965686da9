import type { Edit } from "../support/base";
import { faultCases } from "../support/cases";

const wiki = (fields: string): Edit => ["expose: { port: 443, nodePort: 30443 }", fields];
const visits = (fields: string): Edit => ["expose: { port: 80, nodePort: 30080 }", fields];
const section = (line: string): Edit => ["\nreleases:", `${line}\nreleases:`];
const range = (text = "192.168.1.240-192.168.1.250"): Edit => [
  "podNetwork: 10.244.0.0/16",
  `serviceAddresses: [${text}]`,
];

const local = "address: 192.168.1.241\n    externalTrafficPolicy: Local";
const fromImages = (fields: string): Edit[] => [
  range(),
  ["chart: charts/wiki-1.0.tgz", fields],
  wiki(local),
];
const atticAway: Edit = ["address: 192.168.1.13", "address: 192.168.178.13"];
const twoContainers = (more: string) =>
  `programs: { a: { image: a:1, ports: [1] }, b: { image: a:1, ports: [2]${more} } }\n    atAddress: [a, b]`;

export const cases = faultCases("ports and addresses of releases", [
  {
    title: "the port of SSH",
    edits: [wiki("expose: { port: 22 }")],
    faults: [
      "site.yaml:70:15 releases.wiki.expose.port: 22 is taken by SSH on gw; write another, with `servicePort: 22`",
    ],
  },
  {
    title: "ports that only the nodes use",
    edits: [wiki("expose: [{ port: 10250, servicePort: 1 }, { port: 6881 }]")],
    faults: [
      "site.yaml:70:16 releases.wiki.expose[0].port: 10250 is taken by the kubelet on attic; write another",
      "site.yaml:70:49 releases.wiki.expose[1].port: 6881 is taken by Ceph (6800 to 7568) on attic; write another, with `servicePort: 6881`",
    ],
  },
  {
    title: "the port of MetalLB",
    edits: [range(), wiki("expose: { port: 7946 }")],
    faults: [
      "site.yaml:70:15 releases.wiki.expose.port: 7946 is taken by MetalLB on attic; write another, with `servicePort: 7946`",
    ],
  },
  {
    title: "one port for two releases",
    edits: [visits("expose: { port: 1883 }"), wiki("expose: [{ port: 25 }, { port: 1883 }]")],
    faults: [
      "site.yaml:70:30 releases.wiki.expose[1].port: 1883 is already used by releases.visits; write another, with `servicePort: 1883`",
    ],
  },
  {
    title: "another release's node port",
    edits: [wiki("expose: { port: 30080 }")],
    faults: [
      "site.yaml:70:15 releases.wiki.expose.port: 30080 is already used by releases.visits; write another, with `servicePort: 30080`",
    ],
  },
  {
    title: "a Service beside a node port",
    edits: [wiki("expose: { port: 25, nodePort: 30025, service: mail }")],
    faults: [
      "site.yaml:70:42 releases.wiki.expose.service: has no effect with `nodePort`, which already selects a Service; remove this",
    ],
  },
  {
    title: "slips in a list",
    edits: [wiki('expose: [{ prot: 25 }, { port: "26" }, { port: 65536 }]')],
    faults: [
      "site.yaml:70:16 releases.wiki.expose[0].prot: is unknown; did you mean port?",
      "site.yaml:70:30 releases.wiki.expose[1].port: must be an integer; remove the quotes",
      "site.yaml:70:46 releases.wiki.expose[2].port: must be from 1 to 65535",
    ],
  },
  {
    title: "a bare number in a list",
    edits: [wiki("expose: [1883]")],
    faults: [
      "site.yaml:70:14 releases.wiki.expose[0]: must be a mapping; write its fields between { and } (port, service, servicePort, from, nodePort, tlsNodePort)",
    ],
  },
  {
    title: "port 443 among others, beside web apps",
    edits: [
      section("web: { domain: home.internal, certificates: own }"),
      visits("expose: { port: 1883 }"),
      wiki("expose: [{ port: 25 }, { port: 443 }]"),
    ],
    faults: [
      "site.yaml:70:28 releases.wiki.expose[1]: `web` takes ports 80 and 443; remove this, and give the release a `page`",
    ],
  },
  {
    title: "a range that runs backwards",
    edits: [range("192.168.1.250-192.168.1.240")],
    faults: [
      "site.yaml:47:22 kubernetes.serviceAddresses[0]: 192.168.1.250-192.168.1.240 is not a range of IPv4 addresses that differ in their last octet, from 1 to 254; write one like 192.168.1.240-192.168.1.250",
    ],
  },
  {
    title: "a range of another network",
    edits: [range("192.168.2.240-192.168.2.250")],
    faults: [
      "site.yaml:47:22 kubernetes.serviceAddresses[0]: 192.168.2.240-192.168.2.250 is outside the home network, 192.168.1.0/24; write free addresses that the router does not hand out, like 192.168.1.240-192.168.1.250",
    ],
  },
  {
    title: "a range with a host in it",
    edits: [range("192.168.1.13-192.168.1.20")],
    faults: [
      "site.yaml:47:22 kubernetes.serviceAddresses[0]: 192.168.1.13 is the address of hosts.attic; write free addresses that the router does not hand out, like 192.168.1.240-192.168.1.250",
    ],
  },
  {
    title: "a range with a neighbour in it",
    edits: [range(), section("neighbours: { printer: { address: 192.168.1.250 } }")],
    faults: [
      "site.yaml:47:22 kubernetes.serviceAddresses[0]: 192.168.1.250 is the address of neighbours.printer; write free addresses that the router does not hand out, like 192.168.1.220-192.168.1.230",
    ],
  },
  {
    title: "an address without a range",
    edits: [wiki("address: 192.168.1.241")],
    faults: [
      "site.yaml:70:5 releases.wiki.address: the cluster has no addresses to assign; add `serviceAddresses: [192.168.1.241]` to `kubernetes`",
    ],
  },
  {
    title: "an address beside the range",
    edits: [range(), wiki("address: 192.168.1.11")],
    faults: [
      "site.yaml:70:5 releases.wiki.address: 192.168.1.11 is not in `kubernetes.serviceAddresses`; write a free one, like 192.168.1.240",
    ],
  },
  {
    title: "one address for two releases",
    edits: [range(), visits("address: 192.168.1.240"), wiki("address: 192.168.1.240")],
    faults: [
      "site.yaml:70:5 releases.wiki.address: 192.168.1.240 is already used by releases.visits; write a free one, like 192.168.1.241",
    ],
  },
  {
    title: "Services for an address that is not there",
    edits: [wiki("atAddress: [wiki]")],
    faults: [
      "site.yaml:70:5 releases.wiki.atAddress: is for a release with an `address`; remove this",
    ],
  },
  {
    title: "a traffic policy without an address",
    edits: [wiki("externalTrafficPolicy: Local")],
    faults: [
      "site.yaml:70:5 releases.wiki.externalTrafficPolicy: is for a release with an `address`; remove this",
    ],
  },
  {
    title: "Local for two containers of one pod",
    edits: fromImages(twoContainers(", network: a")),
    faults: [],
  },
  {
    title: "Local for two pods",
    edits: fromImages(twoContainers("")),
    faults: [
      "site.yaml:72:5 releases.wiki.externalTrafficPolicy: a and b run in different pods, so they cannot share an address with Local; write `atAddress: [a]`, or remove this",
    ],
  },
  {
    title: "Local for a pod on a node that announces nothing",
    edits: [...fromImages("image: a:1\n    ports: [1]\n    host: attic"), atticAway],
    faults: [
      "site.yaml:73:5 releases.wiki.externalTrafficPolicy: with Local, 192.168.1.241 answers only from a pod on a node in its network, and attic is not; write `host: den` for the container wiki, or remove this",
    ],
  },
  {
    title: "Local for a pod that may get such a node",
    edits: [...fromImages("image: a:1\n    ports: [1]"), atticAway],
    faults: [],
    warnings: [
      "site.yaml:72:5 releases.wiki.externalTrafficPolicy: with Local, 192.168.1.241 answers only from a pod on a node in its network, but the pod may be scheduled on attic; write `host: den` for the container wiki",
    ],
  },
]);
