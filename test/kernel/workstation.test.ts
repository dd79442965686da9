/**
 * The lab on a standard Debian 13 without Docker: a virtual machine runs the twin of a site with
 * one node. Each test continues where the one before has ended. Not proved here: filling the cache,
 * which is a copy, several hosts, and Ceph.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseMachine } from "../../commands/init/arguments";
import { writeSite } from "../../commands/init/write";
import type { VirtualMachine } from "../../lab/machine/machine";
import { cacheFolder } from "../../lab/paths";
import { declareInitSite } from "../lab/support/init-site";
import { addressIn } from "../lab/support/own-site";
import { installPackage } from "../lab/support/package";
import { LabSite } from "../lab/support/site";
import { startStandardDebian } from "./support/standard-debian";

/** Its lab provides only the network, and fills the cache. */
const stack = "desk";
const longestSeconds = 3 * 3600;

const project = mkdtempSync(join(tmpdir(), "croft-project-"));
let machine: VirtualMachine;
beforeAll(async () => {
  declareInitSite(stack, { machines: ["one"] });
  await LabSite.bare(stack);
  installPackage(project);
  const machines = [parseMachine(`one=${addressIn(stack, 11)}`)];
  const site = { site: "home", machines, typescript: false, complete: { to: "one:/srv/backups" } };
  writeSite(site, project, join(project, "node_modules/croft"));
  const cache = ["toolchain", "twin", "mirror"].map(
    (name) => [`/root/.cache/croft/${name}`, join(cacheFolder(), name)] as const,
  );
  machine = await startStandardDebian(stack, {
    name: "laptop",
    number: 50,
    memoryMiB: 8192,
    diskGiB: 60,
    copies: {
      "/usr/local/bin/node": process.execPath,
      "/root/datacentre": project,
      ...Object.fromEntries(cache),
    },
  });
  // These are the process IDs of the outer lab's servers.
  await machine.sh("rm -r .cache/croft/mirror/run");
});
afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

const type = (text: string) =>
  machine.sh(
    `set -eo pipefail; cd datacentre; PATH=$PWD/node_modules/.bin:$PATH; { ${text}; } 2>&1 | tee -a ~/log`,
    longestSeconds,
  );
const inLab = (text: string) => type(`eval "$(croft lab env)"; ${text}`);

test(
  "the lab installs Docker, and brings up the twin",
  { timeout: longestSeconds * 1000 },
  async () => {
    expect(await type("croft lab")).toContain("Stack home is up");
    expect(await machine.sh("swapon --noheadings --show=TYPE")).toBe("partition");
  },
);

test("the start page opens, and the preview is empty", async () => {
  const page = await inLab(
    `curl -fsS --retry 20 --retry-all-errors --cacert <(pulumi stack output webAuthority) --connect-to ::${addressIn("home", 101)}: https://home.internal/`,
  );
  expect(page).toContain("ca.crt");
  await inLab("pulumi preview --expect-no-changes --non-interactive");
});

test("down removes the twin", async () => {
  await type("croft lab down");
  expect(await machine.sh("docker ps -aq; docker volume ls -q; pgrep kubelet || true")).toBe("");
});
