/** How a read interprets nft's output. That nft prints it is shown on machines. */
import { expect, test } from "vitest";
import { observe } from "#components/host/kinds/firewall/kind";
import type { FirewallInputs } from "#components/host/kinds/firewall/resource";
import { renderFile, unitText } from "#components/host/kinds/firewall/shell";
import { access } from "../../provider/support/world";

const declared: FirewallInputs = { access, rules: "\tchain outside {\n\t}\n", atBoot: true };
const listed = "table inet croft {\n\tchain outside {\n\t}\n}";
const facts = {
  live: listed,
  meant: listed,
  file: renderFile(declared.rules),
  unit: unitText,
  enabled: "enabled",
};

test("the file replaces the whole table in one transaction", () =>
  expect(renderFile(declared.rules)).toBe(
    "table inet croft\ndelete table inet croft\ntable inet croft {\n\tchain outside {\n\t}\n}\n",
  ));

test.each<[string, Record<string, string | undefined>, Partial<FirewallInputs> | undefined]>([
  ["nothing differs", {}, {}],
  ["the same rules in another notation", { live: "table x", meant: "table x" }, {}],
  ["other rules live", { live: `${listed} #` }, { rules: `${listed} #` }],
  ["no rules live", { live: undefined }, { rules: "" }],
  ["rules that this nft refuses", { meant: "" }, { rules: listed }],
  ["other rules at boot", { file: "table" }, { atBoot: false }],
  ["another unit", { unit: "[Unit]" }, { atBoot: false }],
  ["a drop-in for its unit", { drop_ins: " /etc/x.conf" }, { atBoot: false }],
  ["not enabled at boot", { enabled: "disabled" }, { atBoot: false }],
  ["nothing installed", { live: undefined, file: undefined, unit: undefined }, undefined],
])("firewall as read: %s", (_, changes, expected) => {
  const said = Object.entries({ ...facts, ...changes }).filter(([, value]) => value !== undefined);
  const answer = { code: 0, stdout: "", stderr: "", facts: Object.fromEntries(said) };
  expect(observe(declared, answer as Parameters<typeof observe>[1])).toEqual(
    expected && { ...declared, ...expected },
  );
});
