/**
 * `kubernetes.networkPolicies`, with real connections. The test creates a site of one container and one virtual machine, and
 * removes both. Each test continues where the one before has ended. Not proved here: IPv6 as the pod network, UDP other than
 * DNS, load balancers, service addresses, charts.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { VirtualMachine } from "../../lab/machine/machine";
import { quote } from "../../provider/shell-file";
import { LabSite } from "../lab/support/site";
import { connections, server } from "./support/connections";
import {
  declareSite,
  failingVersion,
  guest,
  internet,
  nas,
  solo,
  stack,
} from "./support/policy-site";
import { startMachine } from "./support/site";

let site: LabSite;
let machine: VirtualMachine;

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
const croft = (...args: string[]) =>
  site.run("node", ["dist/program/croft.js", ...args, "--stack", stack], 1800);

function declare(networkPolicies: boolean, wiki: object = {}): void {
  declareSite({ networkPolicies, hostKey: machine.hostKey, wiki });
}

/** A reboot undoes this. */
async function serveOnMachine(): Promise<void> {
  await machine.sh(
    `for it in ${nas} ${internet}; do ip route add $it via ${solo}; done
     printf %s ${quote(server)} >/run/serve.pl && systemd-run --quiet perl /run/serve.pl 8099`,
  );
}

beforeAll(async () => {
  // The lab creates a container for each host that it finds in the inventory.
  declareSite({ networkPolicies: true });
  site = await LabSite.bare(stack);
  machine = await startMachine(stack, { name: "machine", number: 50 });
  declare(true);
  await site.up();
  // Writes the kubeconfig.
  await site.lab("env");
  await site.on("solo", `for it in ${nas} ${internet}; do ip address add $it dev lo; done`);
  await serveOnMachine();
});

afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
});

/** Connections that the policies admit, and those that they drop, by the release that opens them. */
const targets = (
  linkLocal: string,
): Record<string, Record<"open" | "dropped", Record<string, string>>> => ({
  blog: {
    open: {
      "its own second pod": "cache:8080",
      "itself, by its Service": "blog:8080",
      "a release that names it": "db.db:8080",
      "the internet": `${internet}:8099`,
      "an address in `to`": `${nas}:8099`,
    },
    dropped: {
      "a release on its node": "wiki.wiki:8080",
      "that release's link-local address": `${linkLocal}%eth0:8080`,
      "a release on another node": "far.far:8080",
      "the home network": `${solo}:8099`,
      "the mesh": "10.66.0.11:8099",
      "its own node": `${guest}:8099`,
      "the web apps": `${solo}:443`,
      "the API": "kubernetes.default:443",
    },
  },
  portal: {
    open: {
      "the web apps": `${solo}:443`,
    },
    dropped: { "the home network": `${solo}:8099`, "an exposed port": "db.db:9090" },
  },
  wiki: {
    open: {
      "the home network": `${solo}:8099`,
      "its own node": `${guest}:8099`,
      "the web apps": `${solo}:443`,
      "an exposed port": "db.db:9090",
    },
    dropped: { "a release that does not name it": "db.db:8080", "a public one": "blog.blog:8080" },
  },
  far: {
    open: { "an exposed port": "db.db:9090" },
    dropped: { "a release that does not name it": "db.db:8080" },
  },
  hub: {
    open: { "a release that names it": "db.db:8080" },
    dropped: { "a release that does not name it": "wiki.wiki:8080" },
  },
});

const patiently = { timeout: 300_000, interval: 1000 };

