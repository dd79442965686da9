/**
 * docs/start/first-site.md, typed into the terminal of a new user, with the package of this
 * checkout. The machines have password login and sudo with a password, and only their addresses
 * differ from the page. Not proved here: upstream's release pages, registries and plugins, which
 * the lab's mirror replaces, and a router's DHCP, for which the user's resolv.conf is edited.
 */
import { X509Certificate } from "node:crypto";
import { appendFileSync, readFileSync, statSync } from "node:fs";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { parseDocument } from "yaml";
import { type Figure, printFigures } from "#bench/figures";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { stderrProgress } from "#lab/progress";
import { ensureWorkstation } from "#lab/toolchain/workstation";
import { withBrowser } from "../support/browser";
import { suiteTest } from "../support/gate";
import { type Answer, asInstalled, NewUser, password } from "../support/new-user";
import { addressIn, inventoryOf, kubernetes as kubernetes } from "../support/own-site";
import { LabSite } from "../support/site";
import { inTerminal } from "../support/terminal";

const stack = "machines";
const [nuc, nas] = [addressIn(stack, 11), addressIn(stack, 12)];
const long = { timeout: 3_600_000 };
const gitea = "https://git.home.internal";

/** The code blocks of a section of the page. */
function blocksOf(heading: string, language = "sh", page = "start/first-site"): string[] {
  const sections = readFileSync(`docs/${page}.md`, "utf8").split(/^##? /m);
  const section = sections.find((text) => text.startsWith(heading))!;
  return [...section.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, "gm"))].map(
    ([, text]) => text!.replace("192.168.1.11", nuc).replace("192.168.1.12", nas),
  );
}

const passphrase = "a passphrase of the test";
const unlock: Answer = ["Passphrase of the stack home:", passphrase];
const confirmUpdate: Answer = ["Perform this update?", "y"];
/** Pulumi's own questions. */
const pulumiUp: Answer[] = [
  ["Enter your passphrase", passphrase],
  ["perform this update?", "yes"],
];
const yes: Answer = ["[yes, no]", "y"];

let user: NewUser;
let machines: LabSite;
const authority = () => user.read("datacentre/home-ca.crt");
const browse = (use: (page: Page) => Promise<void>) =>
  withBrowser({ launcher: user.launcher, authority: authority() }, use);
const api = (method: string, path: string, more = "") =>
  user.type(
    `curl -fsS --retry 10 -u 'me:${password}' -X ${method} ${gitea}/api/v1/${path} ${more}`,
  );

beforeAll(async () => {
  // The advice for trusting the site's CA has it.
  await ensureWorkstation(stderrProgress(), [["sudo", "sudo"]]);
  user = new NewUser();
  const { busybox, gitea, olderGitea, python } = applicationRecipes;
  // They only fill the mirror.
  const releases = Object.fromEntries(
    [busybox, gitea, olderGitea, python].map(({ image }, n) => [`app${n}`, { image }]),
  );
  LabSite.declare(
    stack,
    inventoryOf(stack, { nuc: ["control-plane"], nas: ["worker"] }, { kubernetes, releases }),
  );
  machines = await LabSite.bare(stack);
  for (const host of ["nuc", "nas"]) await asInstalled(machines, host);
});
afterAll(async () => {
  await LabSite.remove(stack);
  user.remove();
});

test("the package installs", async () => {
  // npm would install into this folder instead, were it not for --prefix.
  user.write("package.json", "{}");
  await user.type(`git clone --quiet ${process.cwd()} croft; cd croft\n${blocksOf("1.")[0]}`);
  expect(user.read("datacentre/package.json")).toContain("croft");
  user.useMirrorOf(stack);
});

test("init prepares the machines, and writes a site that is valid", async () => {
  const login: Answer[] = [
    ["Is it the same?", "y"],
    ["'s password:", password],
  ];
  const sudo: Answer = ["[sudo] password for me:", password];
  const shown = await user.type(
    blocksOf("2.")[0]!,
    ...login,
    ...login,
    yes,
    sudo,
    sudo,
    ["[nas:/srv/backups]", ""],
    ["[none]", ""],
    ["Your domain [none]", ""],
  );
  expect(shown).not.toContain(password);
  expect(await user.type("npx croft check")).not.toContain("warning");
});

test("up brings up the site, and its advice makes the start page open", long, async () => {
  const shown = await user.type(
    blocksOf("3.")[0]!,
    ["New passphrase", passphrase],
    ["Repeat it:", passphrase],
    confirmUpdate,
  );
  expect(shown).toContain("Downloading Pulumi");
  expect(shown).not.toMatch(/adopted|cannot describe/);
  expect(shown).toContain("The state of home is in the backups of nas.");
  expect(shown).toContain("https://home.internal is ready. Two things are left on your side:");
  expect(shown).not.toContain(passphrase);
  const [, noted] = /the passphrase of the backups: (\w+)/.exec(shown)!;
  expect((await machines.on("nas", "cat /etc/borgmatic/croft/passphrase")).trim()).toBe(noted);
  expect(user.read("datacentre/Pulumi.home.yaml")).not.toContain(noted);

  const [, ...servers] = /hand out (\S+) and (\S+) for DNS/.exec(shown)!;
  user.write(".system/etc/resolv.conf", servers.map((server) => `nameserver ${server}\n`).join(""));
  await user.type(/sudo cp .*/.exec(shown)![0]);
  const served = await user.type("curl -fsSi https://home.internal/ca.crt");
  expect(served).toContain(authority());
  expect(served).toContain("cache-control: no-cache");
  expect(served).toContain("application/x-x509-ca-cert");
  await withBrowser({ launcher: user.launcher }, async (page) => {
    await expect(page.goto("https://home.internal")).rejects.toThrow("ERR_CERT_AUTHORITY_INVALID");
  });
});

