/**
 * Who reaches which web app: from the internet, from home, and from a phone in the mesh, through a
 * rented server and through the home's router. All machines are in one network, and dropped packets
 * keep the phone away from the home. So it is in a foreign network with the home's addresses. Not
 * proved here: a real router, phone, Authelia or DNS provider, and IPv6.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import {
  addresses,
  declare,
  declareAllMachines,
  domain,
  DynDnsProvider,
  echoServer,
  gateway,
  stack,
  tryAllPorts,
} from "../support/access-site";
import { AcmeServer } from "../support/acme-server";
import { withBrowser } from "../support/browser";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const { edge, gate, node, phone, router } = addresses;
/** A second address of the phone, which is not private. */
const stranger = "198.51.100.7";
const me = "-u me:lab-webPassword.me";
/** The kubelet refreshes a mounted Secret within two minutes. */
const patiently = { timeout: 180_000, interval: 2000 };
const provider = new DynDnsProvider();

let site: LabSite;
const give = (host: string, path: string, text: string) =>
  site.on(host, `echo ${Buffer.from(text).toString("base64")} | base64 -d >${path}`);

beforeAll(async () => {
  declareAllMachines();
  site = await LabSite.bare(stack);
  declare();
  await site.lab("fault", "partition", "phone", "gate,node");
  await give("gate", "/root/echo.py", echoServer);
  await site.on("gate", "systemd-run --quiet --collect --unit test-echo python3 /root/echo.py");
  await site.on("edge", `ip route replace ${stranger} via ${phone}`);
  await site.on(
    "phone",
    `ip address replace ${stranger}/32 dev eth0 && apt-get -q update &&
     DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends wireguard-tools wireguard-go openresolv`,
  );
  await site.up();
  await give("phone", "/root/site.pem", await site.output("webAuthority"));
}, 1_800_000);
afterAll(async () => {
  await LabSite.remove(stack);
  provider.stop();
});

/** The output of curl on the phone. @param target "blog/path" */
function curl(target: string, options: string): Promise<string> {
  const url = `https://${target.replace(/\/|$/, `.${domain}/`)}`;
  const usual = "-s --max-time 10 --path-as-is --cacert /root/site.pem";
  return site.on("phone", `curl ${usual} ${options} '${url}' || true`);
}
const codeOnly = "-o /dev/null -w '%{http_code}'";
const viaEdge = `--interface ${stranger} --connect-to ::${edge}:`;
const fromOutside = (target: string, options = "") =>
  curl(target, `${viaEdge} ${codeOnly} ${options}`);

/** The output of a preview, which must end with this code. */
async function previewText(code: "passes" | "fails"): Promise<string> {
  const done = await site.run("pulumi", ["preview", "--non-interactive", "--color=never"]);
  expect(done.code === 0 ? "passes" : "fails", done.stdout + done.stderr).toBe(code);
  return done.stdout + done.stderr;
}

test("a client outside gets the public app, 403 for private ones and 401 for a login", async () => {
  await expect.poll(() => fromOutside("blog"), patiently).toBe("200");
  await expect.poll(() => fromOutside("notes", me), patiently).toBe("200");
  expect(await fromOutside("photos")).toBe("403");
  expect(await fromOutside("nas")).toBe("403");
  expect(await fromOutside("notes")).toBe("401");
  expect(await fromOutside("notes", "-u guest:lab-webPassword.me")).toBe("401");
  // The application sees no password.
  expect(await curl("echo", `${viaEdge} ${me}`)).toBe("- - -");
  const atHome = `curl -sk ${codeOnly} --connect-to ::${node}: https://photos.${domain}/`;
  expect(await site.on("gate", atHome)).toBe("200");
  expect(await site.preview()).toEqual([]);
});

test("neither a header nor the rented server makes a client count as being at home", async () => {
  for (const header of ["X-Forwarded-For", "X-Real-Ip"])
    expect(await fromOutside("photos", `-H '${header}: 192.168.1.5'`)).toBe("403");
  // From the phone's private address, as a neighbour at the provider has one.
  const neighbour = `--connect-to ::${edge}: ${codeOnly}`;
  expect(await curl("blog", neighbour)).toBe("200");
  expect(await curl("photos", neighbour)).toBe("403");
  expect(await curl("nas", neighbour)).toBe("403");
  // The PROXY header names that private address too. It is taken for the beginning of TLS, so no
  // request is made.
  expect(await curl("photos", `${neighbour} --haproxy-protocol`)).toBe("000");
  const plain = `curl -s ${codeOnly} ${viaEdge} http://photos.${domain}/`;
  expect(await site.on("phone", plain)).toBe("301");
});

