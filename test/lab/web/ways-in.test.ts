/**
 * From `init` with a domain to a certificate from Pebble, a tunnel and Tailscale. Each test
 * continues where the one before has ended. Simulated: the DNS provider, by a script; a tunnel's
 * connector, by a TCP proxy; Tailscale's servers, by its test control server.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { twinNetwork } from "#lab/twin/plan";
import { quote } from "#provider/shell-file";
import { AcmeServer } from "../support/acme-server";
import { confirmUpdate, notes, passphrase, RecoverySite } from "../support/recovery";
import { ensureTailscale, Tailnet } from "../support/tailnet";

const stack = "ways-in";
const site = new RecoverySite(stack, ["nuc", "nas", "phone"]);
const { addressOf, croft, kubectl } = site;
const [nuc, nas] = [addressOf("nuc"), addressOf("nas")];
const { gateway } = twinNetwork(stack);
const domain = "home.example.org";
const hook = "/usr/local/bin/dns-hook";
const folder = mkdtempSync(join(tmpdir(), "croft-ways-in-"));
const long = { timeout: 1_800_000 };
const soon = { timeout: 180_000, interval: 2000 };

let server: AcmeServer | undefined;
beforeAll(async () => {
  await ensureTailscale();
  await site.create({ web: { domain, certificates: "letsencrypt", dnsProvider: "exec" } });
  server = await AcmeServer.start(gateway, nuc, folder);
  await site.machines.on("nuc", `printf %s ${quote(server.dnsHook)} >${hook}; chmod +x ${hook}`);
  await site.machines.on(
    "phone",
    "apt-get -qq update; apt-get -qq install curl iptables >/dev/null",
  );
});
afterAll(async () => {
  server?.stop();
  rmSync(folder, { recursive: true });
  await site.remove();
});

const pebble = () => ({
  "web.acme": { server: server!.directory, authority: server!.authority },
  "web.dnsResolvers": [server!.resolver],
});
const setSecret = (name: string, value: string) =>
  site.user.type(
    `echo ${value} | PULUMI_CONFIG_PASSPHRASE=${quote(passphrase)} npx croft secret set ${name}`,
  );

/**
 * The status of a request from the phone, which trusts only Pebble's root.
 * @param place a host name and a path
 */
const statusOf = (place: string, options = "") =>
  site.machines.on(
    "phone",
    `curl -s --noproxy '*' -m 10 -o /dev/null -w '%{http_code}' --cacert /root/pebble.pem ${options} ${quote(`https://${place}`)} || :`,
  );
const atHome = (place: string, options = "") =>
  statusOf(place, `--connect-to ::${nuc}:443 ${options}`);
const throughTunnel = (place: string, options = "") =>
  statusOf(place, `-k --connect-to ::${nuc}:9443 ${options}`);

/** What the site's first DNS server answers. */
const resolved = (name: string) =>
  site.machines.on(
    "workstation",
    `node -e 'const r = new dns.Resolver(); r.setServers(["${nuc}"]); r.resolve4("${name}", (_, found) => console.log(found?.sort().join() ?? "none"))'`,
  );

test(
  "`init` asks for the domain, `up` for the token, and the start page gets a certificate",
  long,
  async () => {
    await site.init(["nuc", "nas"], "", [
      ["Your domain [none]", "example.org"],
      [`[${domain}]`, ""],
      ["DNS provider [cloudflare]", "exec"],
    ]);
    site.edit({
      ...pebble(),
      "releases.wiki": notes("1Gi", { page: { name: "wiki", port: 8080 }, groups: [104, 44] }),
    });
    const first = await site.user.type(
      "! npx croft up",
      ["New passphrase", passphrase],
      ["Repeat it:", passphrase],
      [`EXEC_PATH, for the certificate of ${domain}:`, hook],
      [confirmUpdate[0], "no"],
    );
    expect(first).not.toContain(hook);
    // Pebble's DNS server has an address for every name.
    expect(first).toContain(`${domain} itself, which hides its public website from the home`);
    // It names no servers of a zone, which lego could wait for.
    await setSecret("lego:LEGO_DNS_PROPAGATION_DISABLE_ANS", "true");
    await setSecret("lego:EXEC_SEQUENCE_INTERVAL", "1");
    await site.up();

    await site.machines.on("phone", `curl -sSk --noproxy '*' ${server!.root} >/root/pebble.pem`);
    await expect.poll(() => atHome(domain), soon).toBe("200");
    expect(await atHome(`wiki.${domain}`)).toBe("200");
    expect(await resolved(domain)).toBe(`${nuc},${nas}\n`);
    expect(await site.expectEmptyPreview()).not.toContain("hides");
  },
);

