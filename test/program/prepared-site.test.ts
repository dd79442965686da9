import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { layers } from "../../components/layers";
import { examine } from "../../inventory/read";
import { preparedSite } from "../../program/prepared-site";
import { secretsOf } from "../support/datacentre";
import { stackDocument } from "../support/stacks";

const examined = (text: string) => examine(layers, { inventory: { file: "pi.yaml", text } });
/** Any file that exists: its rows are checked later. */
const artifacts = { lock: "package.json" };

function commandsFor(text: string, secrets = secretsOf({})): string[] {
  try {
    preparedSite(examined(text), secrets);
    return [];
  } catch (error) {
    return (error as Error).message.match(
      /(?<=npx croft )(?!restore)[^`"]+|(?<=pulumi )config set[^`]+/g,
    )!;
  }
}

test("the first preview of pi names its host keys, its lock file and its secrets at once", () =>
  expect(commandsFor(readFileSync("stacks/pi.yaml", "utf8"))).toEqual([
    ...["pi1", "pi2", "pi3", "pi4"].map((host) => `trust --stack STACK ${host}`),
    "lock",
    "config set --secret croft:secretSeed",
    "secret set grafanaPassword",
    "config set --secret croft:backupPassphrase",
  ]));

test("it names only what is still missing", () => {
  const secrets = secretsOf({ secretSeed: "set", backupPassphrase: "set" });
  expect(commandsFor(stringify(stackDocument("pi")), secrets)).toEqual([
    "lock",
    "secret set grafanaPassword",
  ]);
  expect(
    preparedSite(examined(stringify({ ...stackDocument("pi"), artifacts })), secrets).name,
  ).toBe("pi");
});

test("a host key that is not one is a fault of the inventory", () => {
  const document = stackDocument("pi");
  document.hosts["pi1"]!["hostKey"] = "secret";
  expect(() => preparedSite(examined(stringify(document)), secretsOf({}))).toThrow(
    /^The inventory has 1 fault.*\n.*hosts.pi1.hostKey: [^\n]*$/,
  );
});