test("an exempt path needs no login, and opens no other", async () => {
  expect(await fromOutside("notes/livez")).toBe("200");
  expect(await fromOutside("echo/api/a%20b/c.txt?d=../e")).toBe("200");
  const others = ["x", "/..", "/../readyz", "/%2e%2e/", "/..%2f", "%2f..", "/..;/", "/..%5c"];
  for (const rest of [...others, "/%252e%252e/", "/.%09./", "/%c0%ae%c0%ae/"])
    for (const exempt of ["notes/livez", "echo/api"])
      expect.soft(await fromOutside(exempt + rest), exempt + rest).toBe("401");
});

test("a browser logs in once", async () => {
  const authority = await site.output("webAuthority");
  await withBrowser({ domain, address: edge, authority }, async (page) => {
    await page.goto(`https://me:lab-webPassword.me@notes.${domain}/`);
    expect(await page.innerText("p")).toMatch(/served by notes$/);
    expect((await page.goto(`https://notes.${domain}/?again`))?.status()).toBe(200);
  });
});

test("exactly what the output `exposure` lists is open from outside", async () => {
  const exposure = JSON.parse(await site.output("exposure")) as Record<string, { login: boolean }>;
  // A closed port and one without a listener look the same over UDP, so the server notes what
  // passes its firewall.
  await site.on(
    "edge",
    `nft 'table ip test { set seen { type inet_service; flags dynamic; }; chain input { type filter hook input priority 0;
       ip saddr ${phone} meta l4proto udp add @seen { udp dport }; }; }'
     systemd-run --quiet --collect --unit test-unlisted python3 -m http.server 8071`,
  );
  await give("phone", "/root/ports.py", tryAllPorts);
  const tcp = (await site.on("phone", `python3 /root/ports.py ${edge}`)).match(/\d+/g)!;
  const udp = await site.on("edge", "nft list set ip test seen; nft delete table ip test");
  const found: Record<string, boolean | undefined> = {};
  for (const port of tcp) found[`edge:${port}/tcp`] = undefined;
  for (const port of /elements = \{(.*?)\}/s.exec(udp)![1]!.match(/\d+/g)!)
    found[`edge:${port}/udp`] = undefined;
  for (const target of ["blog/", "photos/", "notes/", "notes/livez", "nas/", "echo/", "echo/api"]) {
    const code = await fromOutside(target);
    if (code !== "403") found[`https://${target.replace("/", `.${domain}/`)}`] = code === "401";
  }
  const listed = Object.entries(exposure).map(([key, { login }]) => [
    key,
    key.startsWith("https:") ? login : undefined,
  ]);
  expect(found).toStrictEqual(Object.fromEntries(listed));
  const status = await statusOf(site);
  expect(status.exposure).toEqual(exposure);
  expect(status.layers["pages"]).toEqual({ state: "ok", summary: "6 of 6 web apps answering" });
});

