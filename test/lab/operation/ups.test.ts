/**
 * Power outages, reported by NUT's dummy-ups, on a site whose database runs on a control plane and
 * has its files on another host's Ceph. The test creates this twin, and removes it. Each test
 * continues where the one before has ended, and the last prints figures for
 * docs/developers/benchmarks.md. Not proved here: that a real UPS cuts and restores its output, and
 * that firmware then starts the machines. The test does both.
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { type Figure, printFigures } from "#bench/figures";
import type { Report } from "#commands/status/report";
import { upsDashboard } from "#components/addons/monitoring/ups";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { Machines } from "../support/machines";
import { addressesIn } from "../support/own-site";
import { eventually, LabSite } from "../support/site";

const stack = "outage";
const at = (n: number) => addressesIn(stack, n);
const roles = {
  one: ["control-plane", "worker"],
  store: ["storage"],
  watch: ["monitoring"],
  spare: [],
};

/** dummy-ups reads it again and again. */
const readings = "/var/lib/ups.seq";
const reports = (status: string, runtime = 1500) =>
  `printf 'ups.status: ${status}\\nbattery.charge: 97\\nbattery.runtime: ${runtime}\\nups.load: 20\\n' >${readings}.new; ` +
  `chmod 644 ${readings}.new; mv ${readings}.new ${readings}`;

function declare(ups: object): void {
  const classes = Object.entries(roles).map(([name, roles]) => [
    name,
    { architecture: "amd64", roles },
  ]);
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: Object.fromEntries(classes) as object,
    hosts: {
      one: { class: "one", ...at(11) },
      store: { class: "store", ...at(12), disks: ["/dev/disk/by-id/croft-store-disk0"] },
      watch: { class: "watch", ...at(13) },
      spare: { class: "spare", ...at(14) },
    },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 2 },
    storage: { version: "20.2.4", replicas: 1, filesystem: { mountPoint: "/srv/home" } },
    monitoring: {},
    releases: { book: guestbook },
    ups,
  };
  LabSite.declare(stack, stringify(inventory));
}

const long = { timeout: 3_000_000 };
const patiently = { timeout: 300_000, interval: 3000 };

let site: LabSite;
let machines: Machines;
beforeAll(async () => {
  declare({ host: "watch", driver: "dummy-ups", port: readings, shutdownAfter: "45s" });
  site = await LabSite.bare(stack);
  machines = await Machines.of(stack);
}, long.timeout);
afterAll(() => LabSite.remove(stack));

const { croft, kubectl, rows } = bookOn(() => site, stack);

async function status() {
  const { layers, attention } = JSON.parse((await croft("status", "--json")).said) as Report;
  const all = attention.map(({ subject, problem }) => `${subject}: ${problem}`);
  return [layers["ups"]!.summary, ...all.filter((line) => /\bups\b/i.test(line))];
}

async function valuesOf(query: string): Promise<string[]> {
  const url = `http://10.66.0.13:9090/api/v1/query?query=${encodeURIComponent(query)}`;
  const { data } = JSON.parse(await site.on("watch", `curl -sf --noproxy '*' "${url}"`)) as {
    data: { result: { value: [number, string] }[] };
  };
  return data.result.map(({ value }) => value[1]);
}

async function cephFlags(): Promise<string[]> {
  const dump = await site.on("store", "cephadm shell -- ceph osd dump -f json 2>/dev/null");
  return (JSON.parse(dump) as { flags_set: string[] }).flags_set.filter((flag) => /^no/.test(flag));
}

test("a UPS that is not found fails the run, and the next run continues", long, async () => {
  const { code, remarks } = await site.tryUp();
  expect(code).not.toBe(0);
  expect(JSON.stringify(remarks)).toMatch(/croft-ups-driver.service is not running.*ups\.seq/);
  await site.on("watch", reports("OL"));
  await site.up();
  await site.lab("env");
  await site.quiet(300);
});

test("charge and runtime are in `status`, the dashboard and the alerts", long, async () => {
  const summary = (runtime: string) =>
    `on mains power, 97% charged, runtime ${runtime}; a shutdown takes up to 315 s`;
  await expect.poll(status, patiently).toEqual([summary("25 minutes")]);
  const queries = upsDashboard.panels.flatMap(({ queries }) => Object.values(queries));
  await expect
    .poll(async () => (await Promise.all(queries.map(valuesOf))).flat(), patiently)
    .toEqual(["0.97", "1500", "360", "0.2", "0"]);

  await site.on("watch", reports("OL", 300));
  await expect
    .poll(status, patiently)
    .toEqual([
      summary("5 minutes"),
      "ups: its runtime of 300 s is shorter than the 360 s that `shutdownAfter` and the shutdown need",
    ]);
  await expect
    .poll(() => valuesOf('ALERTS{alertname="UpsRuntimeShort"}'), patiently)
    .toEqual(["1"]);
  await site.on("watch", reports("OL"));

  const tests = readFileSync("test/lab/support/ups-alerts.yml").toString("base64");
  const run = `cd "$(mktemp -d)" && cp /etc/prometheus/croft/alerts.yml rules.yml &&
    echo ${tests} | base64 -d >tests.yml && promtool test rules tests.yml 2>&1`;
  expect(await site.on("watch", run)).toContain("SUCCESS");
});