test("an application is added, and nothing is left to do", async () => {
  const client = `  client: { image: "${applicationRecipes.python.image}", command: [sleep, infinity], trustSiteCa: true, memory: 1Gi }\n`;
  appendFileSync(user.path("datacentre/stacks/home.yaml"), blocksOf("4.", "yaml")[0] + client);
  const shown = await user.type("npx croft preview", unlock);
  const [summary = ""] = /\+ release client[^]*?\nResources.*/.exec(shown) ?? [];
  expect(summary).toContain("+ release git: install git (gitea:28.5.0-rootless)");
  expect(summary.split("\n").length, summary).toBeLessThanOrEqual(10);
  await user.type(blocksOf("4.")[0]!, ...pulumiUp);
  expect(await user.type("npx croft check")).toContain("to nas:/srv/backups, with git");
  expect(await user.type("npx croft up --yes -- --skip-preview", unlock)).toContain(
    "https://home.internal is ready.\n",
  );
  expect(await user.type("npx croft status")).toMatch(
    /-- release git: has no backup yet[^]*-- alerts: there is no receiver/,
  );
  await machines.on("nuc", "test -d /srv/croft-local/git/git-var-lib-gitea/data");
});

test("the start page fits a phone, and leads to Gitea without a warning", () =>
  browse(async (page) => {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.goto("https://home.internal");
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(360);
    expect(await page.innerText("body")).toContain(
      new X509Certificate(authority()).fingerprint256.replaceAll(":", " "),
    );
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.getByRole("link", { name: "git.home.internal" }).click();
    await page.getByRole("button", { name: "Install Gitea" }).click();
    await page.getByRole("link", { name: "Register", exact: true }).click({ timeout: 180_000 });
    const fields = { user_name: "me", email: "me@example.org", password, retype: password };
    for (const [name, value] of Object.entries(fields)) await page.fill(`#${name}`, value);
    await page.getByRole("button", { name: "Register Account" }).click();
    await page.waitForURL(`${gitea}/`);
  }));

test("git pushes a repository", async () => {
  await api("POST", "user/repos", "-d name=notes");
  await user.type(
    `git init -qb main ~/notes; cd ~/notes; echo Feed the hens. >README.md; git add .; git commit -qm first; git push ${gitea}/me/notes.git main`,
    ["Username for", "me"],
    ["Password for", password],
  );
});

// Broken by: a bundle without the site's CA, or with nothing else. Python 3.13 verifies strictly.
test("a container with trustSiteCa verifies the site's certificates", async () => {
  const code = `import ssl, urllib.request as r; print(r.urlopen("${gitea}").status, len(ssl.create_default_context().get_ca_certs()) > 50)`;
  const run = (before: string) =>
    user.type(`npx croft exec client -- ${before} python3 -c '${code}' </dev/null`);
  expect(await run("")).toContain("200 True\n");
  await expect(run("env -u SSL_CERT_FILE")).rejects.toThrow("CERTIFICATE_VERIFY_FAILED");
});

