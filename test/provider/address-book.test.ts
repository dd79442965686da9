import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeEach, expect, test, vi } from "vitest";
import { accessesIn, AddressBook } from "../../provider/address-book";
import { Sshd } from "./support/sshd";
import { needs } from "../support/prerequisites";

needs("ssh");

const KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMW+HOcFruZGPnp6EXsgzmIdUYuJGKP+wuxX2z4KGtHH";
const KEY_TWO = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBL1RLuS+NYcppNI5emalJRhRG8dVsOMTasGvwH8DjIX";
const URN = "urn:pulumi:den::croft::croft:host:File::x";
const folder = mkdtempSync(join(tmpdir(), "croft-book-"));
const old = (host: string) => ({
  host,
  address: "192.0.2.9",
  port: 9,
  user: "old",
  hostKey: "old",
});

afterAll(() => rmSync(folder, { recursive: true }));
beforeEach(() => {
  mkdirSync(join(folder, "sites"), { recursive: true });
  writeFileSync(join(folder, "Pulumi.yaml"), "name: croft\n");
  writeFileSync(join(folder, "Pulumi.den.yaml"), "config:\n  croft:inventory: sites/den.yaml\n");
  writeFileSync(
    join(folder, "sites/den.yaml"),
    `site: den
defaults: 2027
classes: { box: { architecture: amd64, roles: [load-balancer] } }
hosts:
  one: { class: box, address: 192.0.2.1, port: 2222, mesh: 10.66.0.1, hostKey: ${KEY} }
  two: { class: box, address: 192.0.2.2, mesh: 10.66.0.2, hostKey: ${KEY_TWO}, state: offline }
mesh: { kind: wireguard, network: 10.66.0.0/24 }
`,
  );
});

test("the inventory's access replaces the state's, anywhere in the inputs", async () => {
  const book = new AddressBook(folder, undefined);
  const state = { access: old("one"), members: [old("two"), old("gone")], path: "/etc/x", n: null };
  expect(await book.current(URN, state)).toEqual({
    access: { host: "one", address: "192.0.2.1", port: 2222, user: "root", hostKey: KEY },
    members: [
      {
        host: "two",
        address: "192.0.2.2",
        port: 22,
        user: "root",
        hostKey: KEY_TWO,
        offline: true,
      },
      old("gone"),
    ],
    path: "/etc/x",
    n: null,
  });
});

// Broken by: stopping the run that is to switch it on, since it does not answer.
test("a host that was stopped and is to be on counts as stopped while it is silent", async () => {
  const mute = createServer(() => undefined);
  await new Promise<void>((resolve) => mute.listen(0, "127.0.0.1", resolve));
  const { port } = mute.address() as { port: number };
  vi.stubEnv("CROFT_SSH_KEY", (await Sshd.make()).environment["CROFT_SSH_KEY"]);
  writeFileSync(
    join(folder, "here.yaml"),
    `hosts: { one: { address: 127.0.0.1, behind: x, port: ${port} } }\n`,
  );
  const book = new AddressBook(folder, join(folder, "here.yaml"));
  expect(await book.beforehand(URN, old("one"))).not.toHaveProperty("offline");
  const stopped = { ...old("one"), offline: true, stopped: true };
  expect(await book.beforehand(URN, stopped)).toMatchObject({ port, offline: true, stopped: true });
  // From now on for all its resources, but not for what the run does after it has started.
  expect(await book.beforehand(URN, old("one"))).toMatchObject({ offline: true, stopped: true });
  expect(await book.current(URN, stopped)).not.toHaveProperty("offline");
  mute.close();
  vi.unstubAllEnvs();
});

test("the overlay is applied too", async () => {
  writeFileSync(join(folder, "overlay.yaml"), "hosts: { one: { address: 192.0.2.77 } }\n");
  const book = new AddressBook(folder, join(folder, "overlay.yaml"));
  expect(await book.current(URN, old("one"))).toMatchObject({ address: "192.0.2.77", port: 2222 });
});

test.each([
  ["faulty", () => writeFileSync(join(folder, "sites/den.yaml"), "hosts: [")],
  ["absent", () => rmSync(join(folder, "sites"), { recursive: true })],
])("with an inventory that is %s, the state's access is kept", async (_, spoil) => {
  spoil();
  expect(await new AddressBook(folder, undefined).current(URN, old("one"))).toEqual(old("one"));
});

// Broken by: a stricter reading of the stack's settings than the engine's. Host keys would go into
// another inventory.
test("the path may be configured without the project's name", async () => {
  writeFileSync(join(folder, "Pulumi.den.yaml"), "config:\n  inventory: sites/den.yaml\n");
  const found = await new AddressBook(folder, undefined).current(URN, old("one"));
  expect(found.address).toBe("192.0.2.1");
});

test("without a configured path, a stack's inventory is stacks/<stack>.yaml", async () => {
  rmSync(join(folder, "Pulumi.den.yaml"));
  mkdirSync(join(folder, "stacks"), { recursive: true });
  const text = readFileSync(join(folder, "sites/den.yaml"));
  writeFileSync(join(folder, "stacks/den.yaml"), text);
  const found = await new AddressBook(folder, undefined).current(URN, old("one"));
  expect(found.address).toBe("192.0.2.1");
});

test("all hosts of a resource are listed once", () => {
  const inputs = { access: old("a"), members: [old("a"), old("b")], text: "c" };
  expect(accessesIn(inputs).map(({ host }) => host)).toEqual(["a", "b"]);
});
