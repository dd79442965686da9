/** What the unit that follows wg-quick does at boot, in the real shell with a stand-in for wg. */
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { planMesh } from "#components/mesh/plan";
import { renderInterface, renderSetupUnit } from "#components/mesh/render-wireguard";
import { renderPeerFile } from "#components/mesh/live/wireguard-peer-file";
import { smallSite } from "../../support/site";

/** Resolves no name until the file "dns" exists, and notes what it added. */
const WG = `#!/bin/sh
text=$(cat "$3")
case $text in *pi4.lan*) [ -e dns ] || exit 1 ;; esac
echo $text >>added`;

// Broken by: a step that fails or waits because of one name, so that the other peers are never
// added.
test("a name that does not resolve costs only the path to its peer, until it does", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-boot-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, "wg0.d"));
  const peer = (name: string, endpoint: string) => {
    const fields = { publicKey: `${name}=`, endpoint, allowedIps: [], keepaliveSeconds: 0 };
    writeFileSync(join(folder, "wg0.d", `${name}.conf`), renderPeerFile(fields));
  };
  peer("a", "pi4.lan:51999");
  peer("b", "192.168.1.2:51999");
  writeFileSync(join(folder, "wg"), WG);
  writeFileSync(join(folder, "sleep"), "#!/bin/sh\ntouch dns\n");
  for (const binary of ["wg", "sleep"]) chmodSync(join(folder, binary), 0o755);

  const plan = planMesh(smallSite());
  const hooks = renderSetupUnit(plan, plan.hosts[0]!)
    .split("\n")
    .filter((line) => line.includes("wg addconf"))
    .map((line) => line.slice(line.indexOf("/bin/sh")).replaceAll("$$", "$"))
    .map((line) => line.replaceAll("/etc/wireguard", folder));
  const env = { PATH: `${folder}:${process.env["PATH"]}` };
  const text = `set -e\n${hooks.map((hook) => `(${hook})`).join("\n")}`;
  const { status } = spawnSync("bash", ["-c", text], { cwd: folder, env });

  expect(status).toBe(0);
  const added = readFileSync(join(folder, "added"), "utf8").trim().split("\n");
  expect(added.slice(0, 2)).toEqual(["[Peer] PublicKey = a=", "[Peer] PublicKey = b="]);
  expect(added.slice(2).sort()).toEqual([
    "[Peer] PublicKey = a= Endpoint = pi4.lan:51999",
    "[Peer] PublicKey = b= Endpoint = 192.168.1.2:51999",
  ]);
});

test("wg-quick, which AppArmor may confine, has no hook to run", () =>
  expect(renderInterface(planMesh(smallSite()), "SECRET=")).not.toMatch(/^(Pre|Post)(Up|Down)/m));
