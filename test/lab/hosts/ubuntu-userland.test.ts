/**
 * One node of Debian 13 with the sudo-rs and uutils of Debian testing in place of sudo and GNU's
 * coreutils, as on Ubuntu 26.04, from `init` to a restore. Not proved here: Ubuntu's own builds of
 * them, its kernel, and its AppArmor profiles.
 */
import { appendFileSync, cpSync, mkdirSync } from "node:fs";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { stringify } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { debianSources, expirySetting } from "#lab/twin/debian-sources";
import { TESTING } from "#lab/twin/recipe";
import { asInstalled, NewUser, password } from "../support/new-user";
import { addressIn, inventoryOf, kubernetes as kubernetes } from "../support/own-site";
import { installPackage } from "../support/package";
import { LabSite } from "../support/site";

const stack = "userland";
const { image } = applicationRecipes.busybox;
const command = ["sh", "-c", "trap exit TERM; sleep 365d & wait"];
const releases = {
  files: { image, command, trustSiteCa: true, volumes: { "/data": "1Gi" } },
  stateful: { chart: "keeper", values: { image, command, claim: true } },
  stateless: { chart: "keeper", values: { image, command } },
};
const folders = {
  files: "/srv/croft-local/files/files-data/data",
  stateful: "/srv/croft-local/stateful/stateful/data",
};

const sources = debianSources(TESTING);
const REPLACE_USERLAND = `set -e; export DEBIAN_FRONTEND=noninteractive
list=/etc/apt/sources.list.d/testing.${sources.includes("Suites:") ? "sources" : "list"}
echo '${sources}' >$list
apt-mark hold systemd; apt-get -qq update; apt-get -qq install sudo-rs rust-coreutils
rm $list; apt-get -qq update
cp /usr/bin/ln /usr/local/lib/ln
for new in /usr/lib/cargo/bin/coreutils/* /usr/lib/cargo/bin/*sudo; do
  for old in /usr/bin/\${new##*/} /usr/sbin/\${new##*/}; do
    if dpkg -S "$old" 2>/dev/null | grep -qE '^(coreutils|sudo):'; then /usr/local/lib/ln -sf "$new" "$old"; fi
  done
done`;

let user: NewUser;
let machines: LabSite;
const onHost = (text: string) => machines.on("one", text);
const userland = () =>
  onHost("sudo --version; for tool in cp stat tail timeout; do $tool --version; done");
const replaced = /^sudo-rs .*\n(\w+ \(uutils coreutils\).*\n){4}$/;

beforeAll(async () => {
  vi.stubEnv("CROFT_LAB_DEBIAN", "trixie");
  user = new NewUser();
  mkdirSync(user.path("datacentre"));
  installPackage(user.path("datacentre"));
  cpSync("test/lab/support/keeper", user.path("datacentre/keeper"), { recursive: true });
  LabSite.declare(
    stack,
    inventoryOf(
      stack,
      { one: ["control-plane", "worker"] },
      { kubernetes, releases: { files: { image } } },
    ),
  );
  machines = await LabSite.bare(stack);
  await onHost(`echo '${await expirySetting()}' >/etc/apt/apt.conf.d/99workstation`);
  await onHost(REPLACE_USERLAND);
  await asInstalled(machines, "one");
  user.useMirrorOf(stack);
  user.environment["PULUMI_CONFIG_PASSPHRASE"] = "a passphrase of the test";
});
afterAll(async () => {
  await LabSite.remove(stack);
  user.remove();
});

test("init prepares it with the user's own key", async () => {
  expect(await userland()).toMatch(replaced);
  const shown = await user.type(
    `ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; npx croft init home me@${addressIn(stack, 11)} --yes`,
    ["Is it the same?", "y"],
    ["'s password:", password],
    ["Password:", password],
  );
  expect(shown).toContain("/.ssh/id_ed25519 log in as me");
  expect(shown).toContain("one:/srv/backups is on the same disk");
});

test("it comes up in a script, which logs no secret, and a second preview is empty", async () => {
  appendFileSync(user.path("datacentre/stacks/home.yaml"), stringify({ releases }));
  const log = await user.type("set -o pipefail; npx croft up --yes </dev/null 2>&1 | cat");
  expect(log).toContain("https://home.internal is ready.");
  expect(log).not.toContain((await onHost("cat /etc/borgmatic/croft/passphrase")).trim());
  await user.type("npx croft preview -- --expect-no-changes");
  expect(await userland()).toMatch(replaced);
});

// The C library that uutils needs has left a restart pending.
test("it reboots, and the pod that trusts the site's CA starts again", async () => {
  await onHost("touch /run/not-rebooted");
  await user.type("npx croft patch --yes");
  await onHost("test ! -e /run/not-rebooted");
  const bundle = () =>
    onHost(
      "kubectl --kubeconfig /etc/kubernetes/admin.conf -n files exec deployment/files -- cat /etc/croft/ca-bundle.crt",
    );
  await expect
    .poll(bundle, { timeout: 120_000, interval: 3000 })
    .toContain(user.read("datacentre/home-ca.crt"));
});

test("the nightly backup has every release with a volume, and each is restored", async () => {
  for (const folder of [...Object.values(folders), "/home/me"])
    await onHost(`echo kept >${folder}/note`);
  await onHost("systemctl start croft-backup || { journalctl -u croft-backup -n 30; false; }");
  await user.type("npx croft status");
  for (const [release, folder] of Object.entries(folders)) {
    await onHost(`echo lost >${folder}/note`);
    await user.type(`npx croft restore --release ${release} --yes`);
    expect(await onHost(`cat ${folder}/note`)).toBe("kept\n");
  }
  await onHost("rm /home/me/note");
  await user.type("npx croft restore one /home/me/note --yes");
  expect(await onHost("cat /home/me/note")).toBe("kept\n");
});

// Broken by: creating a stack whenever the backend has none.
test("a clone of the project is refused until it has the state from the backups", async () => {
  await user.type(
    "git init -q; git add .; git commit -qm home; git clone -q . ~/clone; mv node_modules ~/clone",
  );
  expect(await user.type("cd ~/clone; ! npx croft up --yes")).toContain("npx croft restore state");
  const advice = await user.type("cd ~/clone; npx croft restore state");
  await user.type(
    `cd ~/clone\n${advice.match(/^ {2}(pulumi|npx) .*/gm)!.join("\n")} -- --expect-no-changes`,
  );
});