test("a container has its supplementary groups", async () => {
  expect(await kubectl("-n wiki exec deployment/wiki -c wiki -- id -G")).toBe("1000 44 104\n");
});

const proxy = `import asyncio, signal, sys
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
async def copy(source, sink):
    while data := await source.read(65536): sink.write(data)
    sink.close()
async def serve(source, sink):
    origin = await asyncio.open_connection("tunnel.croft-web", 443)
    await asyncio.gather(copy(source, origin[1]), copy(origin[0], sink))
async def main(): await (await asyncio.start_server(serve, port=8080)).serve_forever()
asyncio.run(main())`;

test("a tunnel reaches only the public routes, with their logins", long, async () => {
  const open = { port: 8080, from: "internet" };
  site.edit({
    "web.tunnel": "connector",
    "web.users": ["me"],
    "web.startPage": false,
    "releases.connector": {
      ...{ image: applicationRecipes.python.image, command: ["python3", "-c", proxy], user: 1000 },
      ...{ ports: [8080], memory: "64Mi", expose: { port: 9443, servicePort: 8080 } },
    },
    "releases.blog": notes("1Gi", {
      page: [
        { ...open, name: "@" },
        { name: "@", path: "/admin", port: 8080 },
        { ...open, name: "diary", login: { except: ["/feed"] } },
        { ...open, name: "wiki", path: "/shared" },
      ],
    }),
  });
  await setSecret("webPassword.me", "a-password-of-the-test");
  expect(await croft("up --yes")).toMatch(/EXPOSES.* https:\/\/home.example.org\/ to the internet/);
  await kubectl("-n croft-web rollout status daemonset/croft-web --timeout=300s");
  await kubectl(
    `-n wiki create ingress foreign --class croft-web --rule 'foreign.${domain}/*=wiki:8080'`,
  );
  await expect.poll(() => atHome(`foreign.${domain}`), soon).toBe("200");

  const expected = {
    [domain]: "200",
    [`${domain}/administrator`]: "200",
    [`${domain}/admin`]: "403",
    [`${domain}/admin/users`]: "403",
    [`diary.${domain}`]: "401",
    [`diary.${domain}/feed`]: "200",
    [`wiki.${domain}`]: "403",
    [`wiki.${domain}/shared`]: "200",
    [`foreign.${domain}`]: "403",
    [`unknown.${domain}`]: "403",
  };
  const forged = [
    `X-Forwarded-For: ${nas}`,
    `X-Real-Ip: ${nas}`,
    `X-Forwarded-Host: wiki.${domain}`,
    "X-Forwarded-Prefix: /feed",
  ];
  for (const options of ["", forged.map((header) => `-H ${quote(header)}`).join(" ")]) {
    const statuses: Record<string, string> = {};
    for (const place of Object.keys(expected))
      statuses[place] = await throughTunnel(place, options);
    expect(statuses).toEqual(expected);
  }
  expect(await throughTunnel(domain, `-H 'Host: wiki.${domain}'`)).toBe("403");
  expect(await throughTunnel(`${domain}/posts/../admin`, "--path-as-is")).toBe("403");
  expect(await throughTunnel(`diary.${domain}`, "-u me:a-password-of-the-test")).toBe("200");
  expect([await atHome(`${domain}/admin`), await atHome(`wiki.${domain}`)]).toEqual(["200", "200"]);
  await kubectl("-n wiki delete ingress foreign");
  await site.expectEmptyPreview();
});

test("its connector reaches nothing else of the site", async () => {
  const [traefik] = (
    await kubectl("-n croft-web get pods -o 'jsonpath={.items[*].status.podIP}'")
  ).split(" ");
  const targets = [
    "tunnel.croft-web:443",
    `${traefik}:8443`,
    `${traefik}:8000`,
    `${nuc}:443`,
    `${nas}:443`,
    "wiki.wiki:8080",
    "blog.blog:8080",
  ];
  const probe = `import socket, sys
for target in sys.argv[1:]:
    host, port = target.split(":")
    try: socket.create_connection((host, port), 3); print(target)
    except TimeoutError: pass`;
  expect(
    await kubectl(
      `-n connector exec deployment/connector -- python3 -c ${quote(probe)} ${targets.join(" ")}`,
    ),
  ).toBe("tunnel.croft-web:443\n");
});