/** @param others what becomes of the connections that the policies forbid */
async function expectConnections(others: "dropped" | "open", only = /./): Promise<void> {
  const addresses = () => kubectl("-n wiki exec deployment/wiki -- ip -6 address show dev eth0");
  await expect.poll(addresses, patiently).toContain("fe80:");
  const linkLocal = /fe80:[\w:]+/.exec(await addresses())![0];
  const chosen = Object.entries(targets(linkLocal)).filter(([release]) => only.test(release));
  const all = (some: object, result: string) =>
    Object.fromEntries(Object.keys(some).map((name) => [name, result]));
  const tried = () =>
    Promise.all(
      chosen.map(async ([release, { open, dropped }]) => [
        release,
        await connections(site, release, { ...open, ...dropped }),
      ]),
    );
  await expect
    .poll(tried, patiently)
    .toEqual(
      chosen.map(([release, { open, dropped }]) => [
        release,
        { ...all(open, "open"), ...all(dropped, others) },
      ]),
    );
}

const names = async (args: string) =>
  (await kubectl(`get -A -o name ${args}`)).match(/(?<=\/).*/g)?.sort() ?? [];
const releasePods = () => names("pods -l 'app.kubernetes.io/instance in (blog,db,portal)'");

test("exactly the declared connections succeed", () => expectConnections("dropped"));

test("the next preview is empty, and names a kernel that cannot enforce", async () => {
  expect(await names("networkpolicies")).toEqual(
    ["blog", "db", "db.db", "far", "portal", "wiki"].map((name) => `croft-${name}`),
  );
  const { steps, remarks } = await site.previewWithRemarks();
  expect(steps).toEqual([]);
  const enforces = (await site.on("solo", "nft list tables")).includes("kube-network-policies");
  expect(remarks.map(({ text }) => text).filter((text) => text.includes("nft_queue"))).toEqual(
    enforces ? [] : [expect.stringMatching(/solo: its kernel .* not isolated/)],
  );
});

test("the web apps, the forward authentication and the exposed port answer, and status sees them", async () => {
  const webApp = (host: string) => ["-k", "--resolve", `${host}:443:${solo}`, `https://${host}/`];
  for (const args of [
    webApp("blog.home.internal"),
    webApp("wiki.home.internal"),
    [`http://${solo}:9090/`],
  ]) {
    const curl = ["-s", "--noproxy", "*", "--max-time", "20", ...args];
    await expect.poll(async () => (await site.run("curl", curl)).stdout, patiently).toBe("hello\n");
  }
  await expect
    .poll(async () => JSON.parse((await croft("status", "--json")).stdout) as unknown, patiently)
    .toMatchObject({
      layers: { pages: { summary: "3 of 3 web apps answering" } },
    });
});

test("a deleted table shows in the preview, and the run restores it", async () => {
  await machine.sh("nft delete table inet kube-network-policies");
  expect(await site.preview()).toMatchObject([
    { op: "update", name: "policies-machine", fields: ["problems"] },
  ]);
  await site.up();
  await expectConnections("dropped", /far/);
});

test("the check of an upgrade reaches an isolated release", async () => {
  declare(true, failingVersion);
  const { output } = await site.tryUp();
  expect(output).toContain("https://wiki.home.internal gives error 503 after");
});

test("the node enforces after a reboot", async () => {
  await machine.reboot();
  await serveOnMachine();
  await expectConnections("dropped");
});

// Broken by: --fail-open.
test("without the enforcer, even an admitted connection is dropped", async () => {
  await kubectl("-n kube-system delete daemonset kube-network-policies --cascade=foreground");
  expect(await connections(site, "hub", { db: "db.db:8080" })).toEqual({ db: "dropped" });
});

// Broken by: leaving the enforcer's table on the node.
test("turning it off keeps the pods and leaves no rule, all connections succeed again, and the preview is empty", async () => {
  const pods = await releasePods();
  expect(pods).toHaveLength(4);
  declare(false);
  await site.up();
  expect(await releasePods()).toEqual(pods);
  expect(await names("networkpolicies")).toEqual([]);
  const leftovers =
    "{ iptables-save; ip6tables-save; nft list tables; } | grep -E 'NFQUEUE|fe80|network-policies' || :";
  expect(await machine.sh(leftovers)).toBe("");
  expect(await site.on("solo", leftovers)).toBe("");
  await expectConnections("open");
  expect(await site.preview()).toEqual([]);
});
