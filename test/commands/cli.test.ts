import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { environmentVariables, renderCliReference } from "../../commands/cli-reference";
import { needs } from "../support/prerequisites";

needs("git");

const root = join(__dirname, "../..");
const output = (command: string, ...args: string[]) =>
  execFileSync(command, args, { cwd: root, encoding: "utf8" });

test("--version prints the package's version", () => {
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
    version: string;
  };
  expect(output("node", "dist/program/croft.js", "--version")).toBe(`${version}\n`);
});

test("docs/reference/cli.md is what `npm run docs` writes", async () =>
  expect(readFileSync(join(root, "docs/reference/cli.md"), "utf8")).toBe(
    await renderCliReference(root),
  ));

/** Croft and its test runner set these themselves, for their own child processes. */
const internal =
  /^CROFT_(BACKUP_REPORT|BRIDGE|CREATE|HOST|HOST_KEY|LEASES|NAMED_RELEASES|REPLACING|SCRIPT|STACK|TEST_PRELOADED|TEST_KUBERNETES_PLUGIN|TEST_UNCHANGED|UPDATE|WAITS_FOR|WORK)$/;

test("the reference has every environment variable of the source, and no other", () => {
  const found = output(
    "git",
    "grep",
    "-ohE",
    "CROFT_[A-Z_]+|SSH_AUTH_SOCK",
    "--",
    "*.ts",
    ":!test",
    ":!bench",
    ":!program",
  );
  const names = [...new Set(found.trim().split("\n"))].filter((name) => !internal.test(name));
  expect(names.sort()).toEqual(Object.keys(environmentVariables).sort());
});
