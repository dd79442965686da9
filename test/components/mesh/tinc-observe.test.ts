/**
 * How a read interprets tinc's files and its daemon. That the scripts change them is shown on
 * machines.
 */
import { expect, test } from "vitest";
import { observeNode } from "#components/mesh/kinds/tinc-node/kind";
import { parseTinc } from "#components/mesh/live/tinc-facts";
import { differing } from "../../provider/support/differing";
import { node, said } from "./mesh-machine";

const nodeFacts: Record<string, string> = {
  enabled: "enabled",
  active: "active",
  started: "yes",
  mtu: "1412",
  addresses: "10.9.8.1/24\n",
  reached: "pc_1\n",
  key: "hash  -",
  "file:tinc.conf": "Name = gw\n",
  "file:tinc-up": "#!/bin/sh\n",
  "file:hosts/gw": "Port = 1\n",
  "file:hosts/pc_1": "Port = 2\n",
  "file:conf.d/pc_1.conf": "ConnectTo = pc_1\n",
  stamps: "20 tinc.conf\n20 tinc-up\n20 hosts/gw\n21 conf.d/pc_1.conf\n22 hosts/pc_1\n",
};

test.each<[string, Record<string, string>, object]>([
  ["nothing differs", {}, {}],
  ["a file edited", { "file:tinc.conf": "x" }, { files: { ...node.files, "tinc.conf": "x" } }],
  [
    "a script that cannot run",
    { rights: "tinc-up regular file, mode 0644, owner root:root\n" },
    {
      files: {
        ...node.files,
        "tinc-up": "#!/bin/sh\n# regular file, mode 0644, owner root:root\n",
      },
    },
  ],
  [
    "a folder that everybody may write",
    { folders: "/etc/tinc/croft/hosts directory, mode 0777, owner root:root\n" },
    { rights: { "/etc/tinc/croft/hosts": "directory, mode 0777, owner root:root" } },
  ],
  [
    "another private key, or one that others read",
    { key: "" },
    { privateKey: "[differs, or missing]" },
  ],
  ["an undeclared file", { "file:hosts/evil": "" }, { strangers: ["hosts/evil"] }],
  [
    "a drop-in for its unit",
    { overrides: " /etc/systemd/system/a.conf" },
    { strangers: ["/etc/systemd/system/a.conf"] },
  ],
  ["another MTU", { mtu: "9000" }, { mtu: 9000 }],
  [
    "a second address",
    { addresses: "10.9.8.1/24\n10.9.8.7/24\n" },
    { address: "10.9.8.1/24 10.9.8.7/24" },
  ],
  ["stopped", { active: "inactive" }, { running: false }],
  [
    "started before its configuration was written",
    { newer_start: "tinc.conf" },
    { running: false },
  ],
  ["a peer that came later needs no restart", { newer_start: "hosts/pc_1 tinc-up" }, {}],
  ["not started at boot", { enabled: "disabled" }, { atBoot: false }],
  ["not started at boot, since no network is", { enabled: "disabled\nenabled" }, { atBoot: false }],
])("tinc: %s", (_title, changes, expected) =>
  expect(
    differing(node, observeNode(node, parseTinc(said({ ...nodeFacts, ...changes })), "hash")),
  ).toEqual(expected),
);

test("tinc: missing", () => expect(observeNode(node, parseTinc(said({})), "hash")).toBe(undefined));
