import { least } from "../support/base";
import { faultCases } from "../support/cases";

const scripts = (text: string) => `${least}scripts:\n  ${text}\n`;
const packages = (text: string) => least.replace("arm64", `arm64, packages: [${text}]`);

export const cases = faultCases("scripts and packages", [
  {
    title: "a script with all its fields",
    text: scripts(
      'fan: { create: "#!/bin/bash\\na", update: b, delete: c, hosts: [one], classes: [box] }',
    ),
    faults: [],
  },
  {
    title: "a host and a class that do not exist",
    text: scripts("fan: { create: date, hosts: [oen], classes: [bxo] }"),
    faults: [
      "site.yaml:8:32 scripts.fan.hosts[0]: there is no host oen; did you mean one?",
      "site.yaml:8:48 scripts.fan.classes[0]: there is no class bxo; did you mean box?",
    ],
  },
  {
    title: "a script without commands or hosts",
    text: scripts('fan: { create: " ", hosts: [] }'),
    faults: [
      "site.yaml:8:10 scripts.fan.create: has no command; write one like date",
      "site.yaml:8:23 scripts.fan.hosts: is empty; remove the line",
    ],
  },
  {
    title: "a script's name that is no label",
    text: scripts("My_Fan: { create: date }"),
    faults: [
      'site.yaml:8:3 scripts.My_Fan: "My_Fan" may have only a-z, digits and inner hyphens; write my-fan wherever this name appears',
    ],
  },
  {
    title: "a script in another language, and one that is too long",
    text: scripts(`fan: { create: "#!/usr/bin/python3", update: ${"a".repeat(65_537)} }`),
    faults: [
      "site.yaml:8:10 scripts.fan.create: names another interpreter, but bash runs it; write the command that starts your program",
      "site.yaml:8:40 scripts.fan.update: is longer than 64 KiB; write the commands that fetch and start it",
    ],
  },
  { title: "packages", text: packages("htop, g++, python3.11"), faults: [] },
  {
    title: "packages that apt would take for something else, and a second time daemon",
    text: packages("vim=9, curl-, ntp"),
    faults: [
      'site.yaml:3:51 classes.box.packages[0]: "vim=9" is not the name of one package; write one like htop, without a version',
      'site.yaml:3:58 classes.box.packages[1]: "curl-" is not the name of one package; write one like htop, without a version',
      "site.yaml:3:65 classes.box.packages[2]: ntp would replace chrony, which keeps the time on every host; remove it",
    ],
  },
  {
    title: "a host with other packages than its class",
    text: packages("htop").replace("class: box", "packages: [vim], class: box"),
    faults: [
      "site.yaml:5:10 hosts.one.packages: contradicts classes.box, which sets [htop]; remove it, or give the host its own class",
    ],
  },
]);
