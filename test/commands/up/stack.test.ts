/** What `croft up` does before it runs the engine, with the real Pulumi CLI. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { installPulumi } from "#artifacts/pulumi-release";
import { defaultStack } from "#commands/command-line";
import { passwordsOf } from "#commands/device-passwords";
import type { CommandContext } from "#commands/run";
import { ensureSecrets } from "#commands/up/secrets";
import { ensureStack } from "#commands/up/stack";
import { pulumiOutput } from "#commands/pulumi-cli";
import { cacheFolder } from "#lab/paths";
import { smallSite } from "../../inventory/support/small-site";
import { FakeSession } from "../../components/kubernetes/fake-session";
import { needs } from "../../support/prerequisites";
import { secretCommand } from "#commands/secret/command";
import { generatedSecret } from "#components/releases/secrets/secrets";
import { stackDocument } from "../../support/stacks";

needs("engine");

/**
 * A project with the stack `home`, which no backend has yet.
 * @param typed the answers to hidden questions
 */
function newProject(...typed: string[]) {
  const project = mkdtempSync(join(tmpdir(), "croft-up-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const at = (name: string) => join(project, name);
  mkdirSync(at("stacks"));
  writeFileSync(at("Pulumi.yaml"), "name: croft\nruntime: nodejs\n");
  for (const name of ["Pulumi.home.yaml", "stacks/home.yaml"]) writeFileSync(at(name), "{}\n");
  const env = {
    PATH: join(cacheFolder(), "bin"),
    PULUMI_HOME: at(".pulumi"),
    PULUMI_SKIP_UPDATE_CHECK: "true",
    USER: "me",
    HOME: project,
  };
  const askSecretly = async () => typed.shift() ?? expect.fail("one question too many");
  return { project, env, at, say: () => undefined, askSecretly };
}

const site = smallSite(
  'backups: { to: "nas:/srv/backups" }\nreleases: { a: { image: "a:1", secrets: { key: generated } } }',
);

/** @param facts what `nas` answers */
const generate = (context: CommandContext, facts: Record<string, string> = {}) =>
  ensureSecrets(
    "home",
    site,
    { isWatched: false, isPassphraseTyped: true },
    { ...context, session: new FakeSession({ nas: facts }) },
  );

test("a new stack gets a local backend and a confirmed passphrase, and its secrets are generated once", async () => {
  const context = newProject("one", "other", "sesame", "sesame", "sesame");
  await expect(ensureStack("hom", context)).rejects.toThrow("did you mean home?");
  expect(await ensureStack("home", context)).toMatchObject({ PULUMI_CONFIG_PASSPHRASE: "sesame" });
  expect(readdirSync(context.at(".state"))).toEqual([".gitignore", ".pulumi"]);

  const notes = (await generate(context)).join("\n");
  const config = readFileSync(context.at("Pulumi.home.yaml"), "utf8");
  const value = (await pulumiOutput("home", ["config", "get", "backupPassphrase"], context)).trim();
  expect(notes).toContain("backupPassphrase, secretSeed, stateKey");
  expect(value).toMatch(/^[0-9a-f]{32}$/);
  expect(notes + config).not.toContain(value);
  // Until the backups exist, since a preview may have generated the secrets.
  const again = (await generate(context)).join("\n");
  expect(again).toMatch(/^\nWrite these down[^]*croft recover root@\S+:\/srv\/backups/);
  expect(readFileSync(context.at("Pulumi.home.yaml"), "utf8")).toBe(config);
});

test("Enter gives a generated passphrase, which has to be repeated, and the state is private", async () => {
  const said: string[] = [];
  const shown = () => /passphrase is (\S+)/.exec(said.join("\n"))?.[1] ?? "";
  const context = {
    ...newProject(),
    say: (line: string) => void said.push(line),
    askSecretly: async () => shown(),
  };
  mkdirSync(context.at(".state"), { mode: 0o755 });
  expect(await ensureStack("home", context)).toMatchObject({ PULUMI_CONFIG_PASSPHRASE: shown() });
  expect(shown()).toMatch(/^\w{5}(-\w{5}){3}$/);
  expect(statSync(context.at(".state")).mode & 0o777).toBe(0o700);
});

test("a stack that has existed is not created again, and a backend of the user's is not replaced", async () => {
  const context = newProject("sesame", "sesame");
  mkdirSync(context.at("own"));
  const loggedIn = {
    ...context,
    env: { ...context.env, PULUMI_BACKEND_URL: `file://${context.at("own")}` },
  };
  await ensureStack("home", loggedIn);
  rmSync(context.at(".pulumi"), { recursive: true });
  await expect(ensureStack("home", context)).rejects.toThrow("run `pulumi login`");
  expect(existsSync(context.at(".state"))).toBe(false);
  rmSync(context.at("own/.pulumi"), { recursive: true });
  await expect(ensureStack("home", loggedIn)).rejects.toThrow("restore state");
});

// Broken by: generating whatever is missing. Nobody could open the existing repositories or
// databases with a new one.
test.each([
  ["backupPassphrase", "croft:backups:HostBackup", {}],
  ["secretSeed", "pulumi:providers:croft", { secretSeed: "encrypted" }],
])("the %s of a site that runs with it is not generated again", async (name, type, inputs) => {
  const context = newProject("sesame", "sesame", "sesame");
  await ensureStack("home", context);
  const resource = {
    urn: `urn:pulumi:home::croft::${type}::nas`,
    type,
    id: "a",
    custom: true,
    inputs,
  };
  await pulumiOutput("home", ["stack", "import"], context, {
    input: JSON.stringify({ version: 3, deployment: { resources: [resource] } }),
  });
  const before = readFileSync(context.at("Pulumi.home.yaml"), "utf8");
  await expect(generate(context)).rejects.toThrow(
    `Pulumi.home.yaml has no ${name}, and Croft generates no new one, since the site runs with it.\n` +
      "Get Pulumi.home.yaml back from Git, or from the backups",
  );
  expect(readFileSync(context.at("Pulumi.home.yaml"), "utf8")).toBe(before);
});

test("after a destroy, the backups on a host keep both from being generated again", async () => {
  const context = newProject("sesame", "sesame", "sesame");
  await ensureStack("home", context);
  await expect(generate(context, { found: "yes" })).rejects.toThrow(
    /no backupPassphrase.*nas:\/srv\/backups has backups from an earlier run.\n.*no secretSeed/,
  );
});

test("a device's password is read with the typed passphrase, and a wrong one is not taken for a missing secret", async () => {
  const context = newProject("sesame", "sesame", "sesame");
  const env = await ensureStack("home", context);
  await pulumiOutput(
    "home",
    ["config", "set", "--secret", "maasKey"],
    { ...context, env },
    { input: "a:b:c" },
  );
  expect(await passwordsOf("home", context)("maas")).toBe("a:b:c");
  await expect(passwordsOf("home", context)("ipmi")).rejects.toThrow("there is no password");
  const wrong = { ...context, env: { ...env, PULUMI_CONFIG_PASSPHRASE: "wrong" } };
  await expect(passwordsOf("home", wrong)("maas")).rejects.toThrow(
    /^maasKey cannot be decrypted: .*incorrect passphrase/,
  );
});

test("without --stack, the only stack or the selected one is meant", async () => {
  const context = newProject("sesame", "sesame");
  const meant = (more = {}) => defaultStack({ ...context, env: { ...context.env, ...more } });
  expect(meant()).toBe("home");
  writeFileSync(context.at("Pulumi.cabin.yaml"), "");
  expect(meant()).toBeUndefined();
  await ensureStack("home", context);
  expect([meant(), meant({ PULUMI_STACK: "organization/croft/cabin" })]).toEqual(["home", "cabin"]);
});

test("a download of the CLI with another hash installs nothing", async () => {
  const folder = newProject().at("bin");
  const upstream = {
    checksum: async () => "0".repeat(64),
    download: (_: string, file: string) => writeFile(file, "other"),
  };
  await expect(installPulumi(folder, upstream)).rejects.toThrow("has the SHA-256");
  expect(readdirSync(folder)).toEqual([]);
});

test("`secret` sets a given secret, and only shows a generated one", async () => {
  const project = newProject("it's $ecret");
  const env = { ...project.env, PULUMI_CONFIG_PASSPHRASE: "sesame" };
  const releases = {
    a: {
      image: "a:1",
      secrets: { key: "generated", token: "given" },
      environment: { A: "$(secret:key)$(secret:token)" },
    },
  };
  writeFileSync(
    project.at("stacks/home.yaml"),
    JSON.stringify({ ...stackDocument("pi"), releases }),
  );
  await ensureStack("home", { ...project, env });
  await generate({ ...project, env });
  const secret = async (...line: string[]) => {
    let output = "";
    await secretCommand.work(secretCommand.parse([...line, "--stack", "home"]), {
      ...project,
      env,
      say: (text) => (output += text),
    });
    return output;
  };
  expect(await secret("list")).toMatch(/a.key +generated\na.token +missing\nbackupPassphrase +set/);
  await expect(secret("show", "a.token")).rejects.toThrow("npx croft secret set a.token");
  await expect(secret("set", "a.tokn")).rejects.toThrow("did you mean a.token?");
  await expect(secret("set", "a.token", "value")).rejects.toThrow("process list");
  await secret("set", "a.token");
  expect(await secret("show", "a.token")).toBe("it's $ecret");
  expect(readFileSync(project.at("Pulumi.home.yaml"), "utf8")).not.toContain("$ecret");
  for (const name of ["a.key", "croft:secretSeed"])
    await expect(secret("set", name)).rejects.toThrow("`given`");
  expect(await secret("show", "a.key")).toBe(
    generatedSecret(await secret("show", "secretSeed"), "a.key"),
  );
});
