/**
 * `croft init` on machines as different installers leave them. Simulated: a lid is a line in
 * /proc/bus/input/devices, and a Pi has a cmdline.txt and hides its cgroups from sshd until it
 * reboots. Not proved here: that logind and a Pi's firmware obey these files.
 */
import { existsSync, mkdirSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { type Answer, asInstalled, NewUser, password } from "../support/new-user";
import { addressIn, inventoryOf } from "../support/own-site";
import { installPackage } from "../support/package";
import { LabSite } from "../support/site";

const stack = "fresh";
const [laptop, pi] = [addressIn(stack, 11), addressIn(stack, 12)];
const rootPassword = "nine quiet oars";
const same: Answer = ["Is it the same?", "y"];
const login: Answer = ["'s password:", password];
const agree: Answer = ["Make these changes?", "y"];

let user: NewUser;
let machines: LabSite;
const written = (site: string) =>
  parse(user.read(`datacentre/stacks/${site}.yaml`)) as Record<string, unknown>;
const failing = (line: string, ...answers: Answer[]) =>
  user.type(`! npx croft init ${line}`, ...answers);
const sshdSees = (setting: string) => `mkdir -p /run/systemd/system/ssh.service.d
printf '[Service]\\n${setting}\\n' >/run/systemd/system/ssh.service.d/test.conf; systemctl daemon-reload; systemctl restart ssh`;

beforeAll(async () => {
  user = new NewUser();
  mkdirSync(user.path("datacentre"));
  installPackage(user.path("datacentre"));
  LabSite.declare(stack, inventoryOf(stack, { debian: [], raspberrypi: [] }));
  machines = await LabSite.bare(stack);
  for (const host of ["debian", "raspberrypi"]) await asInstalled(machines, host);
  await machines.on(
    "debian",
    `set -e; echo 'root:${rootPassword}' | chpasswd; gpasswd -d me sudo; dpkg --purge sudo
    printf 'Port 22\\nPort 2222\\n' >/etc/ssh/sshd_config.d/ports.conf
    mkdir -p /srv/bus/input; echo 'N: Name="Lid Switch"' >/srv/bus/input/devices; mount --bind /srv/bus /proc/bus
    mount -t tmpfs -o size=1g usb /mnt; systemctl restart ssh`,
  );
  await machines.on(
    "raspberrypi",
    `set -e; mkdir -p /boot/firmware; printf 'console=tty1 rootwait' >/boot/firmware/cmdline.txt
    ${sshdSees("TemporaryFileSystem=/sys/fs/cgroup")}`,
  );
  user.write(
    ".ssh/config",
    `Host laptop\n  HostName ${laptop}\n  Port 2222\n  User me\nHost shed\n  HostName ${pi}\n  User me\n  ProxyJump laptop\n`,
  );
});
afterAll(async () => {
  await LabSite.remove(stack);
  user.remove();
});

test("without an inspection or consent, nothing is changed or written", async () => {
  expect(await failing("home laptop --yes </dev/null")).toContain("known_hosts does not have");
  expect(await failing("home laptop", ["Is it the same?", "n"])).not.toContain("password");
  const wrong: Answer = ["'s password:", "wrong"];
  expect(await failing("home laptop", same, wrong, wrong, wrong)).toContain(
    "No inventory was written",
  );
  expect(await failing("home laptop", same, login, ["Make these changes?", "no"])).toContain(
    "Nothing was changed",
  );
  expect(
    ["datacentre/stacks", ".ssh/croft_ed25519"].filter((name) => existsSync(user.path(name))),
  ).toEqual([]);
  await machines.on("debian", "test ! -e /home/me/.ssh -a ! -e /usr/bin/sudo");
});

test("after a wrong password for su, the same command continues", async () => {
  expect(await failing("home laptop", same, login, agree, ["Password:", "wrong"])).toContain(
    "No inventory was written",
  );
  const answers: Answer[] = [
    same,
    same,
    login,
    agree,
    ["Password:", rootPassword],
    ["[sudo] password", password],
  ];
  const shown = await user.type(
    `npx croft init home laptop me@${pi}`,
    ...answers,
    ["[raspberrypi:/srv/backups]", "lapto:/srv/backups"],
    ["[raspberrypi:/srv/backups]", "laptop:/srv/backups"],
    ["Use it anyway?", "n"],
    ["[raspberrypi:/srv/backups]", "laptop:/mnt/backups"],
    ["Use it anyway?", "y"],
    ["[none]", ""],
    ["Your domain [none]", ""],
  );
  expect(shown).toContain("did you mean laptop:/srv/backups?");
  expect(shown).toContain("laptop:/srv/backups is on the same disk");
  expect(shown).toContain("laptop:/mnt/backups has ");
  expect(shown).not.toContain(rootPassword);
  expect(written("home")).toMatchObject({
    hosts: {
      laptop: { address: laptop, port: 2222, user: "me" },
      raspberrypi: { address: pi, user: "me" },
    },
    volumes: { defaultHost: "laptop" },
    defaults: 2027,
    backups: { to: "laptop:/mnt/backups" },
  });
  expect(
    await machines.on(
      "debian",
      "systemd-analyze cat-config systemd/logind.conf systemd/sleep.conf",
    ),
  ).toMatch(/^HandleLidSwitch=ignore$[^]*^AllowSuspend=no$/m);
  expect(await machines.on("debian", "wc -l </home/me/.ssh/authorized_keys")).toBe("1\n");
  expect(await machines.on("raspberrypi", "cat /boot/firmware/cmdline.txt")).toBe(
    "console=tty1 rootwait cgroup_enable=memory",
  );
});

test("known machines that are prepared need no terminal, also behind a jump host", async () => {
  user.write(
    ".ssh/config",
    `${user.read(".ssh/config")}Host *\n  IdentityFile ~/.ssh/croft_ed25519\n`,
  );
  await user.type(
    `ssh-keyscan -H -p 2222 ${laptop} >~/.ssh/known_hosts; ssh-keyscan ${pi} >>~/.ssh/known_hosts`,
  );
  expect(await user.type("npx croft init cabin laptop shed </dev/null")).toContain(
    "npx croft up --stack cabin",
  );
  expect(written("cabin")).toMatchObject({
    hosts: { shed: { jump: "laptop" } },
    backups: { to: "shed:/srv/backups" },
  });
});

// Broken by: contacting the machines, or by adding sections, for a command line that scripts
// already use.
test("a script that names its hosts gets the minimal inventory", async () => {
  await user.type(`npx croft init plain a=${laptop} </dev/null`);
  expect(Object.keys(written("plain"))).toEqual([
    "site",
    "defaults",
    "classes",
    "hosts",
    "mesh",
    "kubernetes",
    "web",
  ]);
  expect(user.read("datacentre/stacks/plain.yaml")).not.toMatch(/hostKey/);
});
