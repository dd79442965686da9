import { type ChildProcess, spawn } from "node:child_process";
import {
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createServer, type Server } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { ports } from "../components/common/metrics-ports";
import { daemonsOf } from "../components/addons/monitoring/daemons";
import { run } from "../lab/twin/run";
import { eventually } from "../test/lab/support/site";
import { host, smallSite } from "../test/support/site";
import { printFigures, say } from "./figures";
import { proportionalKiB } from "./memory";
import { bytesPerValue, interval, type Load, figuresOf, type Written } from "./monitoring-load";

const sizes = [10, 100];
/**
 * How long each size is measured, once the daemons have started and every host has been scraped a
 * few times.
 */
const seconds = 120;
const settling = 3 * interval;
const settings = "/etc/prometheus/croft";

/**
 * Loopback addresses stand for the mesh, so that nothing else is reached and every host has one of
 * its own.
 */
const addressOf = (n: number) => `127.1.0.${n}`;
const exporter = `http://${addressOf(1)}:${ports.exporter}/metrics`;
const prometheus = `http://${addressOf(1)}:${ports.prometheus}/api/v1`;

/**
 * `npm run bench -- monitoring`: what the monitoring host's daemons use. Takes six minutes, and
 * needs root, apt's lists of Debian's packages, and no lab.
 */
