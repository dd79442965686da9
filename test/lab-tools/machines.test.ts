/**
 * The command, a simulated MaaS and the lab's own functions for containers, with stand-ins for
 * Docker, OpenSSH's client and Pulumi. What runs in the containers is shown by setup/maas in
 * test/lab.
 */
import { execFile } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { layers } from "../../components/layers";
import { loadSite } from "../../inventory/load";
import { stackPaths } from "../../lab/paths";
import { Docker } from "../../lab/twin/docker";
import { hostFacts } from "../../lab/twin/inventory";
import { ensureHostKey, ensureWorkstationKey } from "../../lab/twin/keys";
import { renderOverlay } from "../../lab/twin/overlay";
import { planTwin } from "../../lab/twin/plan";
import { MaasSimulator } from "../devices/maas/simulator";
import { PowerStrip, withMaas } from "../lab/support/devices";
import { Machines } from "../lab/support/machines";
import { has } from "../support/prerequisites";

const inventory = readFileSync("stacks/maas.yaml", "utf8");

/** A file for each container, with its state, and a folder with what was copied into it. */
const docker = `
cd "$(dirname "$0")/containers"
echo "$*" >>log
for last; do :; done
case "$1 $2" in
"container inspect") [ -f "$last" ] && case $* in *Pid*) echo 0 ;; *) cat "$last" ;; esac ;;
"container rm") rm -r "$last" "$last.files" ;;
create*) name=\${2#--name=} && [ ! -f "$name" ] && echo created >"$name" ;;
cp*) mkdir -p "\${3%:/}.files" && cp -r "$2" "\${3%:/}.files" ;;
start*) echo running >"$2" ;;
kill*) grep -q running "$2" && echo exited >"$2" ;;
esac`;

/** Has an empty state, and prints any other command. */
const pulumi = `
case "$1 $2" in
"stack export") echo '{"deployment": {}}' ;;
*) echo "pulumi $*" ;;
esac`;

/**
 * A folder in place of a project whose lab is up, with stand-ins for the binaries that it calls.
 */
async function project() {
  const folder = mkdtempSync(join(tmpdir(), "croft-machines-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of ["bin/containers", "stacks"])
    mkdirSync(join(folder, path), { recursive: true });
  const programs = { docker, ssh: "", pulumi };
  for (const [name, text] of Object.entries(programs)) {
    writeFileSync(join(folder, "bin", name), `#!/bin/sh\n${text}\n`);
    chmodSync(join(folder, "bin", name), 0o755);
  }
  vi.stubEnv("PATH", `${folder}/bin:${process.env["PATH"]}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  writeFileSync(join(folder, "Pulumi.yaml"), "name: croft\n");
  const paths = stackPaths(folder, "maas");
  const plan = planTwin("maas", hostFacts(inventory), paths.disks);
  mkdirSync(paths.hostKeys, { recursive: true });
  await ensureWorkstationKey(paths);
  const hostKeys = new Map<string, string>();
  for (const host of plan.hosts)
    hostKeys.set(host.name, (await ensureHostKey(paths, host)).publicKey);
  writeFileSync(paths.overlay, renderOverlay(plan, hostKeys, "amd64"));
  const machines = new Machines({ docker: new Docker({ env: {} }), paths, plan, strays: [] });
  const read = (path: string) => readFileSync(join(folder, path), "utf8");
  /** Runs a command of Croft as in the shell of that lab. @returns what it says */
  const does = async (command: string, argv: readonly string[], variables: NodeJS.ProcessEnv) => {
    const env = { ...process.env, ...variables, CROFT_OVERLAY: paths.overlay };
    const args = [resolve("dist/program/croft.js"), command, ...argv, "--stack", "maas"];
    return (await promisify(execFile)("node", args, { cwd: folder, env })).stdout;
  };
  return { folder, paths, machines, read, does };
}

test(
  "from machines without a system to containers with the host keys that the inventory pins",
  { timeout: 300_000 },
  async () => {
    const { folder, paths, machines, read, does } = await project();
    const names = ["opti1", "opti2", "opti3"];
    const simulator = new MaasSimulator(machines);
    for (const name of names)
      simulator.add(name, {
        tag_names: [name === "opti1" ? "k8s-master" : "k8s-node"],
        ip_addresses: [machines.addressOf(name)],
      });
    const overlay = withMaas(read(".lab/maas/overlay.yaml"), await simulator.start(), names);
    writeFileSync(paths.overlay, overlay);
    writeFileSync(
      join(folder, "stacks/maas.yaml"),
      inventory.replace(/^ +roles: \[(control-plane|worker)\]\n/gm, ""),
    );
    const maas = (...argv: readonly string[]) =>
      does("maas", argv, { CROFT_MAAS_KEY: simulator.key });

    await maas();
    expect(read("stacks/maas.yaml")).toBe(inventory);

    await maas("deploy");
    const pinned = () => {
      const { hosts } = loadSite(layers, {
        inventory: "stacks/maas.yaml",
        overlay: paths.overlay,
        project: folder,
      });
      return names.map((name) => hosts.find((host) => host.name === name)?.hostKey);
    };
    const owned = () =>
      names.map((name) =>
        read(`bin/containers/croft-maas-${name}.files/etc/ssh/ssh_host_ed25519_key.pub`).trim(),
      );
    const first = pinned();
    expect(new Set(first).size).toBe(3);
    expect(owned()).toEqual(first);

    expect(await maas("reset", "opti3", "--yes")).toMatch(
      /\npulumi up --suppress-outputs --yes .*--stack maas --non-interactive\n$/,
    );
    expect(pinned().map((key, n) => key === first[n])).toEqual([true, true, false]);
    expect(owned()).toEqual(pinned());
    expect(read(".lab/maas/ssh/known_hosts")).toContain(pinned()[2]);
  },
);

test("an outlet ends a machine at once, and one that has shut down by itself stays off", async () => {
  const { folder, machines, read } = await project();
  const state = () => read("bin/containers/croft-maas-zotac");
  writeFileSync(join(folder, "bin/containers/croft-maas-zotac"), "running\n");
  await machines.cutPower("zotac");
  expect(state()).toBe("exited\n");
  await machines.cutPower("zotac");
  await machines.givePower("zotac");
  expect(state()).toBe("running\n");
});

// The simulated switch needs port 80, as real ones have it.
test.runIf(has("root"))("a machine loses its power by the command", async () => {
  const { folder, paths, machines, read, does } = await project();
  writeFileSync(join(folder, "stacks/maas.yaml"), inventory);
  const strip = new PowerStrip(machines);
  await strip.start();
  writeFileSync(paths.overlay, strip.plugIn(readFileSync(paths.overlay, "utf8")));
  writeFileSync(join(folder, "bin/containers/croft-maas-opti2"), "running\n");
  const password = { CROFT_DIGITAL_LOGGERS_PASSWORD: strip.password };
  await does("power", ["cycle", "opti2", "--yes"], password);
  expect(strip.log).toEqual(["opti2 off", "opti2 on"]);
  await vi.waitFor(() => expect(read("bin/containers/croft-maas-opti2")).toBe("running\n"), 10_000);
  expect(read("bin/containers/log").match(/^(kill|start) .*$/gm)).toEqual([
    "kill croft-maas-opti2",
    "start croft-maas-opti2",
  ]);
});
