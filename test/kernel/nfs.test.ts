/**
 * `pulumi up` shares a folder over the mesh between two machines with Debian's own kernel. The test
 * creates a twin for its network, and removes it. kernel/nfs-volumes has a cluster with its volumes
 * on NFS.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { VirtualMachine } from "../../lab/machine/machine";
import { addressesIn, inventoryOf } from "../lab/support/own-site";
import { eventually, LabSite } from "../lab/support/site";
import { startMachine } from "./support/site";

const stack = "nfs";
const mountPoint = "/srv/home";
const files = addressesIn(stack, 51).mesh;

let site: LabSite;
let server: VirtualMachine;
let client: VirtualMachine;

function declare(nfs: object | undefined): void {
  const hostOf = ({ hostKey }: VirtualMachine, number: number) => ({
    class: "box",
    hostKey,
    ...addressesIn(stack, number),
  });
  const hosts = { files: hostOf(server, 51), user: hostOf(client, 52) };
  LabSite.declare(stack, inventoryOf(stack, {}, { hosts, nfs }));
}

beforeAll(async () => {
  LabSite.declare(stack, inventoryOf(stack, { idle: [] }));
  site = await LabSite.bare(stack);
  // One after another, since the first one installs QEMU and builds the image.
  server = await startMachine(stack, { name: "files", number: 51 });
  client = await startMachine(stack, { name: "user", number: 52 });
  declare({ host: "files", directory: "/srv/share", mountPoint });
  await site.up();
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
  expect(await server.sh(`cat ${mountPoint}/note`)).toBe("hello");
  expect(await site.preview()).toEqual([]);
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

// Broken by: a mount that a shutdown waits for, or an automount that times out and leaves an empty
// directory.
test("without the server, the other machine restarts, and processes wait for it", async () => {
  await server.remove();
  await client.reboot();
  expect(await client.sh(`timeout -s KILL 10 ls ${mountPoint} || echo waited`)).toBe("waited");
});
