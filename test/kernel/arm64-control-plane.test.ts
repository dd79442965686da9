/**
 * A machine with a Raspberry Pi 4's processor is the only node of a site with `defaults`, converged
 * by plain `pulumi`. Its clock is slowed down. Not proved here: a Raspberry Pi's firmware, boot
 * loader and own kernel; timeouts; Traefik and Ceph on arm64.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, parseDocument } from "yaml";
import { statedIn, versionsOf } from "../../artifacts/stated";
import type { VirtualMachine } from "../../lab/machine/machine";
import { ensureNodeArtifacts } from "../../lab/mirror/fill";
import { taggedFor } from "../../lab/mirror/image-fill";
import { stderrProgress } from "../../lab/progress";
import { labImage } from "../lab/support/images";
import { addressesIn, inventoryOf, kubernetes } from "../lab/support/own-site";
import { LabSite } from "../lab/support/site";
import { startMachine } from "./support/site";
import { slowClockOf, slowdown } from "./support/standard-debian";

const stack = "board";
/** A lab needs one container. It has no role, and asks the pod through the mesh. */
const withoutCluster = inventoryOf(stack, { client: [] }, { defaults: 2027 });
const patiently = { timeout: 1_800_000, interval: 20_000 };

let site: LabSite;
let machine: VirtualMachine;
beforeAll(async () => {
  LabSite.declare(stack, withoutCluster);
  const lab = await LabSite.bare(stack);
  const stated = versionsOf(statedIn({ ...(parse(withoutCluster) as object), kubernetes }));
  await ensureNodeArtifacts("arm64", "control-plane", stated, stderrProgress());
  machine = await startMachine(stack, {
    name: "pi",
    number: 50,
    architecture: "arm64",
    cpus: 2,
    memoryMiB: 4096,
    slowdown,
  });
  site = lab.in(process.cwd(), slowClockOf(machine, lab.environment));
  const inventory = parseDocument(withoutCluster);
  inventory.set("kubernetes", kubernetes);
  inventory.setIn(["classes", "board"], { architecture: "arm64" });
  inventory.setIn(["hosts", "pi"], {
    class: "board",
    roles: ["control-plane", "worker"],
    hostKey: machine.hostKey,
    ...addressesIn(stack, 50),
  });
  LabSite.declare(stack, String(inventory));
});
afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
});

const kubectl = (args: string) =>
  machine.sh(`kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);

async function pulumi(...args: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await site.run("pulumi", [...args, "--non-interactive"], 5400);
  expect(code, `${stdout}\n${stderr}`.slice(-6000)).toBe(0);
}

test("it becomes a control plane", async () => {
  await pulumi("up", "--yes", "--skip-preview");
  expect(await kubectl("get node pi -o jsonpath={.status.nodeInfo.architecture}")).toBe("arm64");
  expect(await kubectl("get --raw /readyz")).toBe("ok");
});

test("a pod answers another host through its Service", async () => {
  const image = taggedFor(labImage("visits"), "arm64");
  const variables = "--env VISITS_DIRECTORY=/dev/shm --env NODE_NAME=pi";
  await kubectl(`run visits --image ${image} ${variables} --port 8080`);
  const port = await kubectl(
    "expose pod visits --type NodePort -o jsonpath={.spec.ports[0].nodePort}",
  );
  const url = `http://${addressesIn(stack, 50).mesh}:${port}/`;
  await expect
    .poll(() => site.on("client", `curl -sf -m 60 ${url}`), patiently)
    .toContain("visit <b>");
});

test("the preview is empty", async () => {
  await pulumi("preview", "--expect-no-changes");
});
