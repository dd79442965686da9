import { expect, test } from "vitest";
import { parse } from "yaml";
import { parseMachine } from "../../../commands/init/arguments";
import { suggestedDestination } from "../../../commands/init/backups";
import { siteFiles } from "../../../commands/init/files";
import { nameOf, parseFacts, unfitness } from "../../../commands/init/plan";
import { subjectsOf } from "../../../commands/trust/subjects";

test.each([
  ["den=me@192.168.1.11", "debian", "den"],
  ["me@192.168.1.11", "Old-ThinkPad.lan", "old-thinkpad"],
  ["me@192.168.1.11", "raspberrypi", "raspberrypi-2"],
  ["me@192.168.1.11", "localhost", "node"],
  ["My_NAS", "debian", "my-nas"],
  ["me@nuc.local", "debian", "nuc"],
])("%s with the hostname %s is called %s", (text, hostname, name) =>
  expect(
    nameOf(parseMachine(text), parseFacts(`Welcome\n@hostname ${hostname}\n`), ["raspberrypi"]),
  ).toBe(name),
);

test.each([
  ["pi", "armhf", "install a 64-bit system"],
  ["pi", "", "has no dpkg"],
  ["pi,amd64", "arm64", "leave out amd64"],
])("%s with packages for %j is refused", (text, architecture, advice) =>
  expect(unfitness(parseMachine(text), parseFacts(`@architecture ${architecture}`))).toContain(
    advice,
  ),
);

const ten = Array.from({ length: 10 }, (_, n) => `n${n}=192.168.1.${n + 10}`);

test.each([
  [["a=192.168.1.11"], { defaultHost: "a" }, ["a"], "a"],
  [ten, { defaultHost: "n0" }, ["n0", "n1"], "n1"],
  [["vps=5.9.10.11", "a=192.168.1.11"], { defaultHost: "a" }, ["a"], "vps"],
  [["vps=5.9.10.11"], { defaultHost: "vps" }, undefined, "vps"],
  [["a=192.168.1.11,control-plane,worker,storage,/dev/disk/by-id/one"], {}, ["a"], "a"],
  [["a=192.168.1.11,monitoring"], undefined, ["a"], "a"],
])("the complete site of %j is valid", (texts, volumes, servers, backupHost) => {
  const machines = texts.map(parseMachine);
  const text = siteFiles("home", machines, "schema.json", { to: suggestedDestination(machines) })[
    "stacks/home.yaml"
  ]!;
  expect(subjectsOf({ file: "home.yaml", text }).size).toBe(texts.length);
  const written = parse(text) as { volumes?: object; dns?: { hosts: string[] }; backups: object };
  expect([written.volumes, written.dns?.hosts, written.backups]).toEqual([
    volumes,
    servers,
    { to: `${backupHost}:/srv/backups`, allReleases: true },
  ]);
});
