/**
 * The enforcer as upstream wrote it, on Debian's kernel. lab/network/isolation tests everything
 * else, with a build that queues packets in another way. The test creates a site of one container
 * and one virtual machine, and removes both.
 */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { stringify } from "yaml";
import type { VirtualMachine } from "../../lab/machine/machine";
import { addressIn, kubernetes } from "../lab/support/own-site";
import {
  expectConnections,
  forwardAuth,
  policyReleases,
  surroundings,
} from "../lab/support/policy-site";
import { LabSite } from "../lab/support/site";
import { startMachine } from "./support/site";

const stack = "policies";
const nodes = { solo: addressIn(stack, 11), guest: addressIn(stack, 50) };

let site: LabSite;
let machine: VirtualMachine;

/** @param hostKey the machine's. Without it, the site has only the container. */
function declare(hostKey?: string): void {
  const worker = {
    class: "box",
    roles: ["worker"],
    address: nodes.guest,
    mesh: "10.66.0.50",
    hostKey,
  };
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: { box: { architecture: "amd64" } },
    hosts: {
      solo: {
        class: "box",
        roles: ["control-plane", "worker"],
        address: nodes.solo,
        mesh: "10.66.0.1",
      },
      // The taint spares the emulated processor Traefik.
      ...(hostKey && { machine: { ...worker, taints: ["emulated:NoSchedule"] } }),
    },
    // `from: internet` needs a way in. Only peers would connect to the endpoint.
    mesh: { kind: "wireguard", network: "10.66.0.0/24", endpoint: "home.example.org" },
    kubernetes: { ...kubernetes, parallelReleases: 8 },
    web: { domain: "home.internal", certificates: "own", from: "home", forwardAuth },
    releases: policyReleases(hostKey ? "machine" : "solo"),
  };
  LabSite.declare(stack, stringify(inventory, { aliasDuplicateObjects: false }));
}

beforeAll(async () => {
  vi.stubEnv("CROFT_TEST_UNCHANGED", "kube-network-policies");
  // The lab creates a container for each host that it finds in the inventory.
  declare();
  site = await LabSite.bare(stack);
  machine = await startMachine(stack, { name: "machine", number: 50 });
  declare(machine.hostKey);
  // While its pods start, the emulated processor can miss a timeout, such as the ten seconds of
  // haproxy's reload.
  const first = await site.tryUp();
  if (first.code !== 0) {
    console.log(first.output.slice(-3000));
    await site.up();
  }
  // Writes the kubeconfig.
  await site.lab("env");
  await site.on("solo", surroundings(nodes).solo);
  await machine.sh(surroundings(nodes).guest);
});

afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
});

test("with nftables' own queue, exactly the declared connections succeed", async () => {
  expect(await machine.sh("nft --debug=netlink list table inet kube-network-policies")).toContain(
    "[ queue num 98",
  );
  await expectConnections(site, nodes, "dropped");
});

test("the next preview is empty, and names a kernel that cannot enforce", async () => {
  const { steps, remarks } = await site.previewWithRemarks();
  expect(steps).toEqual([]);
  const enforces = (await site.on("solo", "nft list tables")).includes("kube-network-policies");
  expect(remarks.map(({ text }) => text).filter((text) => text.includes("nft_queue"))).toEqual(
    enforces ? [] : [expect.stringMatching(/solo: its kernel .* not isolated/)],
  );
});

test("a deleted table shows in the preview, and the run restores it", async () => {
  await machine.sh("nft delete table inet kube-network-policies");
  expect(await site.preview()).toMatchObject([
    { op: "update", name: "policies-machine", fields: ["problems[0]"] },
  ]);
  await site.up();
  await expectConnections(site, nodes, "dropped", /far/);
});

test("the node enforces after a reboot", async () => {
  await machine.reboot();
  await machine.sh(surroundings(nodes).guest);
  await expectConnections(site, nodes, "dropped");
});
