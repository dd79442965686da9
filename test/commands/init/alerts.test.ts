import { expect, test } from "vitest";
import { parse } from "yaml";
import { parseReceiver } from "#commands/init/alerts";
import { parseMachine } from "#commands/init/arguments";
import { siteFiles } from "#commands/init/files";

const machines = ["nuc=192.168.1.11", "nas=192.168.1.12"].map(parseMachine);

test.each([
  [
    "https://ntfy.example.org/a_B-1",
    { webhook: "https://ntfy.example.org/a_B-1?template=alertmanager" },
  ],
  ["webhook", { webhook: "secret" }],
  ["discord", { discord: true }],
  ["telegram:-100", { telegram: { chat: -100 } }],
])("the answer %s puts monitoring on the machine with the data", (answer, alerts) => {
  const files = siteFiles("home", machines, "schema.json", "none", parseReceiver(answer));
  expect(parse(files["stacks/home.yaml"]!)).toMatchObject({
    hosts: {
      nuc: { roles: ["control-plane", "worker", "monitoring"] },
      nas: { roles: ["worker"] },
    },
    monitoring: { alerts },
  });
});

test.each([
  "https://me:tulip@ntfy.example.org/home",
  "https://discord.example.org/api/webhooks/1/tulip",
  "tulip",
])("%s is refused, and not repeated", (answer) =>
  expect(() => parseReceiver(answer)).toThrow(/^(?![^]*tulip)that is not a receiver/),
);