test(
  "a phone that is away resolves and opens a private web app through Tailscale",
  long,
  async () => {
    const tailnet = new Tailnet(site.machines, addressOf("phone"));
    await tailnet.start("phone", domain, nuc);
    const [documented] = /^ *sudo (tailscale up .*)/m
      .exec(readFileSync("docs/guides/remote-access.md", "utf8"))!
      .slice(1);
    const up = documented!.replace("192.168.1.11", nuc).replace("192.168.1.12", nas);
    await tailnet.join("nuc", up);
    // Of the home, only Tailscale's own UDP port is left to it.
    await site.machines.on(
      "phone",
      `for match in '-p tcp' '-p udp --dport 53'; do iptables -A OUTPUT -o eth0 -d ${nuc},${nas} $match -m conntrack --ctstate NEW -j REJECT; done`,
    );
    expect(await atHome(`wiki.${domain}`)).toBe("000");
    await tailnet.join("phone", "tailscale up --accept-routes");
    await expect.poll(() => statusOf(`wiki.${domain}`), soon).toBe("200");
    expect(await statusOf(`wiki.${domain}`, `--connect-to ::${nas}:443`)).toBe("200");
    await site.expectEmptyPreview();

    // The host now takes Tailscale's resolver, and Traefik sees the phone's own address, as it does
    // behind a load balancer.
    await tailnet.join(
      "nuc",
      `${up.replace(" --accept-dns=false", "")} --snat-subnet-routes=false`,
    );
    await expect
      .poll(() => site.machines.on("nuc", "cat /etc/resolv.conf"), soon)
      .toContain("100.100.100.100");
    await expect.poll(() => atHome(`wiki.${domain}`), soon).toBe("403");
    site.edit({ "web.homeNetworks": ["100.64.0.0/10"] });
    expect(await croft("up --yes")).toContain("admit 100.64.0.0/10 to the private web apps");
    await expect.poll(() => atHome(`wiki.${domain}`), soon).toBe("200");
    expect(await site.rows(["wiki"], "from the pod")).toEqual({ wiki: ["from the pod"] });
    await site.expectEmptyPreview();
    await tailnet.join("nuc", up);
  },
);

test(
  "a site moves from home.internal, and keeps its names while the token is wrong",
  long,
  async () => {
    site.edit({
      web: { domain: "home.internal", certificates: "own" },
      "releases.blog": undefined,
      "releases.connector": undefined,
      "releases.wiki.environment": {
        URL: "https://wiki.home.internal",
        FILES: "nas.home.internal",
      },
    });
    await site.up();
    const expectFormerNames = async () => {
      expect(await resolved("wiki.home.internal")).toBe(`${nuc},${nas}\n`);
      for (const name of ["wiki.home.internal", "home.internal"])
        await expect.poll(() => atHome(name, "-k"), soon).toBe("200");
    };
    await expectFormerNames();

    site.edit({ web: { domain, certificates: "letsencrypt", dnsProvider: "exec" } });
    site.edit(pebble());
    await setSecret("lego:EXEC_PATH", "/bin/false");
    // Pebble remembers for a while that the account has proved the domain.
    await site.machines.on("nuc", "rm -r /var/lib/croft/acme");
    const failed = await croft("! up --yes");
    expect(failed).toContain("The web apps keep their present names");
    expect(failed).toMatch(/releases.wiki.environment.URL: .*write wiki.home.example.org/);
    expect(failed).not.toContain("environment.FILES");
    await expectFormerNames();

    await setSecret("lego:EXEC_PATH", hook);
    site.edit({ "releases.wiki.environment.URL": `https://wiki.${domain}` });
    await site.up();
    await expect.poll(() => statusOf(`wiki.${domain}`), soon).toBe("200");
    // No web app has the domain itself now.
    expect(await atHome(domain)).toBe("000");
    await site.expectEmptyPreview();
  },
);
