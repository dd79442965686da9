/**
 * The twin of a site that has a NAS, a Borg server, an ACME CA, a NUT server and dynamic DNS. Test
 * servers at their addresses record every connection; they do not speak those protocols.
 */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { removeFirewall } from "#lab/twin/firewall";
import { twinNetwork } from "#lab/twin/plan";
import { hostKey } from "../../support/stacks";
import { connections } from "../support/connections";
import { counter } from "../support/images";
import { OutsideWorld } from "../support/outside-world";
import { addressIn, kubernetes } from "../support/own-site";
import { serving } from "../support/policy-site";
import { LabSite } from "../support/site";

const stack = "isolated";
const workstation = "192.168.213.2";
const real = {
  nas: "192.168.213.5",
  one: "192.168.213.11",
  two: "192.168.213.12",
  resolver: "192.168.213.53",
  undeclared: "192.168.213.77",
  router: "198.51.100.10",
  borg: "198.51.100.20",
  /** Hosted services, which the firewall does not block. */
  internet: "198.51.100.30",
};
const inventory = {
  site: stack,
  defaults: 2027,
  classes: { box: { architecture: "amd64" } },
  hosts: {
    one: {
      class: "box",
      roles: ["control-plane", "worker"],
      address: real.one,
      mesh: "10.66.0.11",
    },
    two: { class: "box", address: real.two, mesh: "10.66.0.12" },
  },
  neighbours: { nas: { address: real.nas } },
  peers: { phone: { mesh: "10.66.0.100" } },
  mesh: {
    kind: "wireguard",
    network: "10.66.0.0/24",
    endpoint: "home.test",
    dynamicDns: {
      provider: `https://${real.internet}/nic/update`,
      username: "me",
      checkIp: `http://${real.internet}/`,
    },
  },
  dns: { upstream: [real.resolver] },
  kubernetes,
  nfs: { host: "nas", directory: "/volume1/home", mountPoint: "/srv/home" },
  web: {
    domain: "apps.test",
    from: "home",
    certificates: "letsencrypt",
    acme: { server: `https://${real.internet}/directory` },
    pages: { router: `http://${real.router}` },
  },
  backups: {
    to: `ssh://me@${real.borg}/./home`,
    hostKey: hostKey("borg"),
    folders: ["/etc/ssh"],
    releases: { counter: {} },
  },
  ups: { server: `ups@${real.nas}` },
  releases: {
    counter: { ...counter, page: { name: "counter", port: 8080 } },
    sync: serving("one", 8080),
    hub: { ...serving("one", 8099), network: "host", user: 1000 },
  },
};

const world = new OutsideWorld();
let site: LabSite;
let output: string;
beforeAll(async () => {
  await world.start(workstation, Object.values(real), [22, 53, 80, 443, 2049, 3493]);
  LabSite.declare(stack, stringify(inventory));
  const done = await LabSite.unopened(stack).run(
    "node",
    ["dist/lab/main.js", "--stack", stack],
    2400,
  );
  output = done.stdout + done.stderr;
  expect(done.code, output.slice(-4000)).toBe(0);
  site = await LabSite.open(stack);
});
afterAll(async () => {
  await LabSite.remove(stack);
  world.stop();
});

/** Those of the endpoints to which a host can connect. */
async function reachable(host: string, endpoints: readonly string[]): Promise<string[]> {
  const attempts = endpoints.map(
    (endpoint) =>
      `if timeout 5 bash -c ': </dev/tcp/${endpoint.replace(":", "/")}'; then echo ${endpoint}; fi`,
  );
  return (await site.on(host, attempts.join("\n"))).split("\n").filter(Boolean);
}

test("the lab says which endpoints it replaces or drops", () =>
  expect(output.match(/(?<=twin: )\S+/g)).toEqual([
    "nfs.host",
    "neighbours.nas.address",
    "mesh.dynamicDns",
    "web.certificates",
    "web.pages.router",
    "backups.to",
    "ups.server",
  ]));

test("the application is served and backed up, and no real server is contacted", async () => {
  const status = (name: string) =>
    site.on(
      "two",
      `curl -sk -m 10 -o /dev/null -w '%{http_code}' --connect-to ::${addressIn(stack, 101)}: https://${name}.apps.test/ || :`,
    );
  await expect.poll(() => status("counter"), { timeout: 60_000 }).toBe("200");
  expect(await status("router")).toBe("502");
  // The other host sees the volume, as it would on the NAS.
  expect(await site.on("two", "find /srv/home/volumes/counter -type f")).toContain("/data/");
  await site.on(
    "workstation",
    `node dist/program/croft.js backup --release counter --stack ${stack}`,
  );
  expect(await site.on("one", "ls /croft-twin/backups")).toBe("one\ntwo\n");
  expect(await site.preview()).toEqual([]);
  expect(world.connections).toEqual([]);
});

test("pods reach the internet only if the lab is told so, also from a node's network", async () => {
  const targets = { internet: `${real.internet}:443`, resolver: `${real.resolver}:53` };
  const tried = () =>
    Promise.all(["sync", "hub"].map((release) => connections(site, release, targets)));
  const offline = { internet: expect.not.stringMatching(/^open$/), resolver: "open" };
  expect(await tried()).toEqual([offline, offline]);

  await site.in(process.cwd(), { CROFT_LAB_PODS_ONLINE: "true" }).lab("hosts");
  const online = { internet: "open", resolver: "open" };
  expect(await tried()).toEqual([online, online]);
});

test("hosts reach their resolvers and package sources, but not the real site", async () => {
  const own = createServer((socket) => socket.destroy()).listen(0, workstation);
  onTestFinished(() => void own.close());
  await once(own, "listening");
  const open = [`${real.resolver}:53`, `${real.internet}:443`];
  const all = [
    ...open,
    `${real.nas}:2049`,
    `${real.one}:22`,
    `${real.resolver}:80`,
    `${real.undeclared}:80`,
    `${real.router}:80`,
    `${real.borg}:22`,
    `${workstation}:${(own.address() as AddressInfo).port}`,
  ];
  expect(await reachable("one", all)).toEqual(open);
  await site.on("two", "apt-get -q --error-on=any update && apt-get -q download hello");

  // A reboot of the workstation removes the rules, which were all that kept the hosts away.
  await removeFirewall(twinNetwork(stack));
  expect(await reachable("two", all)).toEqual(all);
  await site.lab("fault", "crash", "two");
  await site.lab("fault", "start", "two");
  expect(await reachable("two", all)).toEqual(open);
});
