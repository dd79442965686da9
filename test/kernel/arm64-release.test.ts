/**
 * A machine with a Raspberry Pi 4's processor is the only worker of a site, and so runs Traefik, a
 * release with a volume, and their backup. Not proved here: a Raspberry Pi's firmware, boot loader
 * and own kernel; and network policies, since the lab's images have a digest for each architecture,
 * and their enforcer would get that of the control plane.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, parseDocument } from "yaml";
import { statedIn, versionsOf } from "../../artifacts/stated";
import type { VirtualMachine } from "../../lab/machine/machine";
import { ensureNodeArtifacts } from "../../lab/mirror/fill";
import { stderrProgress } from "../../lab/progress";
import { counter } from "../lab/support/images";
import { addressesIn, addressIn, inventoryOf, kubernetes } from "../lab/support/own-site";
import { eventually, LabSite } from "../lab/support/site";
import { startMachine } from "./support/site";

const stack = "armapp";
const cluster = { ...kubernetes, networkPolicies: false };
const withoutWorker = inventoryOf(stack, { one: ["control-plane"] }, { kubernetes: cluster });

const sections = {
  // The lab has no image of BusyBox for arm64.
  web: { domain: "home.internal", certificates: "own", startPage: false },
  volumes: { defaultHost: "pi" },
  backups: { to: "one:/srv/backups" },
  releases: { visits: { ...counter, page: { name: "visits", port: 8080 } } },
};

let site: LabSite;
let machine: VirtualMachine;
beforeAll(async () => {
  LabSite.declare(stack, withoutWorker);
  site = await LabSite.bare(stack);
  const stated = versionsOf(statedIn(parse(withoutWorker)));
  await ensureNodeArtifacts("arm64", "worker", stated, stderrProgress());
  machine = await startMachine(stack, { name: "pi", number: 50, architecture: "arm64", cpus: 2 });
  const inventory = parseDocument(withoutWorker);
  inventory.setIn(["classes", "board"], { architecture: "arm64" });
  inventory.setIn(["hosts", "pi"], {
    class: "board",
    roles: ["worker"],
    hostKey: machine.hostKey,
    ...addressesIn(stack, 50),
  });
  for (const [name, section] of Object.entries(sections)) inventory.set(name, section);
  LabSite.declare(stack, String(inventory));
});
afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
});

async function expectSuccess(program: string, ...args: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await site.run(program, args, 3600);
  expect(code, `${stdout}\n${stderr}`.slice(-6000)).toBe(0);
}

const croft = (...args: readonly string[]) =>
  expectSuccess("node", "dist/program/croft.js", ...args, "--stack", stack);

/** The number of this visit, through the machine's Traefik. */
function visit(): Promise<number> {
  const host = "visits.home.internal";
  const request = `curl -skf -m 60 --resolve ${host}:443:${addressIn(stack, 50)} https://${host}/`;
  return eventually("the web app", 600, async () => {
    const page = await site.on("one", `${request} || sleep 5`);
    return Number(/visit <b>(\d+)</.exec(page)?.[1]) || undefined;
  });
}

test("Traefik serves a release that counts in its volume", async () => {
  await expectSuccess("pulumi", "up", "--yes", "--skip-preview", "--non-interactive");
  expect(await machine.sh("uname -m; pgrep -cx traefik; pgrep -cx visits")).toBe("aarch64\n1\n1");
  const first = await visit();
  expect(await visit()).toBeGreaterThan(first);
});

test("a restore brings back the count of the backup", async () => {
  await croft("backup", "--release", "visits");
  const afterBackup = await visit();
  for (let count = 0; count < 20; count += 1) await visit();
  await croft("restore", "--release", "visits", "--yes");
  // The restore asks the web app too.
  const afterRestore = await visit();
  expect(afterRestore).toBeGreaterThanOrEqual(afterBackup - 1);
  expect(afterRestore).toBeLessThan(afterBackup + 10);
});

test("the preview is empty", async () => {
  await expectSuccess("pulumi", "preview", "--expect-no-changes", "--non-interactive");
});
