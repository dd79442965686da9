import { expect, test } from "vitest";
import { layers } from "../../components/layers";
import { readSite } from "../../inventory/read";
import { den, nas } from "./faults/jumps";
import { edited } from "./support/base";

test("a jump host may itself be reached through a jump host", () => {
  const text = edited([nas("jump: den"), den("jump: gw")]);
  const site = readSite(layers, { inventory: { file: "site.yaml", text } });
  const host = (name: string) => site.hosts.find((host) => host.name === name)!;
  expect(host("nas").jump).toEqual(host("den"));
  expect(host("nas").jump?.jump).toEqual(host("gw"));
  expect(host("gw").jump).toBeUndefined();
});

test("an offline host may have an offline jump host", () => {
  const text = edited([nas("jump: den\n    state: offline"), den("state: offline")]);
  expect(() => readSite(layers, { inventory: { file: "site.yaml", text } })).not.toThrow();
});
