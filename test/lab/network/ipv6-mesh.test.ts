/**
 * A cluster on a mesh with IPv6 addresses, on hosts whose own network has none: IPv6 is disabled
 * there, and there is no default route for it. Not proved here: a mesh whose packets travel over
 * IPv6, and pods that reach the internet over IPv6.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { eventually, LabSite } from "../support/site";

const stack = "six";
const inventory = `
site: six
defaults: 2027
classes:
  brain: { architecture: amd64, roles: [control-plane, worker] }
  muscle: { architecture: amd64, roles: [worker] }
hosts:
  alpha: { class: brain, address: 10.77.8.11, mesh: "fd66::11" }
  beta: { class: muscle, address: 10.77.8.12, mesh: "fd66::12" }
mesh: { kind: wireguard, network: "fd66::/64" }
kubernetes: { version: v1.36.8, containerd: 2.3.9, parallelReleases: 2, podNetwork: "fd44::/56", serviceNetwork: "fd96::/112" }
`;

let site: LabSite;
beforeAll(async () => {
  LabSite.declare(stack, inventory);
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

const kubectl = (command: string) =>
  site.on("alpha", `kubectl --kubeconfig /etc/kubernetes/admin.conf ${command}`);
const servicesLedThrough = () =>
  site.on("beta", "ip -6 route show exact fd96::/112 | grep -Eo 'dev [^ ]+'");

test("the site is up, and the next preview is empty", async () => {
  expect(await site.preview()).toEqual([]);
});

// A pod in the host's network needs a kernel route to the API's virtual address.
test("flannel, kube-proxy and CoreDNS run on both nodes", async () => {
  const notRunning = "get pods -A --no-headers --field-selector status.phase!=Running";
  await eventually("all pods run", 60, async () =>
    (await kubectl(`${notRunning} 2>/dev/null`)).trim() === "" ? true : undefined,
  );
  await kubectl("-n kube-flannel rollout status daemonset kube-flannel --timeout 60s");
  await kubectl("-n kube-system rollout status daemonset kube-proxy --timeout 60s");
  await kubectl("-n kube-system rollout status deployment coredns --timeout 60s");
});

test.each([
  ["a deleted route to the services is shown and restored", "del fd96::/112"],
  ["a second route to the services is shown and removed", "add fd96::/112 dev wg0 metric 7"],
])("%s", async (_, tampering) => {
  await site.on("beta", `ip -6 route ${tampering}`);
  expect(await site.preview()).toMatchObject([
    { op: "update", kind: "croft:mesh:MeshRoutes", name: "mesh-beta", fields: ["services"] },
  ]);
  await site.up();
  expect((await servicesLedThrough()).trim()).toBe("dev wg0");
  expect(await site.preview()).toEqual([]);
});

test("IPv6 that somebody has disabled is shown and enabled again", async () => {
  await site.on("beta", "sysctl -qw net.ipv6.conf.default.disable_ipv6=1");
  expect(await site.preview()).toMatchObject([
    { op: "update", kind: "croft:host:Kernel", name: "beta" },
  ]);
  await site.up();
  expect(await site.preview()).toEqual([]);
});

test("the route to the services survives a reboot", async () => {
  await site.lab("fault", "crash", "beta");
  await site.lab("fault", "start", "beta");
  await eventually("its routes", 60, async () =>
    (await servicesLedThrough()).trim() === "dev wg0" ? true : undefined,
  );
  await eventually("a preview without a difference", 600, async () =>
    (await site.preview()).length === 0 ? true : undefined,
  );
});
