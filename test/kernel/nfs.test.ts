/**
 * Two machines with Debian's own kernel share a folder, by the files and units that Croft writes. The test creates a twin
 * for its network, and removes it. Not proved here: the mesh between them, and that `pulumi up` puts all of it in place.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { planNfs } from "../../components/nfs/plan";
import {
  exportsFile,
  renderAutomount,
  renderExports,
  renderMount,
  renderServerDropIn,
  unitOf,
} from "../../components/nfs/render";
import type { VirtualMachine } from "../../lab/machine/machine";
import { addressIn, inventoryOf } from "../lab/support/own-site";
import { eventually, LabSite } from "../lab/support/site";
import { nodes, smallSite } from "../support/site";
import { startMachine } from "./support/site";

const stack = "nfs";
const mountPoint = "/srv/home";
const [files, user] = [addressIn(stack, 51), addressIn(stack, 52)];
const hosts = nodes("files", "user").map((host, n) => ({
  ...host,
  meshAddress: [files, user][n]!,
}));
const nfs = { host: "files", directory: "/srv/share", mountPoint };
const plan = planNfs(smallSite({ hosts, nfs }))!;

const put = (path: string, text: string) =>
  `mkdir -p '${path.slice(0, path.lastIndexOf("/"))}' && cat >'${path}' <<'END'\n${text}END\n`;
const install = (name: string) =>
  `export DEBIAN_FRONTEND=noninteractive; apt-get -q update && apt-get -qy install ${name}\n`;

let server: VirtualMachine;
let client: VirtualMachine;
beforeAll(async () => {
  LabSite.declare(stack, inventoryOf(stack, { idle: [] }));
  await LabSite.bare(stack);
  // Each is there for the end as soon as it has started, even if the other does not.
  await Promise.all([
    startMachine(stack, { name: "files", number: 51 }).then((machine) => (server = machine)),
    startMachine(stack, { name: "user", number: 52 }).then((machine) => (client = machine)),
  ]);
  await server.sh(
    "set -e\n" +
      put(exportsFile, renderExports(plan)) +
      put("/etc/systemd/system/nfs-server.service.d/10-croft.conf", renderServerDropIn(plan)) +
      install("nfs-kernel-server") +
      "systemctl daemon-reload && systemctl restart nfs-server",
  );
  const automount = unitOf(mountPoint, "automount");
  await client.sh(
    "set -e\n" +
      install("nfs-common") +
      put(`/etc/systemd/system/${unitOf(mountPoint, "mount")}`, renderMount(plan)) +
      put(`/etc/systemd/system/${automount}`, renderAutomount(plan)) +
      `systemctl daemon-reload && systemctl enable --now ${automount}`,
  );
});
afterAll(async () => {
  await client?.remove();
  await server?.remove();
  await LabSite.remove(stack);
});

const lines = async () => Number(await client.sh(`cat ${mountPoint}/ticks 2>/dev/null | wc -l`));

test("what one writes, the other has", async () => {
  await client.sh(`echo hello >${mountPoint}/note`);
  expect(await server.sh("cat /srv/share/note")).toBe("hello");
  expect(await client.sh(`findmnt -nt nfs4 -o SOURCE ${mountPoint}`)).toBe(`${files}:/srv/share`);
});

test("a process that writes continues after a restart of the server", async () => {
  const tick = `while :; do echo tick >>${mountPoint}/ticks; sleep 1; done`;
  await client.sh(`systemd-run --quiet --unit=ticks sh -c '${tick}'`);
  await eventually("a tick", 60, async () => ((await lines()) > 0 ? true : undefined));
  await server.reboot();
  const before = await lines();
  // For 90 seconds after its start, the server only takes back what clients had open.
  await eventually("more ticks", 600, async () => ((await lines()) > before ? true : undefined));
});

// Broken by: a mount that a shutdown waits for, or an automount that times out and leaves an empty directory.
test("without the server, the other machine restarts, and processes wait for it", async () => {
  await server.remove();
  await client.reboot();
  expect(await client.sh(`timeout -s KILL 10 ls ${mountPoint} || echo waited`)).toBe("waited");
});
