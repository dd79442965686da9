/**
 * The site gets DNS servers and loses them again. The test plays the router, on port 53 of the
 * hosts' gateway, and needs the right to that port. Not proved here: DHCP, a boot, and
 * systemd-resolved.
 */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { catalogue } from "#artifacts/catalogue";
import { LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");

function withNames(): string {
  const document = parseDocument(before);
  document.set("dns", {});
  // The asker's own policy admits nothing, and is to have no effect.
  document.setIn(["kubernetes", "networkPolicies"], false);
  document.set("neighbours", { nas: { address: "10.77.0.5" } });
  document.set("web", {
    domain: "pages.internal",
    certificates: "own",
    pages: { files: "http://10.77.0.5:5000" },
  });
  document.deleteIn(["releases", "visits", "expose"]);
  document.setIn(["releases", "visits", "page"], { name: "visits", service: "visits", port: 80 });
  document.setIn(["kubernetes", "serviceAddresses"], ["10.77.0.241"]);
  document.setIn(["releases", "visits", "address"], "10.77.0.241");
  // An image with a shell that the lab has.
  const image = catalogue().find(({ name }) => name === "flannel")!.source;
  document.setIn(["releases", "asker"], {
    namespace: "asker",
    chart: "test/lab/support/asker",
    values: { image },
  });
  return document.toString();
}

/** Answers every question with 192.0.2.99. @see RFC 1035, section 4.1 */
const router = createSocket("udp4", (query, { port, address }) => {
  const header = Buffer.from("81800001000100000000", "hex");
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const answer = Buffer.from("c00c00010001000000000004c0000263", "hex");
  router.send([query.subarray(0, 2), header, question, answer], port, address);
});

const servers = { gate: "10.77.0.10", node1: "10.77.0.11" };
const names = {
  "gate.lab.internal": "10.77.0.10",
  "node1.lab.internal": "10.77.0.11",
  "node2.lab.internal": "10.77.0.12",
  "node3.lab.internal": "10.77.0.13",
  "nas.lab.internal": "10.77.0.5",
  "visits.lab.internal": "10.77.0.241",
  "visits.pages.internal": "10.77.0.10",
  "files.pages.internal": "10.77.0.10",
  // The router's.
  "printer.lab.internal": "192.0.2.99",
  "below.visits.pages.internal": "192.0.2.99",
};
const all = Object.keys(names)
  .map((name) => `${name}.`)
  .join(" ");
const client = "node3";

let site: LabSite;
let kubeadms: string;
const fieldsOn = async (host: string, text: string) =>
  (await site.on(host, text)).match(/\S+/g) ?? [];
const corefile = async () =>
  (
    await fieldsOn(
      "workstation",
      "kubectl -n kube-system get cm coredns -o 'jsonpath={.data.Corefile}'",
    )
  ).join(" ");
const inPod = (asked: string) =>
  fieldsOn(
    "workstation",
    `kubectl -n asker exec asker -- getent ahostsv4 ${asked} | awk '/STREAM/ { print $1 }'`,
  );

beforeAll(async () => {
  site = await LabSite.open();
  await once(router.bind(53, "10.77.0.1"), "listening");
  kubeadms = await corefile();
  await site.on(
    client,
    "apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends bind9-dnsutils",
  );
});
afterAll(async () => {
  router.close();
  if (readFileSync(inventory, "utf8") !== before) {
    writeFileSync(inventory, before);
    await site.up();
  }
  await site.on("workstation", "kubectl delete namespace asker --ignore-not-found");
  await site.on(client, "apt-get -qy purge bind9-dnsutils");
});

test("two hosts answer; the next preview is empty, and warns of a NetworkPolicy", async () => {
  writeFileSync(inventory, withNames());
  // Puts MetalLB into the mirror.
  await site.lab("hosts");
  await site.up();
  expect(JSON.parse(await site.output("dns"))).toEqual(servers);
  const { steps, remarks } = await site.previewWithRemarks();
  expect(steps).toEqual([]);
  expect(remarks.map(({ text }) => text).filter((text) => text.includes("NetworkPolicy"))).toEqual([
    expect.stringContaining("releases.asker: flannel enforces no NetworkPolicy"),
  ]);
});

test.each(Object.values(servers))(
  "%s knows all names, and asks the router for others",
  async (at) => {
    const dig = (asked: string) => fieldsOn(client, `dig +short @${at} ${asked}`);
    expect(await dig(all)).toEqual(Object.values(names));
    expect(await dig("example.org")).toEqual(["192.0.2.99"]);
    expect(await dig("+tcp -x 10.77.0.10")).toEqual(["gate.lab.internal."]);
    expect(await dig("visits.pages.internal AAAA")).toEqual([]);
  },
);

test("CoreDNS has kubeadm's configuration and one more block", async () =>
  expect(await corefile()).toBe(
    `${kubeadms} lab.internal:53 pages.internal:53 { cache 30 forward . 10.66.0.10 10.66.0.11 }`,
  ));

test("a pod finds them all and the cluster's own, whatever its policy says", async () => {
  await expect
    .poll(() => inPod(all), { timeout: 240_000, interval: 5000 })
    .toEqual(Object.values(names));
  expect(await inPod("kubernetes.default.svc.cluster.local.")).toEqual(["10.96.0.1"]);
});

test("a stopped server shows in the preview, and pods ask the other", async () => {
  await site.on("gate", "systemctl stop croft-dns.service");
  expect((await site.preview()).map(({ op, name }) => `${op} ${name}`)).toEqual([
    "update dns-gate",
  ]);
  expect(await inPod("uncached.lab.internal.")).toEqual(["192.0.2.99"]);
});

test("without `dns`, nothing of it is left", async () => {
  writeFileSync(inventory, before);
  await site.up();
  expect(await site.preview()).toEqual([]);
  expect(await corefile()).toBe(kubeadms);
  for (const host of Object.keys(servers))
    expect(await fieldsOn(host, "pgrep -x dnsmasq; ls /etc/croft/dns 2>/dev/null; true")).toEqual(
      [],
    );
});
