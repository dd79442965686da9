import { base, edited, least } from "../support/base";
import { faultCases } from "../support/cases";

const web = "web: { domain: home.internal, certificates: own }\n";

/** With a web app of this name. */
const paged = (name: string) =>
  edited([
    ["expose: { port: 80, nodePort: 30080 }", `page: { name: ${name}, service: visits, port: 80 }`],
    ["    expose: { port: 443, nodePort: 30443 }\n", web],
  ]);

const forwarding = (servers: string) => {
  const text = `.:53 {\nkubernetes cluster.local\nhealth\nready\nreload\nforward . ${servers}\n}\n`;
  return `${edited([["kubernetes:\n", `kubernetes:\n  corefile: ${JSON.stringify(text)}\n`]])}dns: {}\n`;
};

export const cases = faultCases("dns", [
  { title: "nothing but the section", text: `${base}dns: {}\n`, faults: [] },
  {
    title: "a host that does not exist, and one twice",
    text: `${base}dns: { hosts: [atic, gw, gw] }\n`,
    faults: [
      "site.yaml:71:16 dns.hosts[0]: there is no host atic; did you mean attic?",
      "site.yaml:71:26 dns.hosts[2]: gw is listed twice; remove one",
    ],
  },
  {
    title: "a server without an IP address",
    text: `${edited([["192.168.1.12", "den.lan"]])}dns: { hosts: [den] }\n`,
    faults: [
      "site.yaml:71:16 dns.hosts[0]: den has no local IP address, but names are served only at home; write another host",
    ],
  },
  {
    title: "no host with an IP address",
    text: `${least}dns: {}\n`,
    faults: [
      "site.yaml:5:22 hosts.one.address: one.lan is a name, so `dns` can neither run on one nor answer for it; write its IP address",
    ],
  },
  {
    title: "no host at home",
    text: `${edited([["one.lan", "203.0.113.7, facing: internet"]], least)}dns: {}\n`,
    faults: [
      "site.yaml:7:1 dns: no host is at home, and names are never served to the internet; remove it",
    ],
  },
  {
    title: "upstreams that would loop",
    text: `${base}dns: { upstream: [192.168.1.10, 127.0.0.53] }\n`,
    faults: [
      "site.yaml:71:19 dns.upstream[0]: 192.168.1.10 is hosts.gw, which would forward to itself; write another server, like 9.9.9.9",
      "site.yaml:71:33 dns.upstream[1]: 127.0.0.53 is in 127.0.0.0/8 (loopback addresses); write another server, like 9.9.9.9",
    ],
  },
  {
    title: "the cluster's domain",
    text: `${base}domain: local\ndns: {}\n`,
    faults: [
      "site.yaml:71:1 domain: with `dns`, local would hide the cluster's own names from pods; write one like home.internal",
    ],
  },
  {
    title: "a web app named like a host",
    text: `${paged("nas")}dns: {}\n`,
    faults: [
      "site.yaml:65:13 releases.visits.page.name: nas.home.internal is already the name of hosts.nas; choose another name",
    ],
  },
  {
    title: "a web app named like a host of another domain",
    text: `${paged("nas")}domain: lan\ndns: {}\n`,
    faults: [],
  },
  {
    title: "a web app named like a neighbour, on a site with the user's own DNS server",
    text: `${paged("tv")}domain: Home.internal\nneighbours: { tv: { address: 192.168.1.5 } }\n`,
    faults: [],
    warnings: [
      "site.yaml:65:13 releases.visits.page.name: tv.home.internal is already the name of neighbours.tv; choose another name",
    ],
  },
  {
    title: "an external web app named like its host",
    text: `${edited([["own }", 'own, pages: { nas: "http://192.168.1.11:5000" } }']], paged("visits"))}dns: {}\n`,
    faults: [
      "site.yaml:70:59 web.pages.nas: nas.home.internal is already the name of hosts.nas; choose another name",
    ],
  },
  {
    title: "a release with an address named like a neighbour",
    text: `${edited([["kubernetes:\n", "kubernetes:\n  serviceAddresses: [192.168.1.240-192.168.1.250]\n"]])}  tv: { chart: charts/tv, address: 192.168.1.240 }\nneighbours: { tv: { address: 192.168.1.5 } }\ndns: {}\n`,
    faults: [
      "site.yaml:72:3 releases.tv: tv.home.internal is already the name of neighbours.tv; choose another name",
    ],
  },
  {
    title: "a Corefile that does not forward to the servers",
    text: forwarding("/etc/resolv.conf"),
    faults: [],
    warnings: [
      "site.yaml:46:3 kubernetes.corefile: does not forward to the servers of `dns`, so pods may not find the site's names; add these lines at its end, in place of any block for the same domain: `home.internal:53 {`, `cache 30`, `forward . 10.66.0.10 10.66.0.13`, `}`",
    ],
  },
  {
    title: "a Corefile that forwards everything to them",
    text: forwarding("192.168.1.10 10.66.0.13:53"),
    faults: [],
  },
]);
