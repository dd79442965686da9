/**
 * Every way around a login, from a machine at home and from another release, on the site that
 * `init` writes. It begins without the protections, so that each way is seen open first. Each test
 * continues where the one before has ended. Not proved here: a real NFS server, in whose place a
 * plain listener has its port, load balancers, IPv6 as the pod network, and UDP other than DNS and
 * VXLAN.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { stderrProgress } from "#lab/progress";
import { ensureWorkstation } from "#lab/toolchain/workstation";
import { quote } from "#provider/shell-file";
import { connections, server } from "../support/connections";
import { labImage } from "../support/images";
import { declareInitSite } from "../support/init-site";
import { addressIn, kubernetes } from "../support/own-site";
import {
  expectConnections,
  forwardAuth,
  patiently,
  policyReleases,
  serving,
  surroundings,
} from "../support/policy-site";
import { LabSite } from "../support/site";
import { Visitor } from "../support/visitor";

const stack = "apart";
const domain = `${stack}.internal`;
const [solo, guest, serviceAddress] = [
  addressIn(stack, 11),
  addressIn(stack, 12),
  addressIn(stack, 240),
];
const nodes = { solo, guest };
const visitor = new Visitor(stack);
let site: LabSite;

/** @param isProtected whether it keeps the protections that `init` writes */
function declare(isProtected: boolean, more: object = {}): void {
  const protections = ["firewall", "kubernetes.networkPolicies", "kubernetes.chartPolicies"];
  const vault = {
    ...{ chart: "test/lab/support/vault", namespace: "vault" },
    page: { name: "vault", service: "vault", port: 8080, login: {} },
    values: {
      server,
      perl: labImage("flannel"),
      python: applicationRecipes.python.image,
      hosts: [`second.${domain}`, "*.wild.test"],
    },
    ...(isProtected && { networkPolicy: { from: ["far"] } }),
  };
  const hole = { ...serving("guest", 8080), address: serviceAddress };
  declareInitSite(stack, {
    machines: ["solo", "guest"],
    edits: {
      ...Object.fromEntries(isProtected ? [] : protections.map((path) => [path, false])),
      // `from: internet` needs a way in.
      "mesh.endpoint": "home.example.org",
      "mesh.endpointHost": "guest",
      "kubernetes.serviceAddresses": [serviceAddress],
      "web.forwardAuth": forwardAuth,
      peers: { laptop: { mesh: "10.66.0.100" } },
      neighbours: { nas: { address: "192.168.77.5" } },
      nfs: { host: "nas", directory: "/volume1/home", mountPoint: "/srv/home" },
      releases: { ...policyReleases("guest"), hole, vault },
      ...more,
    },
  });
}

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
async function croft(command: string): Promise<string> {
  const { stdout, stderr } = await site.run("node", [
    "dist/program/croft.js",
    command,
    "--stack",
    stack,
  ]);
  return stdout + stderr;
}

/**
 * The visitor has one IPv6 address that counts as the home's, and one that counts as the
 * internet's.
 */
const ipv6 = (number: number) =>
  `echo 0 >/proc/sys/net/ipv6/conf/eth0/disable_ipv6
   for prefix in fd07 2001:db8; do ip address replace $prefix::${number}/64 dev eth0 nodad; done`;

/**
 * A reboot undoes this. The listeners stand for an NFS server, and for a service of the owner's.
 */
async function arrange(): Promise<void> {
  await site.on("guest", surroundings(nodes).guest);
  await site.on(
    "solo",
    `${surroundings(nodes).solo}; ${ipv6(11)}
     printf %s ${quote(server)} >/run/serve.pl && systemd-run --quiet perl /run/serve.pl 2049 8200`,
  );
}

beforeAll(async () => {
  await ensureWorkstation(stderrProgress(), [
    ["wg", "wireguard-tools"],
    ["wireguard-go", "wireguard-go"],
  ]);
  // This fills the mirror.
  declare(true);
  site = await LabSite.bare(stack);
  await visitor.arrive();
  await visitor.sh(
    `${ipv6(99)}; for it in 10.244.0.0/16 10.96.0.0/12 10.66.0.0/24; do ip route add $it via ${guest}; done`,
  );
});

afterAll(async () => {
  await visitor.leave();
  await LabSite.remove(stack);
});

