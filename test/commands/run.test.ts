/** What all commands have in common. No host is asked, and there is no terminal. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { backupCommand } from "../../commands/backup/command";
import { initCommand } from "../../commands/init/command";
import { maasCommand } from "../../commands/maas/command";
import { pictureCommand } from "../../commands/picture/command";
import { powerCommand } from "../../commands/power/command";
import { restoreCommand } from "../../commands/restore/command";
import { type Command, runCommand } from "../../commands/run";
import { trustCommand } from "../../commands/trust/command";

afterEach(() => vi.restoreAllMocks());

async function run(command: Command<unknown>, ...line: string[]) {
  const said = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const)
    vi.spyOn(process[stream], "write").mockImplementation((text) => {
      said[stream] += String(text);
      return true;
    });
  const code = await runCommand("it", command, line);
  return { code, ...said };
}

describe.each<[string, Command<unknown>, string]>([
  ["backup", backupCommand, "write one of --release, --stack, --yes"],
  [
    "init",
    initCommand,
    "write one of --alerts, --backups, --ceph, --dns-provider, --domain, --typescript, --virtual-ip, --yes",
  ],
  ["maas", maasCommand, "write one of --stack, --yes"],
  ["picture", pictureCommand, "write one of --stack, --to"],
  ["power", powerCommand, "write one of --stack, --yes"],
  [
    "restore",
    restoreCommand,
    "write one of --at, --cluster, --fetch-copy, --from-copy, --list, --release, --skip-repository, --stack, --to, --yes",
  ],
  ["trust", trustCommand, "write one of --fingerprint, --replace, --stack"],
])("%s", (name, command, advice) => {
  test("has help", async () => {
    const stdout = expect.stringMatching(`^npx croft ${name} `);
    expect(await run(command, "--help")).toEqual({ code: 0, stdout, stderr: "" });
  });

  test("has only its own options", async () => {
    const stderr = `--everything is unknown; ${advice}\n\n${command.usage}\n`;
    expect(await run(command, "--everything")).toEqual({ code: 1, stdout: "", stderr });
  });
});

test("--yes=no is no yes", () => {
  expect(() => powerCommand.parse(["off", "--stack=home", "--yes=no"])).toThrow(
    "--yes takes no value",
  );
});

test.each([
  ["is done", () => Promise.resolve(true), 0, ""],
  ["is left undone", () => Promise.resolve(false), 1, ""],
  ["fails", () => Promise.reject(new Error("broken")), 1, "it: broken\n"],
])("the exit code of work that %s", async (_, work, code, stderr) => {
  expect(await run({ usage: "", parse: () => ({}), work })).toEqual({ code, stdout: "", stderr });
});
