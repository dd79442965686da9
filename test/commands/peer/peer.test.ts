/**
 * test/lab/web/access.test.ts runs the command on a real stack, and uses its WireGuard
 * configuration.
 */
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parsePeer, writeFiles } from "#commands/peer/command";
import { type Outputs, planPeer } from "#commands/peer/plan";
import { planPeerDns } from "#components/addons/dns/plan";
import { siteOf, stackDocument } from "../../support/stacks";

const text = "[Interface]\nAddress = 10.66.0.100/24\nMTU = 1420\n";
const outputs: Outputs = {
  roaming: { phone: text, desk: text },
  roamingDns: { phone: ["10.66.0.1", "10.66.0.2", "home.internal"] },
  roamingTinc: { phone: { "tinc.conf": "tinc" } },
  roamingCeph: { phone: { "ceph.conf": "ceph" } },
};
const plan = (line: string, given = outputs) =>
  planPeer(parsePeer([...line.split(" ").filter(Boolean), "--stack", "home"]), given);

test("the configuration names the site's DNS servers, unless it is told not to", () => {
  expect(plan("phone").configuration).toBe(
    "[Interface]\nAddress = 10.66.0.100/24\nDNS = 10.66.0.1, 10.66.0.2, home.internal\nMTU = 1420\n",
  );
  expect(plan("phone --no-dns")).toEqual({ configuration: text, folders: [], notes: [] });
  expect(plan("desk").notes).toEqual([expect.stringContaining("gets no DNS server")]);
});

test("peers get mesh addresses, which no foreign network hides", () =>
  expect(planPeerDns(siteOf(stackDocument("towers")))).toMatchObject({
    resolver: ["10.69.0.12", "10.69.0.11", "towers.internal"],
    records: [
      { name: "a8.towers.internal", addresses: ["10.69.0.12"] },
      { name: "edge.towers.internal", addresses: ["10.69.0.20"] },
      { name: "i7.towers.internal", addresses: ["10.69.0.11"] },
      { name: "towers.example.org", addresses: ["10.69.0.12", "10.69.0.11"] },
      { name: "films.towers.example.org", addresses: ["10.69.0.12", "10.69.0.11"] },
    ],
  }));

test("the files of tinc and Ceph go to their folders", () =>
  expect(plan("phone --tinc a --ceph b")).toEqual({
    folders: [
      { folder: "a", files: { "tinc.conf": "tinc" } },
      { folder: "b", files: { "ceph.conf": "ceph" } },
    ],
    notes: ["For the site's names, phone must use 10.66.0.1 and 10.66.0.2 for DNS."],
  }));

test.each([
  ["", outputs, "name one peer"],
  ["phone --qr --tinc a", outputs, "--qr is for WireGuard"],
  ["phon", outputs, "the stack home has no peer phon; did you mean phone?"],
  ["phone", {}, "has no peer phone; add it to `peers`, and run `npx croft up --stack home`"],
  ["phone", { ...outputs, roaming: {} }, "the mesh has no WireGuard; add --tinc FOLDER"],
  ["desk --tinc a", outputs, "the mesh has no tinc"],
  ["desk --ceph a", outputs, "desk may not mount the CephFS; add it to `storage.filesystem.peers`"],
])('"%s" is refused', (line, given, message) => expect(() => plan(line, given)).toThrow(message));

test("only the owner can read the files, also one that existed, and hooks can run", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-peer-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "rsa_key.priv"), "old", { mode: 0o644 });
  const paths = writeFiles(folder, { "rsa_key.priv": "key", "tinc-up": "up", "hosts/a": "a" });
  expect(paths.map((path) => [readFileSync(path, "utf8"), statSync(path).mode & 0o777])).toEqual([
    ["key", 0o600],
    ["up", 0o700],
    ["a", 0o600],
  ]);
});
