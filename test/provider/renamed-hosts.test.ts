import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { AddressBook } from "../../provider/address-book";
import type { ProviderHandlers } from "../../provider/grpc/handlers";
import { croftHandlers } from "../../provider/server";
import { access, inputs, World } from "./support/world";

const folder = mkdtempSync(join(tmpdir(), "croft-renamed-"));
afterAll(() => rmSync(folder, { recursive: true }));

/**
 * Reads a resource of host `a` in the state, then creates one of host `b`, with these hosts in the
 * inventory.
 */
async function renaming(hosts: readonly string[], port = access.port): Promise<unknown> {
  const lines = hosts.map(
    (name, n) =>
      `  ${name}: { class: box, address: 192.0.2.1, port: ${access.port + n}, mesh: 10.66.0.${n + 1}, hostKey: ${access.hostKey}, behind: r${n} }\n`,
  );
  mkdirSync(join(folder, "stacks"), { recursive: true });
  writeFileSync(
    join(folder, "stacks/none.yaml"),
    `site: t\ndefaults: 2027\nclasses: { box: { architecture: amd64 } }\nhosts:\n${lines.join("")}  relay: { class: box, address: 192.0.2.9, mesh: 10.66.0.9, hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBL1RLuS+NYcppNI5emalJRhRG8dVsOMTasGvwH8DjIX }\nmesh: { kind: tinc, network: 10.66.0.0/24 }\n`,
  );
  const world = new World();
  world.live = {};
  const provider = croftHandlers(
    new Map([[world.kind.type, world.kind]]),
    undefined,
    new AddressBook(folder, undefined),
  ) as Required<ProviderHandlers>;
  await provider.read({ ...world.call(), inputs, outputs: {} });
  const moved = { ...inputs, access: { ...access, host: "b", port } };
  return provider.create({ ...world.call(), inputs: moved, preview: true });
}

// Broken by: leaving the old name's resources to the engine, which deletes them last, from the
// machine that has just got the same ones under its new name.
test("a machine whose old name has left the inventory gets no other in the same run", async () => {
  await expect(renaming(["b"])).rejects.toThrow(
    "a cannot be renamed to b in one step: call it a again, or remove it from the inventory and run " +
      '"npx croft up", so that it leaves; then add it as b',
  );
});

test("two hosts on one machine are no renaming", async () => {
  await expect(renaming(["a", "b"], 23)).resolves.toBeDefined();
});
