/** Files of WireGuard peers that somebody has edited, on a folder in place of a machine. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { kind } from "#components/mesh/kinds/mesh-peer/kind";
import type { HostAccess } from "#provider/access";
import type { RunOptions, Script } from "#provider/kind";
import { access } from "../../provider/support/world";
import { scriptFrom } from "../../support/scripts";
import { StandInHost } from "../kubernetes/stand-in-host";

let folder = "";
const host = () =>
  new (class extends StandInHost {
    override run(of: HostAccess, { text, ...rest }: Script, options?: RunOptions) {
      const here = text.replaceAll("/etc/wireguard", folder).replaceAll("/run/lock", folder);
      return super.run(of, { text: here, ...rest }, options);
    }
  })({ ip: "", wg: `echo "$*" >>${folder}/asked` });

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "croft-peers-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, "wg7.d"));
});

// Broken by: reading less than wg does. A peer that it accepts unseen comes back with every boot.
test.each([
  ["PublicKey = KEY=", "KEY="],
  ["publickey=KEY=", "KEY="],
  ["\tPUBLICKEY\t=\tKEY= # nobody's", "KEY="],
  ["# PublicKey = KEY=", ""],
  ["PresharedKey = KEY=", ""],
])("the key in a peer's file: %j", async (line, key) => {
  const path = join(folder, "wg7.d/x y.conf");
  writeFileSync(path, `[Peer]\n${line}\n`);
  const { stdout } = await host().run(access, {
    text: scriptFrom("components/mesh/live/wireguard.sh", `peer_keys '${path}'`),
  });
  expect(stdout).toBe(key === "" ? "" : `${key} ${path}\n`);
});

test("a copy of a peer's file does not stay", async () => {
  const others = { "zz.conf": "publickey=NEW=\n", "pc.conf": "PublicKey = PC=\n" };
  for (const [name, text] of Object.entries(others))
    writeFileSync(join(folder, "wg7.d", name), text);
  await kind.create(host(), nas);
  expect(readdirSync(join(folder, "wg7.d"))).toEqual(["nas.conf", "pc.conf"]);
});

const part = { access, publicKey: "NEW=", endpoint: "", allowedIps: [], keepaliveSeconds: 0 };
const nas = { interface: "wg7", peer: "nas", hosts: { gw: part } };

// Broken by: removing the peers of a file with several, which wg refuses as one key, and of which
// some may be declared.
test.each([
  ["its former key", "PublicKey = OLD=\n", ["set wg7 peer OLD= remove"]],
  ["nobody", "PublicKey = PC=\n[Peer]\nPublicKey = OLD=\n", []],
])("a peer that is written again takes the place of %s", async (_title, text, removed) => {
  writeFileSync(join(folder, "wg7.d/nas.conf"), `[Peer]\n${text}`);
  await kind.create(host(), nas);
  const asked = readFileSync(join(folder, "asked"), "utf8").split("\n");
  expect(asked.filter((line) => line.endsWith("remove"))).toEqual(removed);
  expect(readFileSync(join(folder, "wg7.d/nas.conf"), "utf8")).toBe("[Peer]\nPublicKey = NEW=\n");
});
