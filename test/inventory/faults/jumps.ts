import { least } from "../support/base";
import { faultCases } from "../support/cases";

/** An edit that adds a line to one host of the base. */
export const nas = (line: string) =>
  ["    address: 192.168.1.11", `    address: 192.168.1.11\n    ${line}`] as const;
export const den = (line: string) =>
  ["    address: 192.168.1.12", `    address: 192.168.1.12\n    ${line}`] as const;

export const cases = faultCases("jump hosts", [
  {
    title: "a jump through a host that does not exist",
    edits: [nas("jump: gv")],
    faults: ["site.yaml:21:5 hosts.nas.jump: there is no host gv; write one of attic, den, gw"],
  },
  {
    title: "a misspelt jump",
    edits: [nas("jump: atic")],
    faults: ["site.yaml:21:5 hosts.nas.jump: there is no host atic; did you mean attic?"],
  },
  {
    title: "a jump through oneself",
    edits: [nas("jump: nas")],
    faults: [
      "site.yaml:21:5 hosts.nas.jump: is the host itself; write the host to connect through, or remove the line",
    ],
  },
  {
    title: "jumps in a circle",
    edits: [nas("jump: den"), den("jump: nas")],
    faults: [
      "site.yaml:21:5 hosts.nas.jump: leads back to itself (nas > den > nas); remove `jump` from one of them",
      "site.yaml:28:5 hosts.den.jump: leads back to itself (den > nas > den); remove `jump` from one of them",
    ],
  },
  {
    title: "a jump into a circle is not at fault itself",
    edits: [
      nas("jump: den"),
      den("jump: gw"),
      ["    address: 192.168.1.10", "    address: 192.168.1.10\n    jump: den"],
    ],
    faults: [
      "site.yaml:16:5 hosts.gw.jump: leads back to itself (gw > den > gw); remove `jump` from one of them",
      "site.yaml:29:5 hosts.den.jump: leads back to itself (den > gw > den); remove `jump` from one of them",
    ],
  },
  {
    title: "a jump through a host that is declared offline",
    edits: [nas("jump: den"), den("state: offline")],
    faults: [
      "site.yaml:21:5 hosts.nas.jump: den is declared offline, so it cannot be a jump host; write `state: offline` here too, or another host",
    ],
  },
  {
    title: "a jump through a peer, which is no managed host",
    edits: [nas("jump: laptop")],
    faults: [
      "site.yaml:21:5 hosts.nas.jump: laptop is a peer, but a jump host must be managed; write the host to connect through, or remove the line",
    ],
  },
  {
    title: "an unknown jump host for all: none of them is a way to another",
    text: least.replace("mesh: 10.1.0.1", "jump: 192.168.0.119, mesh: 10.1.0.1"),
    faults: [
      "site.yaml:5:40 hosts.one.jump: there is no host 192.168.0.119; a jump host must be a managed host: add it under `hosts`, and write its name here",
    ],
  },
]);
