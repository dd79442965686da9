/**
 * Logs, the metrics of an application, the owner's rules and receivers with secrets. The test
 * creates a site of one node and a monitoring host outside the cluster, and removes it. It also
 * measures what logs take. Telegram is simulated.
 */
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { type Figure, printFigures } from "#bench/figures";
import { traffic } from "#bench/traffic";
import { twinNetwork } from "#lab/twin/plan";
import { alertServices, botToken } from "../../support/alert-services";
import { freePorts } from "../../support/free-ports";
import { withBrowser } from "../support/browser";
import { labImage } from "../support/images";
import { addressesIn } from "../support/own-site";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "watched";
const { gateway } = twinNetwork(stack);
const at = (n: number) => addressesIn(stack, n);
const servicesPort = 8089;
const patiently = { timeout: 240_000, interval: 2000 };

const talker = {
  image: labImage("flannel"),
  entrypoint: ["sh", "-c"],
  command: [
    'trap exit TERM; i=0; while sleep 1; do i=$((i + 1)); echo "line $i of $(cat /etc/hostname)"; done',
  ],
};
/** Its metrics are those of any Go program. */
const measured = {
  image: "docker.io/victoriametrics/vlagent:v1.52.0",
  command: ["-remoteWrite.url=http://127.0.0.1:9/insert/native", "-tmpDataPath=/data"],
  tmpfs: { "/data": "16Mi" },
  replicas: 2,
  metrics: { port: 9429 },
};
const rule = {
  expr: 'count(go_goroutines{release="measured"}) == 2',
  for: "0s",
  summary: "{{ $value }} pods have metrics",
};

let site: LabSite;
let services: Awaited<ReturnType<typeof alertServices>>;

function declare(monitoring: object = {}): void {
  const api = `http://${gateway}:${servicesPort}`;
  const alerts = { telegram: { chat: 7, api }, heartbeat: `${api}/hook/beat` };
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: {
      box: { architecture: "amd64", roles: ["control-plane", "worker"] },
      monitor: { architecture: "amd64", roles: ["monitoring"] },
    },
    hosts: { solo: { class: "box", ...at(11) }, watch: { class: "monitor", ...at(12) } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 2 },
    monitoring: { alerts, logs: { keep: "14d" }, ...monitoring },
    releases: { talker, measured },
  };
  LabSite.declare(stack, stringify(inventory));
}

const croftArgs = (line: string) => ["dist/program/croft.js", ...line.split(" "), "--stack", stack];
const croft = (line: string) => site.run("node", croftArgs(line));
const logs = async (line: string) => (await croft(`logs ${line}`)).stdout;
const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
const setToken = (token: string) =>
  site.on("workstation", `pulumi config set --secret alertTelegramToken ${token}`);
const podName = () => kubectl("-n talker get pods -o jsonpath={.items[0].metadata.name}");

beforeAll(async () => {
  declare();
  site = await LabSite.bare(stack);
  // The workstation has this address only now.
  services = await alertServices(gateway, servicesPort);
  await setToken("1:a-wrong-token");
  await site.up();
  await site.lab("env");
});
afterAll(async () => {
  await LabSite.remove(stack);
  services.close();
});

test("the site converges, and only the monitoring host itself can read the logs", async () => {
  expect(await site.preview()).toEqual([]);
  const listening = await site.on("watch", "ss -ltnH | awk '{ print $4 }'");
  expect(listening.match(/^\S+:(942\d|910[34]|19532)$/gm)?.sort()).toEqual([
    "10.66.0.12:9429",
    "127.0.0.1:9103",
    "127.0.0.1:9104",
    "127.0.0.1:9428",
  ]);
  const query =
    "curl -s -o /dev/null -w '%{http_code}' http://10.66.0.12:9429/select/logsql/query -d query=*";
  expect(await site.on("solo", query)).toBe("400");
});

test("`alert --test` reports a wrong token, which no log has, and then the right one", async () => {
  const refused = await croft("alert --test");
  expect(refused.code, refused.stderr).toBe(1);
  expect(refused.stdout).toMatch(/^telegram +FAILED +401 .*Unauthorized.*\nheartbeat +accepted\n/m);
  expect(await site.on("watch", "journalctl --no-pager")).not.toContain("a-wrong-token");
  await setToken(botToken);
  expect(await site.up()).toMatchObject([{ op: "update", name: "monitoring-watch.telegram" }]);
  expect(await croft("alert --test")).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^telegram +accepted +200$/m),
  });
});

test("a bad rule fails the preview, and a good one alerts on the metrics of both pods", async () => {
  declare({ rules: { Measured: { ...rule, expr: "count(up" } } });
  await expect(site.preview()).rejects.toThrow(
    /promtool refuses monitoring\.rules\.Measured: could not parse expression/,
  );
  declare({ rules: { Measured: rule } });
  await site.up();
  const messages = () => services.deliveries.map(({ body }) => String(body["text"]).trim());
  await expect.poll(messages, patiently).toContain("2 pods have metrics");
  // The heartbeat's alert is firing too.
  expect((await statusOf(site)).problems.filter((problem) => problem.startsWith("alert"))).toEqual([
    "alert Measured: 2 pods have metrics",
  ]);
  const may = (namespace: string) =>
    kubectl(
      `auth can-i get pods --subresource=proxy -n ${namespace} --as croft-monitoring || true`,
    );
  expect([await may("measured"), await may("talker")]).toEqual(["yes\n", "no\n"]);

  await site.on("watch", "echo '# mine' >>/etc/prometheus/croft/rules.yml");
  expect(await site.up()).toMatchObject([
    { kind: "croft:monitoring:AlertRules", fields: ["content"] },
  ]);
});