test("a preview shows a change of the exposure, and warns of an app that becomes public by `web.from`", async () => {
  onTestFinished(() => declare());
  declare({ web: { from: "internet" } });
  const text = await previewText("passes");
  expect(text).toMatch(/\+ https:\/\/photos\.apps\.test\/ *: \{/);
  expect(text).toContain(
    `EXPOSES: publish https://photos.${domain}/ to the internet, without a login`,
  );
});

test("a login without users, and a user without a password, are refused", async () => {
  onTestFinished(() => declare());
  declare({ web: { users: undefined } });
  expect(await previewText("fails")).toContain("releases.notes.page.login: nobody could log in");
  declare({ web: { users: ["me", "aunt"] } });
  expect(await previewText("fails")).toContain("web.users: aunt has no password");
});

/** Sets the phone up with `croft peer`, and has it use the site's names. */
async function expectHomeFromPhone(): Promise<void> {
  const command = `node dist/program/croft.js peer phone --stack ${stack}`;
  const configuration = await site.on("workstation", command);
  await give("phone", "/etc/wireguard/home.conf", configuration);
  await site.on("phone", "wg-quick up home");
  onTestFinished(async () => void (await site.on("phone", "wg-quick down home")));
  await expect.poll(() => curl("photos", ""), patiently).toContain("served by photos");
  expect(await curl("nas", codeOnly)).toBe("200");
  const resolved = (name: string) => site.on("phone", `getent hosts ${name} | cut -d' ' -f1`);
  expect(await resolved("gate")).toBe("10.66.0.10\n");
  expect(await resolved("router.home.test")).toBe(`${router}\n`);
  expect(await curl("photos", `--max-time 3 --connect-to ::${node}: ${codeOnly}`)).toBe("000");
}

test("a peer outside opens the private app by its name, through the rented server", async () => {
  await expectHomeFromPhone();
  expect(await curl("photos", `--connect-to ::10.66.0.20: ${codeOnly}`)).toBe("200");
  // Other members of the mesh still get the home's addresses.
  const ask = `const r = new dns.Resolver(); r.setServers(["${gate}"]); r.resolve4("photos.${domain}", (e, a) => console.log(a[0]))`;
  expect(await site.on("workstation", `node -e '${ask}'`)).toBe(`${node}\n`);
});

test("it still does after the rules of a DNS server were flushed", async () => {
  await site.on("gate", "nft flush ruleset");
  await expect.poll(() => site.on("gate", "nft list tables"), patiently).toContain("croft_dns");
  await expectHomeFromPhone();
});

test("with `mesh.endpoint`, dynamic DNS names the router, and the peer gets in through that alone", async () => {
  const endpoint = "router.home.test";
  const dynamicDns = await provider.start();
  await give("gate", "/usr/local/share/ca-certificates/test.crt", provider.identity.certificate);
  await site.on("gate", "update-ca-certificates");
  declare({ mesh: { endpoint, dynamicDns } });
  const setPassword = (value: string) =>
    site.run("pulumi", ["config", "set", "--secret", "dynamicDnsPassword", value]);
  await setPassword("a wrong one");
  expect(await previewText("passes")).toContain(
    `The router at ${endpoint} must forward UDP port 51820 to gate (${gate}), for WireGuard.`,
  );
  const { code, output } = await site.tryUp();
  expect([code === 0, output]).toEqual([false, expect.stringContaining("badauth")]);
  await setPassword(provider.password);
  await site.up();
  expect(provider.records).toEqual(new Map([[endpoint, "198.51.100.1"]]));
  expect(await site.preview()).toEqual([]);

  provider.publicAddress = router;
  // It would look again within five minutes.
  await site.on("gate", "systemctl kill --signal=USR2 croft-dynamic-dns");
  await expect.poll(() => provider.records.get(endpoint), patiently).toBe(router);
  await site.on("phone", `echo ${provider.records.get(endpoint)} ${endpoint} >>/etc/hosts`);
  await site.on(
    "router",
    `sysctl -q net.ipv4.ip_forward=1; nft 'table ip router {
       chain in { type nat hook prerouting priority -100; ip daddr ${router} udp dport 51820 dnat to ${gate}; }
       chain out { type nat hook postrouting priority 100; ct status dnat masquerade; }; }'`,
  );
  await site.lab("fault", "partition", "phone", "edge,gate,node");
  try {
    await expectHomeFromPhone();
  } finally {
    await site.lab("fault", "unblock", "edge");
    await site.lab("fault", "partition", "phone", "gate,node");
  }
});

test("forward authentication vouches for the user, and private apps get certificates by ACME", async () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-access-"));
  const acme = await AcmeServer.start(gateway, edge, folder);
  onTestFinished(() => {
    acme.stop();
    rmSync(folder, { recursive: true });
  });
  declare({
    web: {
      certificates: "letsencrypt",
      acme: { server: acme.directory, authority: acme.authority },
      users: undefined,
      forwardAuth: { url: `http://${gate}:8070/auth` },
    },
    notes: { login: {} },
  });
  await site.up();
  await give("phone", "/root/site.pem", await site.on("workstation", `curl -skf ${acme.root}`));
  await expect.poll(() => fromOutside("photos"), patiently).toBe("403");
  await expect.poll(() => fromOutside("notes", me), patiently).toBe("302");
  expect(await fromOutside("notes/livez")).toBe("302");
  expect(await fromOutside("notes", "-b session=me")).toBe("200");
  const claiming = `${viaEdge} -H 'Remote-User: admin' -H 'Remote_User: admin'`;
  expect(await curl("echo", `${claiming} -b session=me`)).toBe("- me -");
  expect(await curl("echo/api", claiming)).toBe("- - -");
  expect((await statusOf(site)).layers["pages"]).toEqual({
    state: "ok",
    summary: "5 of 6 web apps answering, 1 not checked without access",
  });
  expect(await site.preview()).toEqual([]);
});
