/**
 * One machine with Debian's own kernel plays both a NAS and the host that mounts it, by Croft's
 * kinds and units. The test creates a twin for its network, and removes it. Not proved here: a
 * maker's NAS, and the engine's part.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { kind } from "../../components/data/nfs/kinds/nas-export/kind";
import type { NasExportInputs } from "../../components/data/nfs/kinds/nas-export/resource";
import { planNfs } from "../../components/data/nfs/plan";
import { renderAutomount, renderMount, renderRemote } from "../../components/data/nfs/render";
import type { VirtualMachine } from "../../lab/machine/machine";
import { projectRoot, stackPaths } from "../../lab/paths";
import { HostSession } from "../../provider/ssh/host-session";
import { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import { addressIn, inventoryOf } from "../lab/support/own-site";
import { LabSite } from "../lab/support/site";
import { smallSite } from "../support/site";
import { startMachine } from "./support/site";

const stack = "nas";
const address = addressIn(stack, 53);
const [directory, mountPoint] = ["/volume1/home", "/srv/home"];
const plan = planNfs(
  smallSite({
    neighbours: [{ name: "nas", address }],
    nfs: { host: "nas", directory, mountPoint },
  }),
)!;

const paths = stackPaths(projectRoot(), stack);
const pool = new Pool({ CROFT_SSH_KEY: paths.sshKey });
const session = new HostSession(pool, new Probes(pool), {
  waitForHost: true,
  signal: new AbortController().signal,
  progress: () => undefined,
});

let machine: VirtualMachine;
let inputs: NasExportInputs;
const sh = async (text: string) =>
  (await session.run(inputs.access, { text: `set -e\n${text}` })).stdout.trim();

beforeAll(async () => {
  LabSite.declare(stack, inventoryOf(stack, { idle: [] }));
  await LabSite.bare(stack);
  machine = await startMachine(stack, { name: "pi", number: 53 });
  const access = { host: "pi", address, port: 22, user: "root", hostKey: machine.hostKey };
  inputs = { access, nas: "nas", remote: renderRemote(plan), mountPoint };
  await machine.sh(`set -e
    apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy install nfs-kernel-server
    mkdir -p ${directory}
    echo '${renderMount(plan)}' >/etc/systemd/system/srv-home.mount
    echo '${renderAutomount(plan)}' >/etc/systemd/system/srv-home.automount
    systemctl daemon-reload && systemctl start srv-home.automount
    ${speak("-V 3 -V 4")}`);
});
afterAll(async () => {
  await pool.close();
  await machine?.remove();
  await LabSite.remove(stack);
});

/** Restarts the server. By default it would take no new file for 90 seconds. @see rpc.nfsd(8) */
const speak = (versions: string) => `rpc.nfsd 0; rpc.nfsd -G 10 -L 10 ${versions} 4`;
const share = (options: string) =>
  `echo '${directory} ${address}(${options},no_subtree_check)' >/etc/exports; exportfs -r`;
const warnings = async () => (await kind.read(session, inputs))?.warnings;

test("a directory that is not exported is refused", () =>
  expect(kind.create(session, inputs)).rejects.toThrow(
    /^pi cannot mount .*exports nfs.directory/s,
  ));

test.each([
  ["rw,root_squash", "755", /maps root of pi to nobody.*no_root_squash/],
  ["rw,root_squash", "777", /maps root of pi to nobody.*no_root_squash/],
  ["ro,no_root_squash", "755", /Read-only file system.*for reading and writing/],
])(
  "an export with %s and mode %s is refused, and nothing stays",
  async (options, mode, message) => {
    await sh(`chmod ${mode} ${directory}; ${share(options)}`);
    await expect(kind.create(session, inputs)).rejects.toThrow(message);
    expect(
      await sh(`find ${directory} /run -maxdepth 1 -name '.croft.*' -o -name 'croft-nas.*'`),
    ).toBe("");
  },
);

test.each([
  ["4.1", "-N 3 -V 4 -N 4.0 -V 4.1 -N 4.2"],
  ["3", "-V 3 -N 4"],
])("a NAS with NFS %s alone is mounted, locks files, and keeps them", async (version, flags) => {
  await sh(`${speak(flags)}; ${share("rw,no_root_squash")}`);
  await kind.create(session, inputs);
  const file = `${mountPoint}/${version}`;
  const mounts = await sh(
    `echo hello >${file}; flock -w 150 ${file} grep ${mountPoint} /proc/mounts`,
  );
  expect(mounts).toContain(`,vers=${version},`);
  expect(await warnings()).toEqual([]);
  expect(await sh(`systemctl stop srv-home.mount; cat ${directory}/${version}`)).toBe("hello");
});

test("a read warns of a NAS that has come to map root", async () => {
  const own = `${directory}/volumes/wiki/pages`;
  await sh(`mkdir -p ${own}/data; chmod 700 ${own}; ${share("rw,root_squash")}`);
  expect(await warnings()).toEqual([expect.stringContaining("maps root of pi to nobody")]);
});

test("a read warns of a NAS that is off, and does not wait for it", async () => {
  await sh("rpc.nfsd 0");
  expect(await warnings()).toEqual([expect.stringContaining("check that nas is on")]);
});
