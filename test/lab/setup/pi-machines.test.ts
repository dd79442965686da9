/**
 * The header of stacks/pi.yaml, followed by a new user whose machines have password logins. Only
 * the file's addresses are edited. An overlay supplies what containers lack: their architecture,
 * the lab's mirror and lock file, and the twin's substitutes for NFS, Drupal and Grafana.
 * Simulated: rpi-swap, by a generator of the same timer. Not proved here: arm64, and Raspberry Pi
 * OS itself.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { asInstalled, NewUser } from "../support/new-user";
import { installPackage } from "../support/package";
import { changes, login, passphrase, sudo } from "../support/recovery";
import { LabSite } from "../support/site";

const stack = "pi";
const boards = ["pi1", "pi2", "pi3", "pi4"];
const file = "datacentre/stacks/pi.yaml";
const timer = "rpi-zram-writeback.timer";
const [init, up] = readFileSync("stacks/pi.yaml", "utf8").match(/(?<=^# {3})[^#\n]+/gm)!;

const likeRaspberryPiOs = `set -e
mkdir -p /etc/systemd/system-generators
cat >/etc/systemd/system-generators/swap <<'END'
#!/bin/sh
printf '[Timer]\\nOnActiveSec=180min\\n' >"$1/${timer}"
mkdir -p "$1/timers.target.wants"
ln -s ../${timer} "$1/timers.target.wants/"
END
chmod +x /etc/systemd/system-generators/swap
printf '[Service]\\nExecStart=true\\n' >/etc/systemd/system/rpi-zram-writeback.service
systemctl daemon-reload
systemctl start ${timer}
mkdir -p /etc/NetworkManager/conf.d
printf '[main]\\nno-auto-default=*\\ndns=none\\n[keyfile]\\nunmanaged-devices=interface-name:eth*\\n[device-all]\\nmatch-device=*\\nmanaged=1\\n' >/etc/NetworkManager/conf.d/test.conf
apt-get -q update
DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends network-manager
systemctl start NetworkManager`;

interface Overlay {
  readonly hosts: Record<string, { readonly address: string; readonly architecture: string }>;
  readonly kubernetes: { readonly serviceAddresses: readonly string[] };
}

let user: NewUser;
let machines: LabSite;
let edited: string;
const type: NewUser["type"] = (line, ...answers) =>
  user.type(`export PULUMI_CONFIG_PASSPHRASE='${passphrase}'; ${line}`, ...answers);
const timerState = () =>
  machines.on(
    "pi3",
    `systemctl daemon-reload; systemctl is-enabled ${timer}; systemctl is-active ${timer}; true`,
  );

beforeAll(async () => {
  machines = await LabSite.bare(stack);
  for (const board of boards) await asInstalled(machines, board);
  await machines.on("pi3", likeRaspberryPiOs);
  user = new NewUser();
  mkdirSync(user.path("datacentre"));
  installPackage(user.path("datacentre"));
  user.useMirrorOf(stack);

  const { hosts, kubernetes, ...twin } = parse(
    readFileSync(machines.environment["CROFT_OVERLAY"]!, "utf8"),
  ) as Overlay;
  const processors = boards.map((board) => [board, { architecture: hosts[board]!.architecture }]);
  user.write(
    "mirror.yaml",
    stringify({ ...twin, hosts: Object.fromEntries(processors) as object }),
  );
  edited = user
    .read("datacentre/node_modules/croft/stacks/pi.yaml")
    .replace(/192\.168\.1\.240-[\d.]+/, kubernetes.serviceAddresses.join(", "))
    .replace(/192\.168\.1\.2(\d)\b/g, (_, number: string) => hosts[`pi${number}`]!.address);
  user.write(file, edited);
});
afterAll(async () => {
  await LabSite.unopened(stack).lab("down");
  user.remove();
});

test("a login as root fails with the advice to write `user`", async () => {
  user.write(file, edited.replaceAll("    user: me\n", ""));
  const refused = ["'s password:", "there is none"] as const;
  const shown = await type(`! ${init}`, login[0]!, refused, refused, refused);
  expect(shown).toContain("write your own account as hosts.pi1.user, and run `npx croft init pi`");
  user.write(file, edited);
});

test("init prepares the boards, and adds nothing but their keys to the inventory", async () => {
  const answers = [...boards.flatMap(() => login), changes, ...boards.map(() => sudo)];
  expect(await type(init!, ...answers)).toContain(up);
  const keyLines = /^ {4}hostKey: ssh-ed25519 \S+\n/gm;
  expect(user.read(file).match(keyLines)).toHaveLength(boards.length);
  expect(user.read(file).replace(keyLines, "")).toBe(edited);
});

test("a second init asks nothing, and changes nothing", async () => {
  const files = () => [file, "datacentre/Pulumi.pi.yaml"].map((name) => user.read(name));
  const before = files();
  await type(`${init} </dev/null`);
  expect(files()).toEqual(before);
});

test("plain Pulumi brings the site up", { timeout: 3_600_000 }, async () => {
  expect(await timerState()).toBe("generated\nactive\n");
  await type(`${up} --yes --diff`);
  const nodes = await machines.on(
    "pi1",
    "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes",
  );
  expect(nodes.match(/^\S+(?= +Ready )/gm)).toEqual(boards);
});

test("rpi-swap's timer is off for good", async () => {
  expect(await timerState()).toBe("masked\ninactive\n");
});

test("NetworkManager leaves alone the pods' interfaces, and those that its owner has excluded", async () => {
  const devices = await machines.on(
    "pi3",
    "ip link add spare type bridge; sleep 3; nmcli -t -f DEVICE,STATE device; ip link del spare",
  );
  const statesOf = (prefix: string) => [
    ...new Set(devices.match(new RegExp(`(?<=^${prefix}[^:]*:).*`, "gm"))),
  ];
  for (const prefix of ["veth", "cni0", "flannel", "eth"])
    expect(statesOf(prefix), devices).toEqual(["unmanaged"]);
  expect(statesOf("spare"), devices).not.toEqual(["unmanaged"]);
});

test("the plain preview is empty", async () => {
  await type("pulumi preview --stack pi --diff --expect-no-changes");
});
