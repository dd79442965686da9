/**
 * Two stacks in one project, with nothing but `pulumi` after `init` and `lock`. The passphrase of
 * `home` is typed at Pulumi's prompt in its first and its last run, and exported otherwise. Croft's
 * commands appear only where they have to refuse, and for `recover`. Each test continues where the
 * one before has ended.
 */
import { execSync } from "node:child_process";
import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { cacheFolder } from "#lab/paths";
import { guestbook } from "../support/applications";
import type { Answer } from "../support/new-user";
import {
  changes,
  login,
  notes,
  passphrase,
  RecoverySite,
  sudo,
  unlock,
  yesTo,
} from "../support/recovery";

const site = new RecoverySite("plain", ["nuc", "nas", "mini"]);
const long = { timeout: 3_600_000 };
const up = "up --yes --skip-preview --diff";
const stackFile = "datacentre/Pulumi.home.yaml";
const book = "book/guestbook";

beforeAll(async () => {
  await site.create();
  for (const name of ["pulumi", "pulumi-language-nodejs"])
    symlinkSync(join(cacheFolder(), "bin", name), site.user.path(`.local/bin/${name}`));
});
afterAll(() => site.remove());

/** @param line with "! " before it, it must fail */
const pulumi = (line: string, stack = "home", ...answers: readonly Answer[]) =>
  site.user.type(
    `export PULUMI_CONFIG_PASSPHRASE='${passphrase}'; ${line.replace(/^(! )?/, "$1pulumi ")} --stack ${stack}`,
    ...answers,
  );
const typed: Answer = ["to remember):", passphrase];