export async function monitoring(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "croft-monitoring-"));
  try {
    await download(folder);
    const loads: Load[] = [];
    for (const size of sizes) {
      say(`${size} hosts, for ${settling + seconds} s`);
      loads.push(await watch(folder, size));
    }
    // All hosts repeat the samples of one. With fewer hosts, fewer scrapes are late, and late
    // samples are larger.
    for (const load of loads)
      printFigures(`Monitoring of ${load.hosts} hosts`, figuresOf(load, loads[0]!.bytesPerValue));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Unpacks Debian's daemons. Installed, they would start here. */
async function download(folder: string): Promise<void> {
  const names = ["", "-node-exporter", "-blackbox-exporter", "-alertmanager"];
  const packages = names.map((name) => `prometheus${name}`);
  await run("apt-get", ["download", "-qq", ...packages], { cwd: folder });
  for (const file of readdirSync(folder).filter((name) => name.endsWith(".deb")))
    await run("dpkg-deb", ["-x", file, "."], { cwd: folder });
}

/** Runs the monitoring host's daemons beside this many hosts, of which it is the first. */
async function watch(folder: string, size: number): Promise<Load> {
  const hosts = Array.from({ length: size }, (_, n) => ({
    ...host(`host${n + 1}`, n + 1, n === 0 ? ["monitoring"] : []),
    meshAddress: addressOf(n + 1),
  }));
  const site = smallSite({ hosts, releases: [], monitoring: { keep: "90d", grafana: false } });
  const own = join(folder, String(size));
  const daemons: Record<string, ChildProcess> = {};
  const others: Server[] = [];
  try {
    for (const { name, files } of daemonsOf(site, hosts[0]!))
      daemons[name] = start(name, files, folder, own);
    others.push(...(await simulate(hosts.slice(1).map(({ meshAddress }) => meshAddress))));
    await eventually(`answers of ${size} hosts`, 120, async () => {
      for (const [name, { exitCode }] of Object.entries(daemons))
        if (exitCode !== null)
          throw new Error(`${name} exited: ${readFileSync(join(own, name), "utf8").slice(-2000)}`);
      return (await queryValue('sum(up{job="host"})')) === size ? true : undefined;
    });
    return { hosts: size, ...(await measure(daemons, join(own, "data"))) };
  } finally {
    for (const server of others) server.close().closeAllConnections();
    await Promise.all(Object.values(daemons).map(stop));
  }
}

/** Runs $1 with its package's own files in their usual place, where nobody else sees them. */
const inPlace =
  'mount --bind "$0/usr/share" /usr/share && program=$1 && shift && exec "$0/usr/bin/$program" "$@"';

/**
 * Real-time priority, since this machine may be busier than a monitoring host. Prometheus needs two
 * more bytes for a sample that it scrapes late.
 */
const punctual = ["--rr", "1"];

/**
 * Starts a daemon with the options and files that it has on the monitoring host.
 * @param own folder for its files, its data and its log
 */
function start(
  name: string,
  files: Readonly<Record<string, string>>,
  folder: string,
  own: string,
): ChildProcess {
  const here = (text: string) => text.replaceAll(settings, join(own, "etc"));
  mkdirSync(own, { recursive: true });
  for (const [path, text] of Object.entries(files).filter(([at]) => at.startsWith(settings))) {
    mkdirSync(dirname(here(path)), { recursive: true });
    writeFileSync(here(path), here(text));
  }
  const options = /^ARGS="(.*)"$/m.exec(files[`/etc/default/${name}`]!)![1]!;
  const more: Readonly<Record<string, readonly string[]>> = {
    prometheus: [`--storage.tsdb.path=${join(own, "data")}`, "--web.enable-admin-api"],
    "prometheus-alertmanager": [`--storage.path=${join(own, "alerts")}`],
  };
  const args = [name, ...here(options).split(" "), ...(more[name] ?? [])];
  const log = openSync(join(own, name), "w");
  const command = ["unshare", "--mount", "sh", "-c", inPlace, folder, ...args];
  return spawn("chrt", [...punctual, ...command], { stdio: ["ignore", log, log] });
}

function stop(daemon: ChildProcess): Promise<unknown> {
  if (daemon.exitCode !== null) return Promise.resolve();
  const over = new Promise((done) => daemon.once("exit", done));
  daemon.kill();
  return over;
}

/**
 * Simulated hosts that repeat the real exporter's metrics, which are fetched once for all of them.
 */
function simulate(addresses: readonly string[]): Promise<Server[]> {
  let answer = { at: 0, text: Promise.resolve("") };
  return Promise.all(
    addresses.map(async (address) => {
      const server = createServer((_, response) => {
        if (Date.now() - answer.at > interval * 900)
          answer = { at: Date.now(), text: fetch(exporter).then((response) => response.text()) };
        // At first the exporter may not listen yet, and at the end it may be gone first.
        answer.text.then(
          (text) => response.end(text),
          () => response.destroy(),
        );
      });
      await new Promise<void>((done) => server.listen(ports.exporter, address, done));
      return server;
    }),
  );
}

/** The first value of a Prometheus query; undefined while there is none. */
async function queryValue(query: string): Promise<number | undefined> {
  // It is unavailable while it starts.
  const answer = await fetch(`${prometheus}/query?query=${encodeURIComponent(query)}`)
    .then(
      (response) =>
        response.json() as Promise<{ data?: { result: { value: [number, string] }[] } }>,
    )
    .catch(() => undefined);
  const value = answer?.data?.result[0]?.value[1];
  return value === undefined ? undefined : Number(value);
}

const pause = (length: number) => new Promise((resolve) => setTimeout(resolve, length * 1000));

/** @param data folder of Prometheus's measurements */
async function measure(
  daemons: Readonly<Record<string, ChildProcess>>,
  data: string,
): Promise<Omit<Load, "hosts">> {
  const { "prometheus-node-exporter": own, ...central } = daemons;
  const used = () =>
    Object.values(central).reduce((sum, { pid }) => sum + processorSeconds(pid!), 0);
  await pause(settling);
  const early = await written(data);
  const [before, ownBefore, answersBefore] = [used(), processorSeconds(own!.pid!), await answers()];
  await pause(seconds);
  const cpu = (used() - before) / seconds;
  const answer = (processorSeconds(own!.pid!) - ownBefore) / ((await answers()) - answersBefore);
  const memory = Object.entries(central).map(([name, { pid }]) => [
    name.replace("prometheus-", ""),
    proportionalKiB(pid!) / 1024,
  ]);
  return {
    series: (await queryValue("prometheus_tsdb_head_series")) ?? NaN,
    memory: Object.fromEntries(memory) as Load["memory"],
    cpu,
    bytesPerValue: bytesPerValue(early, await written(data)),
    exporter: { memory: proportionalKiB(own!.pid!) / 1024, answer },
  };
}

/** User and system time, which Linux counts in hundredths of a second. */
function processorSeconds(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

/** How often the real exporter has answered. */
async function answers(): Promise<number> {
  const text = await (await fetch(exporter)).text();
  return Number(/^promhttp_metric_handler_requests_total\{code="200"\} (\S+)$/m.exec(text)![1]);
}

/** Has Prometheus write a block of everything that it has so far. */
async function written(data: string): Promise<Written> {
  const answer = await fetch(`${prometheus}/admin/tsdb/snapshot`, { method: "POST" });
  const { name } = ((await answer.json()) as { data: { name: string } }).data;
  const snapshot = join(data, "snapshots", name);
  const block = join(snapshot, readdirSync(snapshot)[0]!);
  const { stats } = JSON.parse(readFileSync(join(block, "meta.json"), "utf8")) as {
    stats: Omit<Written, "bytes">;
  };
  const chunks = readdirSync(join(block, "chunks")).map((name) => join(block, "chunks", name));
  return { ...stats, bytes: chunks.reduce((sum, path) => sum + statSync(path).size, 0) };
}