// Broken by: a timer that the return of mains power does not reset.
test(
  "two flickers, which together last longer than `shutdownAfter`, change nothing",
  long,
  async () => {
    await rows("before the flickers");
    const containers = () => kubectl("get pods -o jsonpath={..containerStatuses[*].containerID}");
    const before = await containers();
    const flicker = `${reports("OB DISCHRG")}; sleep 25; ${reports("OL CHRG")}; sleep 20`;
    await site.on("watch", `${flicker}; ${flicker}`);
    for (const host of Object.keys(roles)) {
      const seen = await site.on(host, "journalctl -b -o cat -u croft-ups-monitor");
      expect(seen).toMatch(/on battery[^]*on line power[^]*on battery[^]*on line power/);
      expect(seen).not.toContain("power-fail shutdown");
    }
    expect(await containers()).toBe(before);
    expect(await site.preview()).toEqual([]);
  },
);

/** Adds rows until the host goes off, and notes each that the application has confirmed. */
async function startWriting(prefix: string): Promise<void> {
  const address = await kubectl("get service guestbook -o jsonpath={.spec.clusterIP}");
  const script = `n=0; while sleep 0.5; do n=$((n + 1))
    curl -sf --noproxy '*' --max-time 20 -o /dev/null --data-binary ${prefix}$n http://${address}:8080/ && echo ${prefix}$n
  done >/var/tmp/committed`;
  const text = Buffer.from(script).toString("base64");
  await site.on("one", `echo ${text} | base64 -d >/run/write.sh && systemd-run sh /run/write.sh`);
  await expect.poll(async () => (await committed()).length, patiently).toBeGreaterThan(3);
}

const committed = async () =>
  (await site.on("one", "cat /var/tmp/committed")).split("\n").filter(Boolean);

/** Expects that the hosts go off by themselves in this order. @returns when each did */
async function goOff(...order: readonly string[]): Promise<number[]> {
  const times: number[] = [];
  for (const host of order)
    times.push(await eventually(`${host} off`, 400, () => machines.offSince(host)));
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  return times;
}

const figures: Figure[] = [];

/** Does what the UPS and the firmware would, and expects the site back with all its rows. */
async function recovers(
  outage: string,
  [signal, off]: [number, number],
  ...hosts: readonly string[]
) {
  const began = Date.now();
  await site.lab("fault", "start", ...hosts);
  const found = await eventually("the guestbook", 1200, () => rows().catch(() => undefined));
  const seconds = [off - signal, Date.now() - began].map((ms) => ms / 1000);
  const confirmed = await committed();
  expect(confirmed.filter((row) => !found.includes(row))).toEqual([]);
  // Broken by: a storage host that goes off before the database has stopped.
  const log = await kubectl("logs deployment/db");
  expect(log).toContain("ready for connections");
  expect(log).not.toMatch(/crash recovery/i);

  await expect.poll(cephFlags, patiently).toEqual([]);
  // Containers share the kernel's boot ID, so the journal knows no earlier boot.
  const steps = `journalctl --since @${Math.floor(signal / 1000) - 1} -o cat -u croft-ups-shutdown`;
  expect(await site.on("store", steps)).toContain("Ceph leaves all data where they are");
  await site.quiet(600);
  figures.push([`${outage}: shutdown`, seconds[0]!], [`${outage}: recovery`, seconds[1]!]);
}