/** Sets the secrets that a preview has asked for, as it says. @returns their values */
async function followAdvice(shown: string, type: typeof site.user.type) {
  const values: Record<string, string> = {};
  const advice = /`(pulumi config set --secret croft:(\w+))` with the output of `([^`]+)`/g;
  for (const [, line, name, generator] of shown.matchAll(advice)) {
    values[name!] = execSync(generator!, { encoding: "utf8" }).trim();
    await type(line!, ["value:", values[name!]!]);
  }
  return values;
}

/** The series of the backups of the state of `home`, oldest first. */
async function savedStates(): Promise<string[]> {
  const list = `BORG_BASE_DIR=$(mktemp -d) BORG_PASSPHRASE=${site.backupPassphrase} borg list --short -a 'state*' /srv/backups/nas`;
  return (await site.machines.on("nas", list)).match(/^state[\w-]*/gm) ?? [];
}

/** What a run or a `destroy` of another stack would change. */
const fingerprints = () =>
  Promise.all(
    ["nuc", "nas"].map((host) =>
      site.machines.on(
        host,
        "wg show wg0 public-key; cat /var/lib/croft/last-run.json; systemctl is-active containerd croft-backup.timer",
      ),
    ),
  );

test("a first run asks for its secrets, and backs up its state", long, async () => {
  await site.init(["nuc", "nas"]);
  await site.user.type(
    `npx croft init staging mini=me@${site.addressOf("mini")} --backups none --alerts none --domain none`,
    ...login,
    changes,
    sudo,
  );
  cpSync("test/lab/support/keeper", site.user.path("datacentre/charts/keeper"), {
    recursive: true,
  });
  const values = { image: applicationRecipes.busybox.image, command: ["sleep", "1000000"] };
  site.edit({
    releases: {
      book: guestbook,
      todo: notes("1Gi"),
      keeper: { chart: "charts/keeper", namespace: "keeper", values },
    },
  });
  await site.user.type("npx croft lock");

  await site.user.type(
    "pulumi stack init home",
    ["protect config/secrets:", passphrase],
    ["confirm:", passphrase],
  );
  const secrets = await followAdvice(
    await site.user.type("! pulumi preview --diff", typed),
    (line, ...answers) => site.user.type(line, ...answers, typed),
  );
  expect(Object.keys(secrets).sort()).toEqual(["backupPassphrase", "secretSeed", "stateKey"]);
  site.backupPassphrase = secrets["backupPassphrase"]!;
  const shown = await site.user.type(`pulumi ${up} --suppress-outputs`, typed);
  expect(shown).toContain("The state of home is in the backups of nas.");
  expect(shown).not.toContain("cannot verify");
  expect(await savedStates()).toEqual(["state"]);
  expect(await pulumi("preview --expect-no-changes --diff")).not.toContain("warning");
  await site.rows([book, "todo"], "first");
});

test("a second stack of the project runs on its own machine", long, async () => {
  await site.user.type(
    `PULUMI_CONFIG_PASSPHRASE='${passphrase}' pulumi stack init staging --no-select`,
  );
  const before = await fingerprints();
  await pulumi(up, "staging");
  await pulumi("preview --expect-no-changes", "staging");
  await pulumi("destroy --yes --skip-preview", "staging");
  expect(await fingerprints()).toEqual(before);
  await site.machines.on("mini", "test ! -e /var/lib/croft/last-run.json");
});

test("a saved plan applies, and fails after an edit or a drift", long, async () => {
  const greet = (word: string) => site.edit({ "releases.todo.environment": { GREETING: word } });
  const applyPlan = `${up} --plan plan.json`;
  greet("planned");
  await pulumi("preview --save-plan plan.json");
  greet("edited");
  expect(await pulumi(`! ${applyPlan}`)).toContain("violates plan");
  greet("planned");
  await pulumi("preview --save-plan plan.json");
  await pulumi(applyPlan);
  expect(
    await site.kubectl("-n todo get deploy todo -o jsonpath={..containers..env..value}"),
  ).toContain("planned");

  await pulumi("preview --expect-no-changes --save-plan plan.json");
  await site.machines.on("nas", "echo 10.0.0.1 evil >>/etc/hosts");
  expect(await pulumi(`! ${applyPlan}`)).toContain("violates plan");
  // The two failed runs have displaced no good state.
  expect(await savedStates()).toEqual(["state", "state-failed", "state", "state-failed"]);
  expect(await pulumi(up)).toContain("the machine has drifted");
});

test("another mesh key on a host is drift, and makes it no other stack's", long, async () => {
  const keyOfNas = () => site.machines.on("nas", "wg show wg0 public-key");
  const before = await keyOfNas();
  await site.machines.on("nas", "wg genkey >/run/other-key; wg set wg0 private-key /run/other-key");
  expect(await pulumi(up)).toContain("the machine has drifted");
  expect(await keyOfNas()).toBe(before);
});

test("a copied stack is refused, and its destroy leaves the site as it is", long, async () => {
  const before = await fingerprints();
  const owner = /nuc belongs to the stack home of \S+\/datacentre, which last ran at .* UTC on /;
  await site.user.type(
    "cp Pulumi.home.yaml Pulumi.copy.yaml; cp stacks/home.yaml stacks/copy.yaml",
  );
  await site.user.type(
    `PULUMI_CONFIG_PASSPHRASE='${passphrase}' pulumi stack init copy --no-select`,
  );
  for (const line of ["preview --diff", up])
    expect(await pulumi(`! ${line}`, "copy")).toMatch(owner);
  for (const line of [
    "restart book",
    "backup",
    "kubectl -- get pods",
    `host add me@${site.addressOf("mini")}`,
  ])
    expect(await site.croft(`! ${line.replace(/^\w+/, "$& --stack copy")}`)).toMatch(owner);
  expect(
    await site.croft(`! init third nuc=me@${site.addressOf("nuc")} --yes`, ...login.slice(0, 1)),
  ).toMatch(owner);
  await pulumi("destroy --yes --skip-preview", "copy");
  await pulumi("stack rm --yes", "copy");
  await site.user.type("rm stacks/copy.yaml");
  expect(await fingerprints()).toEqual(before);
  expect(await site.rows([book])).toEqual({ [book]: ["first"] });
});

/**
 * Follows the refusals after the stack file has lost `secretSeed`.
 * @param reason why Croft generates none
 */
async function loseSeed(reason: string): Promise<void> {
  const complete = site.user.read(stackFile);
  await pulumi("config rm croft:secretSeed");
  const shown = await pulumi("! preview --diff");
  expect(shown).toContain("if the site has run before, the secret is lost");
  expect(await site.croft("! preview --stack home")).toContain(
    `generates no new one, since ${reason}`,
  );
  // Somebody takes the site for a new one all the same.
  await followAdvice(shown, (line, ...answers) =>
    pulumi(line.replace("pulumi ", ""), "home", ...answers),
  );
  expect(await pulumi("! preview --diff")).toContain(
    "the data of book were made with another secretSeed",
  );
  const restored = await site.user.type(
    "npx croft restore state --stack home",
    ...(reason.includes("volume")
      ? [["Passphrase of the backups:", site.backupPassphrase] as const]
      : []),
    unlock,
  );
  await site.user.type(/cp restored\S+ \./.exec(restored)![0]);
  expect(site.user.read(stackFile)).toBe(complete);
}

test("a lost secret is not generated again, and comes back from the backups", long, async () => {
  await loseSeed("the site runs with it");
  await pulumi("preview --expect-no-changes");
});

test("a plain preview marks an erasure", long, async () => {
  site.edit({ "releases.todo": undefined, "volumes.erase": ["todo/todo-data"] });
  expect(await pulumi("preview --diff")).toMatch(/warning: .*DESTROYS DATA: .*todo\/todo-data/);
  await pulumi(up);
  await site.machines.on("nuc", "test ! -e /srv/croft-local/todo/todo-data");
  site.edit({ "volumes.erase": undefined });
  await pulumi(up);
});

test(
  "a destroy keeps the last good state, and the site is built again on its data",
  long,
  async () => {
    const before = await savedStates();
    await pulumi("destroy --yes --skip-preview");
    expect(await savedStates()).toEqual(before);
    await loseSeed("the volume book/db-var-lib-mysql has data from an earlier run");
    await site.user.type(`pulumi ${up} --suppress-outputs --stack home`, typed);
    expect(await site.rows([book])).toEqual({ [book]: ["first"] });
  },
);

test(
  "a new workstation recovers the project with a verified state, and owns the hosts",
  long,
  async () => {
    await site.newWorkstation();
    const shown = await site.user.type(
      `npx croft recover me@${site.addressOf("nas")}:/srv/backups`,
      ...login,
      changes,
      ["Passphrase of the backups:", site.backupPassphrase],
      unlock,
      yesTo("Write them to"),
      ["'s password:", login[1]![1]],
      changes,
      yesTo("Remove them?"),
    );
    expect(shown).toMatch(/The verified backup of [^]*No changes/);
    expect(await pulumi(`${up} --expect-no-changes`)).toContain(
      "The state of home is in the backups of nas.",
    );
  },
);