test("an upgrade is rolled back", async () => {
  const [upgrade, rollback] = blocksOf("5.");
  expect(await user.type(upgrade!, ...pulumiUp)).toContain("backed up first");
  // Without the internet, the lab's images have an older Gitea than their tags say.
  expect(await api("GET", "version")).toMatch(/"(29\.0\.0|1\.25\.5)/);
  await user.type(rollback!, unlock, yes);
  expect(await api("GET", "version")).toMatch(/"(28\.5\.0|1\.25\.4)/);
});

test("the repository is back after a restore", async () => {
  const [backup, restore] = blocksOf("6.");
  expect(await user.type(backup!, unlock)).toMatch(/the cluster, git\n[^]*nuc: backed up/);
  await api("DELETE", "repos/me/notes");
  expect(await api("GET", "user/repos")).toBe("[]\n");
  await user.type(restore!, yes);
  await api("GET", "repos/me/notes");
  await user.type(`git clone -q ${gitea}/me/notes.git ~/restored`);
  expect(user.read("restored/README.md")).toBe("Feed the hens.\n");
  await browse(async (page) => {
    await page.goto(`${gitea}/me/notes`);
    expect(await page.innerText("body")).toContain("Feed the hens.");
  });
});

test("the daily commands need no other tool", async () => {
  expect(blocksOf("7.")[0]).not.toMatch(/pulumi|(?<!croft )kubectl/);
  expect(await user.type(blocksOf("7.")[0]!, unlock)).toMatch(
    /git\/git +28.5.0-rootless +nuc +running +0 [^]*Z git-\S+\/git [^]*version 1.25.4[^]*backupPassphrase +set[^]*nuc +Ready/,
  );
  const shell = await user.type("npx croft exec client || echo status $?", [
    "# ",
    "sleep 1; stty size; exit 7",
  ]);
  expect(shell).toMatch(/50 160\n[^]*status 7/);
});

test("a dump of 100 MB is piped out and back in", async () => {
  const python = (code: string) =>
    `npx croft exec client -- python3 -c 'import hashlib, sqlite3, sys; db = sqlite3.connect(":memory:"); ${code}; ` +
    `print("sum", hashlib.sha256(b"".join(hashlib.sha256(row).digest() for row, in db.execute("select * from t"))).hexdigest(), file=sys.stderr)'`;
  const fill =
    'db.executescript("create table t (b);" + "insert into t values (randomblob(1000000));" * 100)';
  // A login shell that greets must not get into the dump, and a reader that is slow must get all of
  // it.
  await machines.on("nuc", "sed -i '1i echo Welcome' ~me/.bashrc");
  const shown = await user.type(`set -o pipefail
${python(`${fill}; sys.stdout.buffer.write(db.serialize())`)} | { head -c 90000000; sleep 8; cat; } >~/dump
${python("db.deserialize(sys.stdin.buffer.read())")} <~/dump`);
  const [before, after] = shown.match(/sum \w{64}/g)!;
  expect(after).toBe(before);
  expect(statSync(user.path("dump")).size).toBeGreaterThan(100_000_000);
});

test("a preview says what an edit exposes, and where the data of a removed release stay", async () => {
  const file = "datacentre/stacks/home.yaml";
  const inventory = user.read(file);
  onTestFinished(() => user.write(file, inventory));
  const edited = parseDocument(inventory);
  edited.deleteIn(["releases", "git"]);
  edited.setIn(["mesh", "endpoint"], "home.example.org");
  user.write(file, edited.toString());
  const shown = await user.type("npx croft preview", unlock);
  expect(shown).toContain("- release git: uninstall git");
  expect(shown).toContain("in nuc:/srv/croft-local/git/git-var-lib-gitea/data");
  expect(shown).toContain("EXPOSES: open home.example.org:51820/udp to the internet");
  expect(shown).not.toContain("error:");
});

test("plain Pulumi needs only the passphrase, and a preview in a pipe is short", async () => {
  user.environment["PULUMI_CONFIG_PASSPHRASE"] = passphrase;
  await user.type("pulumi preview --expect-no-changes");
  await user.type("pulumi up --yes --skip-preview --expect-no-changes");
  await user.type("npx croft preview >~/preview.txt 2>&1; cat ~/preview.txt; npx croft status");
  expect(user.read("preview.txt")).toMatch(/^No changes. Resources: \d+ unchanged.\n$/);
});

suiteTest("the site fits on the machines that the page names", async () => {
  const script = `cat /proc/[0-9]*/smaps_rollup 2>/dev/null | awk '/^Pss:/ { sum += $2 } END { printf "%d ", sum / 1024 }'
du -smxc / /var 2>/dev/null | tail -n 1 | cut -f 1`;
  const rows: Figure[] = [];
  for (const [host, what, mebibytes] of [
    ["nuc", "control plane and worker, with Gitea", 4096],
    ["nas", "worker, with the backups", 1024],
  ] as const) {
    const [memory, disk] = (await machines.on(host, script)).split(" ").map(Number);
    expect(memory).toBeLessThan(mebibytes);
    expect(disk).toBeLessThan(16_000);
    rows.push([`${what}: memory`, memory!], [`${what}: disk`, disk!]);
  }
  printFigures("A first site, in MiB", rows);
});

suiteTest("the site is rehearsed in the lab", async () => {
  await LabSite.remove(stack);
  // The lab's daemon must not start in the user's mount namespace.
  const { HOME, PATH, CROFT_CACHE } = user.environment;
  const type = (text: string) =>
    inTerminal(`set -e; cd ~/datacentre\n${text}`, { ...process.env, HOME, PATH, CROFT_CACHE }, []);
  onTestFinished(async () => void (await type("npx croft lab down")));
  expect(await type(blocksOf("Rehearse", "sh", "guides/rehearsing").join(""))).toContain(
    "Stack home is up",
  );
});

suiteTest("the package also installs from a Git URL", async () => {
  const other = new NewUser();
  onTestFinished(() => other.remove());
  const install =
    "mkdir datacentre; cd datacentre; npm install --prefix . --allow-git=root git+file://$HOME/croft";
  await other.type(`git clone --quiet ${process.cwd()} croft; ${install}`);
  const shown = await other.type("npx croft init home nuc=192.168.1.11; npx croft check", [
    "[yes or no]",
    "no",
  ]);
  expect(shown).toContain("stacks/home.yaml is valid");
});
