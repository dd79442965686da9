/**
 * A new user's site on one virtual machine with Debian 13, and so a control plane on Debian's own
 * kernel, with cgroup v2 and AppArmor. Each test continues where the one before has ended. Not
 * proved here: upstream's binaries, firmware and a boot loader.
 */
import { appendFileSync, mkdirSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import type { VirtualMachine } from "../../lab/machine/machine";
import { guestbook } from "../lab/support/applications";
import { declareInitSite } from "../lab/support/init-site";
import { addUser, NewUser, password } from "../lab/support/new-user";
import { addressIn } from "../lab/support/own-site";
import { installPackage } from "../lab/support/package";
import { LabSite } from "../lab/support/site";
import { slowClockOf, slowdown, startStandardDebian } from "./support/standard-debian";

/** Its lab provides only the network and the mirror. */
const stack = "only";
const address = addressIn(stack, 50);
const book = {
  ...guestbook,
  page: { name: "book", service: "guestbook", port: 8080 },
  // Helm runs on the workstation, by the real clock.
  timeout: `${5 * slowdown}m`,
};

let user: NewUser;
let machine: VirtualMachine;
beforeAll(async () => {
  user = new NewUser();
  mkdirSync(user.path("datacentre"));
  installPackage(user.path("datacentre"));
  declareInitSite(stack, { machines: ["one"], edits: { "releases.book": book } });
  await LabSite.bare(stack);
  machine = await startStandardDebian(stack, { name: "nuc", number: 50, memoryMiB: 4096 });
  await machine.sh(addUser);
  user.useMirrorOf(stack);
  Object.assign(user.environment, slowClockOf(machine, user.environment));
  user.environment["PULUMI_CONFIG_PASSPHRASE"] = "a passphrase of the test";
});
afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
  user.remove();
});

const curl = (args: string) =>
  user.type(`curl -fs --noproxy '*' --cacert home-ca.crt --max-time 120 ${args}`);
const read = (url: string) => curl(`--retry 240 --retry-delay 10 --retry-all-errors ${url}`);
const bookUrl = "https://book.home.internal/";
const rows = async () => (await read(bookUrl)).split("\n").slice(1, -1);
const addRow = (text: string) => curl(`--data-binary ${text} ${bookUrl}`);

test("init prepares the machine", async () => {
  await user.type(
    `npx croft init home me@${address} --yes`,
    ["Is it the same?", "y"],
    ["'s password:", password],
    ["[sudo] password for me:", password],
  );
  expect(await user.type("npx croft check")).toContain("stacks/home.yaml is valid");
});

test("up turns the swap off, and the start page opens through the site's DNS", async () => {
  appendFileSync(user.path("datacentre/stacks/home.yaml"), stringify({ releases: { book } }));
  expect(await user.type("npx croft up --yes </dev/null")).toContain(
    "https://home.internal is ready.",
  );
  expect(await machine.sh("swapon --show")).toBe("");
  user.write(".system/etc/resolv.conf", `nameserver ${address}\n`);
  expect(await read("https://home.internal/ca.crt")).toBe(user.read("datacentre/home-ca.crt"));
});

test("a web app with MariaDB runs under AppArmor, and within its memory limit", async () => {
  expect(await rows()).toEqual([]);
  await addRow("saved");
  const confinement = await machine.sh(
    "cd /proc/$(pgrep -xo mariadbd); cat attr/apparmor/current /sys/fs/cgroup$(cut -d: -f3 cgroup)/memory.max",
  );
  expect(confinement).toBe(`cri-containerd.apparmor.d (enforce)\n${512 * 2 ** 20}`);
});

test("the nightly backup has the host and the release", async () => {
  await machine.sh("systemctl start croft-backup || { journalctl -u croft-backup -n 30; false; }");
  // Through the freezer of cgroup v2.
  expect(await machine.sh("journalctl -u croft-backup -o cat")).toContain(
    "book is backed up, without a stop; it was paused for",
  );
  expect(await user.type("npx croft restore")).toMatch(
    /nuc: 1 backup, .*\nrelease book: 1 backup, /,
  );
  expect(await rows()).toEqual(["saved"]);
  await addRow("later");
});

test("after a reboot, the web app returns by itself, and the swap stays off", async () => {
  await machine.reboot();
  expect(await rows()).toEqual(["saved", "later"]);
  expect(await machine.sh("swapon --show; systemctl --failed --no-legend")).toBe("");
});

test("the backup is restored", async () => {
  await user.type("npx croft restore --release book --yes");
  expect(await rows()).toEqual(["saved"]);
});

test("the preview is empty", async () => {
  expect(await user.type("npx croft preview -- --expect-no-changes </dev/null")).toContain(
    "unchanged",
  );
});
