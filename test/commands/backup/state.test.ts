/**
 * Backups of the state, there and back. A folder stands for Borg; test/lab/backups/hosts.test.ts
 * has the real one.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { parseBackup } from "#commands/backup/command";
import type { Stack } from "#commands/backup/stack";
import { backUpState } from "#commands/backup/state";
import { restoreState } from "#commands/restore/state";
import { deriveSigner } from "#commands/state-authentication";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { smallSite } from "../../support/site";
import { exportedState } from "../../support/states";

const to = { host: "gate2", folder: "/srv/kept" };
const keep = { daily: 7, weekly: 4, monthly: 12 };
const site = smallSite({ backups: { to, folders: ["/etc"], keep } });
const stack: Stack = {
  name: "home",
  state: exportedState({ time: "2026-12-01T11:00:00+01:00", backupHost: "gate2" }),
  settings: "encryptionsalt: it's salt\n",
  inventory: "hosts: {}\n",
  project: Buffer.alloc(0),
  keys: [],
};

const listed = [{ name: "state@1", start: "2026-12-01T10:12:00.000000" }];
const borg = `
[ "$(\${BORG_PASSCOMMAND})" = horse ] || { echo "passphrase supplied is incorrect" >&2; exit 2; }
echo "$*" >>"$host/log"
case $1 in
  create) mkdir "$host/kept" && cp * "$host/kept/" ;;
  export-tar) for file; do :; done; tar -czf "$file" -C "$host/kept" . ;;
  list) echo '${JSON.stringify({ archives: listed })}' ;;
esac`;

let project: string;
beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), "croft-project-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
});
const passphrase = { "borgmatic/passphrase": "horse" };

async function restored(host: StandInHost, typed?: string): Promise<string[]> {
  const lines: string[] = [];
  const around = {
    ...{ site, project, env: {}, session: host, say: (line: string) => lines.push(line) },
    ...(typed !== undefined && { askSecretly: () => Promise.resolve(typed) }),
  };
  await restoreState({ stack: "home" }, around);
  return lines;
}
const signer = deriveSigner("staple");
const backUp = async (host: StandInHost, what = stack) =>
  backUpState({ ...what, signer: await signer }, { site, session: host, say: () => undefined });

test("the state comes back as it was, with what its passphrase needs", async () => {
  const host = new StandInHost({ borg }, passphrase);
  await backUp(host);
  expect(host.text("backups/state")).toBe("2026-12-01T10:00:00.000Z");
  expect(await restored(host)).toEqual([
    "Downloading the state of 2026-12-01 10:12:00.",
    "warning: the state of 2026-12-01 10:12:00 in /srv/kept/gate2 is NOT VERIFIED: that needs the stack's passphrase.",
    "The state of 2026-12-01 10:12:00 is in restored/home, with its settings and its inventory.",
    "Any host can have written these files, so read them first.",
    "These commands put it into use, and ask for the stack's own passphrase:",
    "  cp restored/home/Pulumi.home.yaml .",
    "  pulumi stack select --create home",
    "  pulumi stack import --file restored/home/state.json",
    "  npx croft preview",
  ]);
  const text = (name: string) => readFileSync(join(project, "restored/home", name), "utf8");
  expect(["state.json", "Pulumi.home.yaml", "inventory.yaml"].map(text)).toEqual([
    stack.state,
    stack.settings,
    stack.inventory,
  ]);
});

test("with the stack's passphrase, a state is verified, and an altered one fails the command", async () => {
  const host = new StandInHost({ borg }, passphrase);
  await backUp(host);
  writeFileSync(join(project, "secret"), "staple\n");
  const lines: string[] = [];
  const env = { PULUMI_CONFIG_PASSPHRASE_FILE: "secret" };
  const context = { site, project, env, session: host, say: (line: string) => lines.push(line) };
  expect(await restoreState({ stack: "home" }, context)).toBe(true);
  expect(lines[1]).toMatch(/^The verified state of .* UTC is in/);
  host.write("kept/inventory.yaml", "hosts: { mine: {} }\n");
  expect(await restoreState({ stack: "home" }, context)).toBe(false);
  expect(lines.join()).toContain("it has been altered");
});

test("settings that are there already are not to be copied", async () => {
  const host = new StandInHost({ borg }, passphrase);
  await backUp(host);
  const own = join(project, "Pulumi.home.yaml");
  writeFileSync(own, stack.settings);
  expect((await restored(host)).join()).not.toContain("cp ");
  writeFileSync(own, "encryptionsalt: another\n");
  expect((await restored(host)).join()).toContain("yours differs");
});

// Broken by: leaving the passphrase on the host, or asking a host for it that has lost it.
test("a reinstalled host is given the passphrase, and does not keep it", async () => {
  const { state, settings, inventory } = stack;
  const host = new StandInHost(
    { borg },
    {
      "kept/state.json": state,
      "kept/Pulumi.home.yaml": settings,
      "kept/inventory.yaml": inventory,
    },
  );
  await expect(restored(host)).rejects.toThrow(/run this in a terminal/);
  await expect(restored(host, "another")).rejects.toThrow(/incorrect/);
  expect(await restored(host, "horse")).toContain("  npx croft preview");
  expect(host.text("borgmatic/passphrase")).toBeUndefined();
});

test("old ones go, and those of the host stay", async () => {
  const host = new StandInHost({ borg }, passphrase);
  await backUp(host);
  expect(host.text("log")).toMatch(
    /\nprune .*--glob-archives state@\* --keep-within 7d --keep-daily 7 --keep-weekly 4 --keep-monthly 12 \/srv\/kept\/gate2\n$/,
  );
});

test("a site whose backups were never set up is refused", async () => {
  const empty = { ...stack, state: '{"deployment":{"resources":null}}' };
  await expect(backUp(new StandInHost(), empty)).rejects.toThrow(/run `npx croft up` first/);
});

test("a command line", () => {
  expect(parseBackup(["state", "--stack", "home"])).toEqual({ stack: "home" });
  expect(parseBackup(["--stack", "home"])).toEqual({ stack: "home", everything: true });
  expect(() => parseBackup(["wiki", "--stack", "home"])).toThrow(/what to back up/);
  expect(() => parseBackup(["state"])).toThrow(/--stack is missing/);
});
