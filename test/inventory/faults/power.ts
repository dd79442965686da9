import { faultCases } from "../support/cases";

const power = (mesh: string, text: string) =>
  [`    mesh: ${mesh}\n`, `    mesh: ${mesh}\n    power: { ${text} }\n`] as const;

export const cases = faultCases("power", [
  {
    title: "each kind that switches, without monitoring",
    edits: [
      power("10.66.0.10", "kind: shelly, address: plug.lan"),
      power("10.66.0.11", "kind: digital-loggers, address: 192.168.1.70, outlet: 3, user: admin"),
      power("10.66.0.12", "kind: ipmi, address: 192.168.1.71, user: ADMIN"),
      power("10.66.0.13", "kind: wake-on-lan, address: 192.168.1.255, mac: 8C:EC:4B:00:1A:2F"),
    ],
    faults: [],
  },
  {
    title: "two hosts on one outlet, and two outlets of one switch",
    edits: [
      power("10.66.0.11", "kind: digital-loggers, address: 192.168.1.70, outlet: 3, user: admin"),
      power("10.66.0.12", "kind: digital-loggers, address: 192.168.1.70, outlet: 3, user: admin"),
      power("10.66.0.13", "kind: digital-loggers, address: 192.168.1.70, outlet: 4, user: admin"),
    ],
    faults: [
      "site.yaml:29:5 hosts.den.power: is also the power device of hosts.nas, so they would be switched off together; write this host's own",
    ],
  },
  {
    title: "what is missing, and what cannot be",
    edits: [
      power("10.66.0.10", "kind: wake-on-lan, address: 192.168.1.255, mac: 8c-ec-4b-00-1a-2f"),
      power("10.66.0.11", "kind: digital-loggers, address: 192.168.1.70, outlet: 0"),
      power("10.66.0.12", "kind: ipmi, address: 192.168.1.71, user: ADMIN, outlet: 1"),
    ],
    faults: [
      "site.yaml:17:57 hosts.gw.power.mac: 8c-ec-4b-00-1a-2f needs colons between its pairs of digits; write 8c:ec:4b:00:1a:2f",
      "site.yaml:23:5 hosts.nas.power: is missing `user`, which `kind: digital-loggers` needs; add it like `user: admin`",
      "site.yaml:23:60 hosts.nas.power.outlet: must be from 1 to 64",
      "site.yaml:30:62 hosts.den.power.outlet: belongs to `kind: digital-loggers`; remove this",
    ],
  },
]);
