/**
 * Hosts with old packages and a pending restart are patched while a web app is loaded twice a
 * second. For that time their apt knows only a folder of sample packages. Not proved here: a new
 * kernel, which containers do not have. It prints figures for docs/developers/benchmarks.md.
 */
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { parseDocument } from "yaml";
import { printFigures } from "#bench/figures";
import { MAKE_ARCHIVE } from "../../commands/patch/archive";
import { Machines } from "../support/machines";
import { nodes, theWebApp } from "../support/served";
import { eventually, LabSite } from "../support/site";

const hosts = [...nodes, "gate"];
const folder = "/var/tmp/samples";
const settings = "/etc/apt/apt.conf.d/99samples";

/** An installation waits for as long as /run/slow exists. */
const AGE = `set -e; rm -rf ${folder}; mkdir -p ${folder}/lists/partial ${folder}/parts; cd ${folder}
${MAKE_ARCHIVE}
cat >${settings} <<'END'
Dir::Etc::SourceList "${folder}/sources.list";
Dir::Etc::SourceParts "${folder}/parts";
Dir::State::Lists "${folder}/lists";
DPkg::Pre-Invoke { "while [ -e /run/slow ]; do echo waiting >/run/slow.seen; sleep 1; done"; };
END
dpkg -i old/*.deb; apt-mark hold sample-held; echo mine >/etc/sample-plain.conf`;

const RESTORE = `rm -rf ${folder} ${settings} /run/reboot-required /run/slow* /var/lib/croft/patching
dpkg --force-hold --purge sample-plain sample-new sample-fixed sample-overtaken sample-held`;

/** The next restart ends with the power off. */
const STAY_OFF = `cd /run/systemd/system && mkdir -p systemd-reboot.service.d &&
printf '[Unit]\\nSuccessAction=poweroff-force\\n' >systemd-reboot.service.d/off.conf && systemctl daemon-reload`;

let site: LabSite;
const onAll = (text: string) => Promise.all(hosts.map((host) => site.on(host, text)));
const versionsOn = async (host: string) =>
  (await site.on(host, "dpkg-query -W 'sample-*' | cut -c 8- | xargs")).trim();

beforeAll(async () => {
  site = await LabSite.open();
  await theWebApp(site, 60);
  await onAll(AGE);
});
afterAll(async () => {
  const machines = await Machines.of("lab");
  for (const host of hosts) await machines.givePower(host);
  await eventually("the samples' removal", 90, () => onAll(RESTORE).catch(() => undefined));
});

/** Starts the command. `said` grows while it runs. */
function start(...args: readonly string[]) {
  const line = ["dist/program/croft.js", "patch", "--stack", "lab", ...args];
  const child = spawn("node", line, { env: site.environment, stdio: ["ignore", "pipe", "pipe"] });
  const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
  const run = { said: "", ended, kill: () => void child.kill("SIGKILL") };
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (data) => (run.said += String(data)));
  onTestFinished(() => {
    run.kill();
    console.log(`patch ${args.join(" ")}\n${run.said}`);
  });
  return run;
}

async function patch(code: number, ...args: readonly string[]): Promise<string> {
  const run = start(...args);
  expect(await run.ended, run.said).toBe(code);
  return run.said;
}

test("an offline host is left out with its quorum, and the outage of web apps is announced before asking", async () => {
  const inventory = "stacks/lab.yaml";
  const before = readFileSync(inventory, "utf8");
  onTestFinished(() => writeFileSync(inventory, before));
  const document = parseDocument(before);
  document.setIn(["hosts", "node3", "state"], "offline");
  writeFileSync(inventory, String(document));
  const said = await patch(1);
  expect(said).toContain("node3: left out, since it is declared offline");
  expect(said).toContain("node1: left out, since etcd is without node3 already");
  expect(said).toMatch(
    /1\. gate: 4 updates[^]*all web apps are unavailable[^]*Nothing was changed/,
  );
  expect(await versionsOn("gate")).toBe("fixed 1 held 1 overtaken 1 plain 1");
});

