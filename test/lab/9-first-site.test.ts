/**
 * The commands of docs/first-site.md, typed into a terminal of a new home directory, outside the checkout. The machines are bare
 * hosts of a twin that the test creates and removes, so only their addresses, architecture and user differ from the page. Not
 * proved here: `croft lock` and Pulumi's downloads, which need the internet. The lab's mirror, lock file and plugins replace them.
 */
import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { cacheFolder, stackPaths } from "../../lab/paths";
import { inGate, suiteTest } from "./support/gate";
import { addressIn } from "./support/own-site";
import { LabSite } from "./support/site";
import { inTerminal } from "./support/terminal";

const stack = "machines";
const addressOf = (n: number) => addressIn(stack, n);
const paths = stackPaths(process.cwd(), stack);
const long = { timeout: 3_600_000 };

/** The shell blocks of a step of the page. */
function commandsOf(step: number): string {
  const sections = readFileSync("docs/first-site.md", "utf8").split(/^## /m);
  const section = sections.find((text) => text.startsWith(`${step}. `))!;
  return [...section.matchAll(/^```sh\n([^]*?)^```/gm)].map(([, text]) => text).join("");
}

/** Replaces a text that the page must have. */
function replaced(text: string, from: string | RegExp, to: string): string {
  expect(text).toMatch(from);
  return text.replace(from, () => to);
}

const machines = `pi1=${addressOf(21)},amd64,control-plane pi2=${addressOf(22)},amd64,worker`;

const sources = inGate ? ["its tarball"] : ["its tarball", "a Git URL"];

describe.each(sources)("Croft installed from %s", long, (source) => {
  let home: string;
  let environment: NodeJS.ProcessEnv;
  const type = (folder: string, text: string, ...answers: (readonly [string, string])[]) =>
    inTerminal(`set -e; cd ~/${folder}\n${text}`, environment, answers);

  beforeAll(() => {
    home = mkdtempSync(join(tmpdir(), "croft-home-"));
    execFileSync("git", ["clone", "--quiet", ".", join(home, "croft")]);
    for (const folder of [".cache", ".ssh", ".pulumi"]) mkdirSync(join(home, folder));
    symlinkSync(cacheFolder(), join(home, ".cache/croft"));
    for (const name of [".npm", ".npmrc"])
      if (existsSync(join(homedir(), name))) symlinkSync(join(homedir(), name), join(home, name));
    writeFileSync(join(home, ".gitconfig"), "[user]\nname = Test\nemail = test@example.org\n");
    const own = Object.entries(process.env).filter(
      ([name]) => !/^(npm_|CI$|NODE_ENV$)/i.test(name),
    );
    environment = { ...Object.fromEntries(own), HOME: home, CROFT_CACHE: cacheFolder() };
  });
  afterAll(async () => {
    await type("datacentre", "npx croft lab down --stack home").catch(() => undefined);
    await LabSite.remove(stack);
    rmSync(home, { recursive: true });
  });

  test("writes an inventory", async () => {
    let text = replaced(commandsOf(2), /pi1=.*/, machines);
    if (source === "a Git URL") {
      text = replaced(text, /^npm ci .*\n/, "");
      text = replaced(text, /~\/croft-.*\.tgz/, "--allow-git=root git+file://$HOME/croft");
    }
    await type("croft", text, ["[yes or no]", "no"]);
    const { version } = JSON.parse(readFileSync("package.json", "utf8")) as { version: string };
    expect(await type("datacentre", "npx croft --version")).toContain(version);
  });

  test("pins the keys of the machines, and checks the site", async () => {
    const inventory = readFileSync(join(home, "datacentre/stacks/home.yaml"), "utf8");
    LabSite.declare(stack, replaced(inventory, "site: home", `site: ${stack}`));
    await LabSite.bare(stack);
    cpSync(paths.sshKey, join(home, ".ssh/id_ed25519"));
    const { artifacts } = parse(readFileSync(paths.overlay, "utf8")) as { artifacts: object };
    writeFileSync(join(home, "mirror.yaml"), stringify({ artifacts }));
    environment["CROFT_OVERLAY"] = join(home, "mirror.yaml");

    const yes = ["Is it the same?", "yes"] as const;
    await type("datacentre", commandsOf(3), yes, yes);
    await type("datacentre", commandsOf(5));
  });

  if (source === "its tarball")
    suiteTest("rehearses the site in the lab", async () => {
      const said = await type("datacentre", `unset CROFT_OVERLAY\n${commandsOf(6)}`);
      expect(said).toContain("Stack home is up");
    });

  test("brings up the site, and a second preview is empty", async () => {
    symlinkSync(join(paths.pulumiHome, "plugins"), join(home, ".pulumi/plugins"));
    // Pulumi takes the home directory from the user database.
    environment["PULUMI_HOME"] = join(home, ".pulumi");
    environment["PULUMI_CONFIG_PASSPHRASE"] = "a passphrase";
    environment["PULUMI_SKIP_UPDATE_CHECK"] = "true";
    const afterwards = `pulumi preview --expect-no-changes\nnpx croft status --stack home`;
    // The arrow key selects "yes".
    const confirmation = ["Do you want to perform this update?", "\x1b[A"] as const;
    await type("datacentre", `${commandsOf(7)}${afterwards}`, confirmation);
  });
});