test("a long outage that ends during the shutdown, with one host dead", long, async () => {
  // dummy-ups cannot cut its output, so this notes when a driver is started for that, and whether
  // anything else still runs.
  const recorder = `#!/bin/sh
case " $* " in *" -k "*) echo "$(date +%s%3N) $(cat /proc/[0-9]*/comm | grep -cE 'upsd$|sshd|prometheus')" >>/var/lib/told ;; esac
exec /usr/local/lib/dummy-ups "$@"
`;
  await site.on(
    "watch",
    `mv /lib/nut/dummy-ups /usr/local/lib/ && echo ${Buffer.from(recorder).toString("base64")} | base64 -d >/lib/nut/dummy-ups &&
      chmod +x /lib/nut/dummy-ups`,
  );
  await startWriting("first");
  await site.lab("fault", "crash", "spare");
  const clock = "date +%s%3N";
  const said = await site.on(
    "watch",
    `${clock}; ${reports("OB DISCHRG")}; until upsc ups@watch ups.status 2>/dev/null | grep -q FSD; do sleep 0.5; done; ` +
      `${clock}; ${reports("OL CHRG")}`,
  );
  const [failed, began] = said.trim().split("\n").map(Number) as [number, number];
  expect(began - failed).toBeGreaterThan(44_000);

  const [, node, watch] = (await goOff("store", "one", "watch")) as [number, number, number];
  // Waiting for the dead host would alone take the 150 seconds that containers and mounts are
  // given.
  expect(watch - began).toBeLessThan(200_000);
  await recovers("on battery for too long", [began, watch], ...Object.keys(roles));
  const [told, running] = (await site.on("watch", "cat /var/lib/told")).trim().split(" ");
  expect([Number(told) > node, running]).toEqual([true, "0"]);
});

test(
  "an ordinary shutdown of the UPS's host leaves the UPS and the other hosts on",
  long,
  async () => {
    await site.on("watch", "rm /var/lib/told; systemd-run --on-active=2 systemctl poweroff");
    await goOff("watch");
    await site.lab("fault", "start", "watch");
    expect(await site.on("watch", "ls /var/lib/told 2>/dev/null || :")).toBe("");
    expect(await site.on("one", "systemctl is-active kubelet croft-ups-monitor")).toBe(
      "active\nactive\n",
    );
    // Exporters that have started before the mesh bind their address at the second attempt.
    await site.quiet(120);
  },
);

test("somebody else's NUT server shuts the site down at low battery", long, async () => {
  const server = `ups@${at(14).address}`;
  declare({ server, powers: ["one", "store", "watch"] });
  const password = 'a "b" #c=\\d';
  const set = await site.run("pulumi", ["config", "set", "--secret", "upsPassword", password]);
  expect(set.code, set.stderr).toBe(0);
  const shown = await site.preview();
  expect(new Set(await site.up())).toEqual(new Set(shown));
  const leftovers = "find /etc/systemd/system /usr/lib/systemd/system-shutdown -name 'croft-ups*'";
  expect(await site.on("spare", leftovers)).toBe("");
  expect(await site.on("watch", leftovers)).not.toMatch(/driver|server|system-shutdown/);
  expect(await status()).toContainEqual(
    expect.stringContaining(`one: cannot read the UPS ${server}`),
  );

  // The packaged services with the packaged paths, as on a NAS.
  const files = {
    "nut.conf": "MODE=netserver",
    "ups.conf": `[ups]\ndriver = dummy-ups\nport = ${readings}`,
    "upsd.conf": "LISTEN 0.0.0.0",
    "upsd.users": `[monuser]\npassword = "a \\"b\\" \\#c=\\\\d"\nupsmon secondary\n[own]\npassword = own\nupsmon primary`,
    "upsmon.conf": "MONITOR ups@127.0.0.1 1 own own primary\nSHUTDOWNCMD /bin/true",
  };
  const writes = Object.entries(files).map(
    ([name, text]) =>
      `echo ${Buffer.from(`${text}\n`).toString("base64")} | base64 -d >/etc/nut/${name}`,
  );
  await site.on(
    "spare",
    `set -e; ${reports("OL")}; ${writes.join("; ")}
    DEBIAN_FRONTEND=noninteractive apt-get -qy -o Dpkg::Options::=--force-confold install nut-server
    systemctl restart nut-server nut-monitor`,
  );
  const logins = async () =>
    (await site.on("spare", "upsc -c ups@127.0.0.1 2>/dev/null || :")).trim().split("\n").sort();
  await expect
    .poll(logins, patiently)
    .toEqual([at(11).address, at(12).address, at(13).address, "127.0.0.1"].sort());
  await expect.poll(() => valuesOf("croft_ups_charge_ratio"), patiently).toEqual(["0.97"]);

  await startWriting("second");
  await site.on("spare", reports("OB LB"));
  const began = Date.now();
  const [, , node] = await goOff("watch", "store", "one");
  expect(await machines.offSince("spare")).toBeUndefined();
  await site.on("spare", `${reports("OL")}; sleep 5; systemctl restart nut-server`);
  await recovers("low battery at another NUT server", [began, node!], "one", "store", "watch");

  printFigures("Power outages, in seconds", figures);
});