test("a second run is refused; a killed one leaves no lock, and its security updates are completed", async () => {
  await site.on("gate", "touch /run/slow");
  const first = start("gate", "--security", "--yes");
  const awaitFile = (what: string, text: string) =>
    eventually(what, 120, () => site.on("gate", text).catch(() => undefined));
  await awaitFile("the installation", "cat /run/slow.seen");
  expect(await patch(1, "--yes")).toContain("another patch is running on this site");
  first.kill();
  await first.ended;
  const next = start("gate", "--security", "--yes", "--wait", "3");
  // With its lock, it has stopped the work of the killed run.
  await expect.poll(() => next.said, { timeout: 180_000 }).toContain("Reading the package lists");
  await site.on("gate", "rm /run/slow");
  expect(await next.ended, next.said).toBe(0);
  expect(next.said).toContain("gate: the last run stopped here");
  expect(next.said).not.toContain("gate: updating");
  expect(await versionsOn("gate")).toBe("fixed 2 held 1 overtaken 3 plain 1");
});

test("it stops at a host that does not come back, continues there, and the web app answers meanwhile", async () => {
  await onAll("touch /run/reboot-required");
  await site.on("node1", STAY_OFF);
  const page = await site.output("page");
  const began = performance.now();
  const answers: { readonly at: number; readonly during: string }[] = [];
  let run = start("--yes", "--wait", "1");
  const load = async () => {
    const answer = await fetch(page, { signal: AbortSignal.timeout(10_000) });
    if (!/visit <b>\d+/.test(await answer.text())) return;
    const during = run.said.match(/^\w+: (downloading|restarting|back)/gm)?.at(-1) ?? "";
    answers.push({ at: performance.now(), during });
  };
  const loading = setInterval(() => void load().catch(() => undefined), 500);
  onTestFinished(() => clearInterval(loading));

  expect(await run.ended, run.said).toBe(1);
  expect(run.said).toContain("node1: /etc/sample-plain.conf stays as it is");
  expect(run.said).toContain("node1 has not come back within 1 min");
  expect(run.said).toContain("Stopped at node1, before node2, node3, gate.");
  await eventually("the end of node1", 180, () =>
    site.on("node1", "true").then(
      () => undefined,
      () => true,
    ),
  );
  expect(await patch(1, "--yes")).toMatch(/^node1 [^]*Bring that host back/);
  expect(await versionsOn("node2")).toBe("fixed 1 held 1 overtaken 1 plain 1");
  await theWebApp(site, 30);

  await (await Machines.of("lab")).cutPower("node1");
  await site.lab("fault", "start", "node1");
  run = start("--yes", "--wait", "5");
  expect(await run.ended, run.said).toBe(0);
  const seconds = (performance.now() - began) / 1000;
  await load();
  clearInterval(loading);
  expect(run.said.match(/^\w+: (restarting|back)/gm)).toEqual(
    hosts.flatMap((host) => [`${host}: restarting`, `${host}: back`]).slice(1),
  );
  expect([...new Set(answers.map(({ during }) => during))]).toEqual(
    expect.arrayContaining(nodes.map((node) => `${node}: restarting`)),
  );
  for (const host of hosts)
    expect(await versionsOn(host), host).toBe("fixed 2 held 1 new 1 overtaken 3 plain 2");
  const left = await onAll(
    "cat /etc/sample-plain.conf; find /run -maxdepth 1 -name reboot-required",
  );
  expect(left).toEqual(hosts.map(() => "mine\n"));
  expect(await site.preview()).toEqual([]);
  expect((await patch(0)).match(/: no updates$/gm)).toHaveLength(hosts.length);

  const longestGap = (ofBalancer: boolean) => {
    const gaps = answers.map(({ at, during }, n) =>
      during.startsWith("gate") === ofBalancer ? at - (answers[n - 1]?.at ?? began) : 0,
    );
    return Math.max(...gaps) / 1000;
  };
  printFigures(`Patching ${hosts.length} hosts, in seconds`, [
    ["croft patch", seconds],
    ["longest gap while a node reboots", longestGap(false)],
    ["while the only load balancer reboots", longestGap(true)],
  ]);
});