const webApp = (host: string, node = solo) => `--connect-to ::${node}: https://${host}/`;
const loggedIn = (request: string) => `-b session=1 ${request}`;
const otherHosts = [`second.${domain}`, "any.wild.test", "unknown.test"].map((host) =>
  webApp(host),
);

async function expectStatus(status: number, requests: readonly string[]): Promise<void> {
  const tried = () =>
    Promise.all(requests.map(async (request) => [request, await visitor.status(request)]));
  await expect.poll(tried, patiently).toEqual(requests.map((request) => [request, status]));
}

/**
 * Requests from the visitor that the firewall is to stop. No policy would stop those to the chart.
 */
async function sideDoors(): Promise<string[]> {
  const addresses = await Promise.all(
    ["wiki", "vault"].map((name) =>
      kubectl(`-n ${name} get pods,services -o jsonpath='{..status.podIP} {..spec.clusterIP}'`),
    ),
  );
  return [
    ...addresses
      .flatMap((address) => address.split(" "))
      .map((address) => `http://${address}:8080/`),
    "http://10.66.0.2:8099/",
    "https://[2001:db8::11]:6443/livez",
    "http://[2001:db8::11]:9090/",
  ];
}

/** Whether a datagram gets past the firewall to flannel's port. @param send runs a shell text */
async function reachesVxlan(send: (text: string) => Promise<string>): Promise<boolean> {
  const rule = `ip daddr ${guest} udp dport 8472 counter`;
  await site.on(
    "guest",
    `nft 'table ip probe { chain in { type filter hook input priority 0; ${rule}; }; }'`,
  );
  await send(`echo >/dev/udp/${guest}/8472`);
  return !(await site.on("guest", "nft list table ip probe; nft delete table ip probe")).includes(
    "packets 0 ",
  );
}

async function expectSideDoors(state: "open" | "dropped"): Promise<void> {
  await expectStatus(state === "open" ? 200 : 0, await sideDoors());
  const inPod = (text: string) => kubectl(`-n far exec deployment/far -- bash -c ${quote(text)}`);
  for (const send of [visitor.sh, inPod]) expect(await reachesVxlan(send)).toBe(state === "open");
  const tried = () =>
    Promise.all([
      connections(site, "wiki", {
        nfs: "10.66.0.1:2049",
        beside: "10.66.0.1:8200",
        chart: "vault.vault:8080",
      }),
      connections(site, "far", { chart: "vault.vault:8080", login: "wiki.wiki:8080" }),
      connections(site, "vault", { itself: "vault:8080", login: "wiki.wiki:8080" }),
    ]);
  await expect.poll(tried, patiently).toEqual([
    { nfs: state, beside: "open", chart: state },
    { chart: "open", login: state },
    { itself: "open", login: state },
  ]);
}

async function expectPublished(): Promise<void> {
  const logins = [solo, guest].flatMap((node) =>
    ["wiki", "vault"].map((name) => webApp(`${name}.${domain}`, node)),
  );
  await expectStatus(401, logins);
  await expectStatus(200, [
    ...logins.map(loggedIn),
    webApp(`blog.${domain}`),
    ...[
      `${solo}:9090`,
      `${solo}:8099`,
      `${solo}:8200`,
      `${serviceAddress}:8080`,
      "[fd07::11]:9090",
      "[2001:db8::11]:8200",
    ].map((target) => `http://${target}/`),
  ]);
}

test("without the protections, every way is open", async () => {
  declare(false);
  const { code, output, remarks } = await site.tryUp();
  expect(code, output).toBe(0);
  // Writes the kubeconfig.
  await site.lab("env");
  await arrange();
  expect(remarks.map(({ text }) => text).join("\n")).toContain(
    "Deployment vault mounts the host path /var/log",
  );
  await expectPublished();
  await expectSideDoors("open");
  await expectConnections(site, nodes, "open");
});

const releasePods = () =>
  kubectl("get pods -A -o name -l 'app.kubernetes.io/instance in (blog,db,portal)'");

test("turning them on keeps the pods, and closes all but what is published", async () => {
  const pods = await releasePods();
  declare(true);
  await site.up();
  expect(await releasePods()).toBe(pods);
  await expectPublished();
  await expectSideDoors("dropped");
  await expectConnections(site, nodes, "dropped");
  expect(await site.on("guest", "curl -s --noproxy '*' -m 10 http://10.66.0.1:2049/")).toBe(
    "hello\n",
  );
  expect(await site.preview()).toEqual([]);
});

