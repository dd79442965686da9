/**
 * The scripts in the real shell, with stand-ins for systemd, the container runtime and the network,
 * and with a `sleep` that takes 50 ms. test/lab/operation/ups has the real ones.
 */
import { execFile, execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { planUps } from "#components/addons/ups/plan";
import { renderShutdown } from "#components/addons/ups/render-scripts";
import { shellScripts } from "#provider/shell-file";
import { host, smallSite } from "#test/support/site";

const hosts = [
  host("node", 1, ["control-plane", "worker"]),
  host("spare", 2, []),
  host("store", 3, ["storage"]),
  host("watch", 4, ["monitoring"]),
];
const ups = { host: "watch", driver: "usbhid-ups", port: "auto", options: {}, afterSeconds: 60 };
const plan = planUps(smallSite({ hosts, ups }))!;

/** A file with a host's address as its name has what a connection to it yields. */
const commands = {
  sleep: "exec /bin/sleep 0.05",
  timeout: 'case $2 in bash) cat "$site/$5" 2>/dev/null ;; esac',
  sync: ":",
  crictl: `[ "$name" = node ] || exit 0
    case $* in *" ps "*) echo db ;; *" inspect "*) echo 30 ;; *) /bin/sleep 1; echo "database stopped" >>"$site/log" ;; esac`,
  systemctl: `case $* in
    *writing.socket) echo refused >"$site/$address" ;;
    poweroff*) echo "$name off" >>"$site/log"; rm "$site/$address" ;;
  esac`,
};

/** @param spare what the host of that name does @returns what has happened, in its order */
async function shutDown(spare: "works" | "is dead" | "hangs", settleSeconds: number) {
  const site = mkdtempSync(join(tmpdir(), "croft-ups-"));
  onTestFinished(() => rmSync(site, { recursive: true }));
  mkdirSync(join(site, "bin"));
  for (const [name, text] of Object.entries(commands))
    writeFileSync(join(site, "bin", name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const unless = (excluded: boolean) => hosts.filter(({ name }) => name !== "spare" || !excluded);
  for (const { meshAddress } of unless(spare === "is dead"))
    writeFileSync(join(site, meshAddress), "open\n");
  await Promise.all(
    unless(spare !== "works").map((host) => {
      const script = renderShutdown({ ...plan, settleSeconds }, host)
        .replaceAll("/run/croft-", `${site}/${host.name}-`)
        .replaceAll("/usr/local/lib/croft", site);
      const PATH = `${site}/bin:${process.env["PATH"]}`;
      const env = { PATH, site, name: host.name, address: host.meshAddress };
      return promisify(execFile)("sh", ["-c", script], { env });
    }),
  );
  return readFileSync(join(site, "log"), "utf8").trim().split("\n");
}

const rest = ["store off", "node off", "watch off"];

// Broken by: stopping the containers of a stage only when its turn has come.
test("no host goes off before the last container has stopped, and then they go in order", async () =>
  expect(await shutDown("works", 3600)).toEqual(["database stopped", "spare off", ...rest]));

// With this timeout, waiting for it would fail the test.
test("a dead host is not waited for", async () =>
  expect(await shutDown("is dead", 3600)).toEqual(["database stopped", ...rest]));

test("a host that answers but does not shut down is waited for only until the timeouts", async () =>
  expect(await shutDown("hangs", 60)).toEqual(["database stopped", ...rest]));

const watch = shellScripts(join(__dirname, "../../../../components/addons/ups"), "watch.sh");
const run = (command: string, input = "") =>
  execFileSync("sh", ["-c", watch(command)], { input, encoding: "utf8" });

// The words of `ups.status` are from NUT's docs/new-drivers.txt, "Status data". There is one every
// 20 seconds.
test.each([
  ["an outage, after a minute", ["OL", "OB DISCHRG", "OB", "OB", "OB"], "4"],
  ["flickers that add up to more", ["OB", "OB", "OB", "OL CHRG", "OB", "OB", "OB"], ""],
  ["a low battery, at once", ["OL", "OB LB"], "1"],
  ["a low battery that is charging", ["OL CHRG LB"], ""],
  ["a calibration", ["OB CAL", "OB CAL", "OB CAL", "OB CAL", "OB CAL LB"], ""],
  ["a low battery after a calibration", ["OB CAL", "OL", "OB LB"], "2"],
  ["an outage with a missed answer", ["OB", "", "OB", "OB"], "3"],
  ["a shutdown that has begun", ["FSD OB LB"], ""],
])("the shutdown is due or not: %s", (_, statuses, due) => {
  const polls = statuses.map((status, n) => `! is_due '${status}' ${n * 20} || printf ${n}`);
  expect(run(`after=60 since=''\n${polls.join("\n")}`)).toBe(due);
});

test("the metrics are those that the UPS reports", () => {
  const variables = "battery.charge: 85\nbattery.charge.low: 10\nups.status: OB DISCHRG RB\n";
  expect(run("needed=400; metrics_of", variables)).toBe(`croft_ups_charge_ratio 0.85
croft_ups_on_battery 1
croft_ups_replace_battery 1
croft_ups_up 1
croft_ups_needed_seconds 400
`);
  expect(run("needed=400; metrics_of", "\n")).toBe(
    "croft_ups_up 0\ncroft_ups_needed_seconds 400\n",
  );
});