test("the heartbeat is repeated", async () => {
  const beats = () => services.deliveries.filter(({ url }) => url === "/hook/beat").length;
  const before = beats();
  await expect.poll(beats, patiently).toBeGreaterThanOrEqual(before + 2);
});

test("a line of a pod that no longer exists is in `croft logs` and in the web UI", async () => {
  const pod = await podName();
  const line = `line 3 of ${pod}`;
  expect(await logs("talker --direct")).toContain(` ${pod}/talker ${line}\n`);
  await kubectl(`-n talker delete pod ${pod}`);
  await expect.poll(() => logs("talker --direct"), patiently).not.toContain(pod);
  expect(await logs("talker --since 2d")).toContain(` ${pod}/talker ${line}\n`);

  const [port] = await freePorts(1);
  const key = site.environment["CROFT_SSH_KEY"]!;
  const trusting = ["-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null"];
  const tunnel = spawn("ssh", [
    "-N",
    "-i",
    key,
    ...trusting,
    "-L",
    `${port}:127.0.0.1:9428`,
    `root@${at(12).address}`,
  ]);
  try {
    await expect.poll(() => site.fetch(`http://127.0.0.1:${port}/health`), patiently).toBe("OK");
    await withBrowser({ domain: "test", address: "127.0.0.1" }, async (page) => {
      const search = `query=${encodeURIComponent(`"${line}"`)}&g0.range_input=1h&g0.relative_time=last_1_hour`;
      await page.goto(`http://logs.test:${port}/select/vmui/#/?${search}`);
      await page.locator(".vm-group-logs-row", { hasText: line }).first().waitFor();
    });
  } finally {
    tunnel.kill();
  }
});

test.each(["", " --direct"])(
  "a host's journal is printed, and a release is followed%s",
  async (how) => {
    const text = `a line of the test${how}`;
    await site.on("solo", `logger -t mine '${text}'`);
    await expect.poll(() => logs(`solo --since 5m${how}`), patiently).toContain(` mine ${text}\n`);
    expect(await logs(`watch --since 5m${how}`)).not.toContain(text);

    const follower = spawn("node", croftArgs(`logs talker --follow --tail 2${how}`), {
      env: site.environment,
    });
    let output = "";
    follower.stdout.on("data", (part) => (output += String(part)));
    const numbers = () =>
      [...output.matchAll(/ line (\d+) of .*\n/g)].map(([, number]) => Number(number));
    try {
      await expect.poll(() => numbers().length, patiently).toBeGreaterThan(12);
    } finally {
      follower.kill();
    }
    expect(numbers()).toEqual(numbers().map((_, index) => numbers()[0]! + index));
  },
);

test("what a host logs while the server is away arrives afterwards", async () => {
  await site.on("watch", "systemctl stop victoria-logs-intake victoria-logs");
  await site.on("solo", "logger -t mine 'while it was away'");
  const away = await croft("logs solo");
  expect(away).toMatchObject({ code: 1, stderr: expect.stringContaining("add --direct") });
  await site.up();
  await expect.poll(() => logs("solo"), patiently).toContain(" mine while it was away\n");
  const pod = await podName();
  const numbers = async () =>
    [...(await logs("talker")).matchAll(new RegExp(` line (\\d+) of ${pod}\n`, "g"))].map(([, n]) =>
      Number(n),
    );
  const last = Number(/line (\d+)/.exec(await kubectl(`-n talker logs ${pod} --tail=1`))![1]);
  await expect
    .poll(async () => (await numbers()).slice(0, last), patiently)
    .toEqual(Array.from({ length: last }, (_, index) => index + 1));
});

/**
 * Of the host's processes with this name, in MiB: anonymous memory, and the proportional set size.
 */
async function memoryOf(host: string, pattern: string): Promise<Figure[]> {
  const rollups = await site.on(
    host,
    `for pid in $(pgrep -f '${pattern}'); do cat /proc/$pid/smaps_rollup; done`,
  );
  const sum = (field: string) =>
    [...rollups.matchAll(new RegExp(`^${field}: +(\\d+) kB`, "gm"))].reduce(
      (all, [, kB]) => all + Number(kB),
      0,
    );
  expect(sum("Pss")).toBeGreaterThan(0);
  return ["Pss_Anon", "Pss"].map((field) => [`${host}: ${field}`, sum(field) / 1024]);
}

test("logs add no round trip to a preview", async () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-trace-"));
  const trace = join(folder, "trace.jsonl");
  await site.on("workstation", `CROFT_TRACE=${trace} pulumi preview --expect-no-changes`);
  const trips = traffic(readFileSync(trace, "utf8"));
  rmSync(folder, { recursive: true });
  expect(trips).toEqual(["solo", "watch"].map((host) => ({ host, connections: 1, roundTrips: 1 })));
  const upload = "^/lib/systemd/systemd-journal-upload";
  printFigures("MiB of memory for logs", [
    ...(await memoryOf("watch", `^/usr/local/lib/croft/victoria-logs/|${upload}`)),
    ...(await memoryOf("solo", `^/vlagent-prod -kubernetesCollector|${upload}`)),
  ]);
});

test("without the section, its services stop and the logs stay on the disk", async () => {
  declare({ logs: undefined });
  await site.up();
  expect(await site.preview()).toEqual([]);
  expect(await kubectl("-n kube-system get daemonsets -o name")).not.toContain("vlagent");
  const left =
    "ss -ltnH | grep -c ':942'; systemctl is-active systemd-journal-upload; ls /var/lib/victoria-logs/partitions /var/lib/private/victoria-logs/partitions 2>/dev/null | grep -m1 -c '^2'";
  expect(await site.on("watch", left)).toBe("0\ninactive\n1\n");
  expect(await logs("talker")).toContain(`line 1 of ${await podName()}`);
});