test("a chart's second host, wildcard and default backend have the login", async () => {
  await expectStatus(401, otherHosts);
  await expectStatus(200, otherHosts.map(loggedIn));
});

test("the chart's webhook answers the API on another node, and its pod has the seccomp profile", async () => {
  expect(await kubectl("create quota any --dry-run=server 2>&1")).toContain("seen by the webhook");
  const filters = "grep Seccomp_filters /proc/1/status";
  const [ofChart, ofImage] = await Promise.all(
    ["vault", "wiki"].map((name) => kubectl(`-n ${name} exec deployment/${name} -- ${filters}`)),
  );
  expect(ofChart).toBe(ofImage);
  expect(ofChart).not.toBe(await site.on("guest", filters));
});

test("a peer reaches the mesh", async () => {
  const roaming = await site.on("workstation", "pulumi stack output roaming --show-secrets --json");
  const configuration = (JSON.parse(roaming) as { laptop: string }).laptop
    .replaceAll("home.example.org", guest)
    .replace(/^(Address|DNS|MTU) .*\n/gm, "");
  await visitor.sh(`wireguard-go wg-visitor &>/dev/null; wg setconf wg-visitor <(printf %s ${quote(configuration)})
    ip address add 10.66.0.100/25 dev wg-visitor; ip link set wg-visitor up`);
  onTestFinished(async () => void (await visitor.sh("ip link delete wg-visitor")));
  await expectStatus(200, ["http://10.66.0.2:8099/", webApp(`blog.${domain}`, "10.66.0.1")]);
});

test("the rules return after a flush, without a run", async () => {
  await site.on("guest", "nft flush ruleset");
  await expectSideDoors("dropped");
});

// Broken by: --fail-open.
test("without the enforcer, even an admitted connection is dropped; `status` names it, and `up` repairs it", async () => {
  await kubectl("-n kube-system delete daemonset kube-network-policies --cascade=foreground");
  expect(await connections(site, "hub", { db: "db.db:8080" })).toEqual({ db: "dropped" });
  expect(await croft("status")).toMatch(/guest.*kube-network-policies is not running/);
  await site.up();
  await expectPublished();
  expect(await croft("status")).not.toContain("kube-network-policies");
});

test("the applications keep answering while the API is down", async () => {
  const manifests = "/etc/kubernetes/manifests";
  await site.on("solo", `mv ${manifests}/kube-apiserver.yaml /root`);
  await expectStatus(0, [`https://${solo}:6443/livez`]);
  for (let second = 0; second < 60; second++) {
    expect(await visitor.status(loggedIn(webApp(`wiki.${domain}`)))).toBe(200);
    await visitor.sh("sleep 1");
  }
  await expectPublished();
  await site.on("solo", `mv /root/kube-apiserver.yaml ${manifests}`);
});

test("after a power cut, the firewall is up before the network, and everything comes back", async () => {
  await site.lab("fault", "crash", "solo", "guest");
  await site.lab("fault", "start", "solo", "guest");
  const since = async (unit: string) =>
    Number(
      await site.on("guest", `systemctl show --value -p ActiveEnterTimestampMonotonic ${unit}`),
    );
  expect(await since("croft-firewall")).toBeGreaterThan(0);
  expect(await since("croft-firewall")).toBeLessThan(await since("network-pre.target"));
  await arrange();
  await expectPublished();
  await expectSideDoors("dropped");
  await expectConnections(site, nodes, "dropped");
});

test("the check of an upgrade reaches an isolated release", async () => {
  declare(true, {
    // Another image that has Perl.
    "releases.wiki.image": `registry.k8s.io/kube-proxy:${kubernetes.version}`,
    "releases.wiki.environment": { STATUS: "503" },
  });
  expect((await site.tryUp()).output).toContain(`https://wiki.${domain} gives error 503 after`);
});

// Broken by: leaving the enforcer's table on the node.
test("turning them off keeps the pods and leaves no rule", async () => {
  const pods = await releasePods();
  declare(false);
  await site.up();
  expect(await releasePods()).toBe(pods);
  expect(await kubectl("get networkpolicies -A -o name")).toBe("");
  const leftovers =
    "{ iptables-save; ip6tables-save; nft list tables; } | grep -E 'NFQUEUE|fe80|network-policies|inet croft$' || :";
  for (const host of ["solo", "guest"]) expect(await site.on(host, leftovers)).toBe("");
  await expectConnections(site, nodes, "open");
  expect(await site.preview()).toEqual([]);
});
