/** The rules under promtool. Not proved here: that hosts export these series. */
import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { renderAlerts } from "#components/addons/monitoring/alerts";
import { promtool } from "#test/run/setup";
import { commonAlertTests } from "#test/support/alert-rules";
import { has } from "#test/support/prerequisites";
import { siteOf, stackDocument } from "#test/support/stacks";
import { StandInHost } from "../../kubernetes/stand-in-host";

const rules = renderAlerts(
  siteOf({ ...stackDocument("lab"), backups: { to: "node3:/srv/backups" } }),
);

function expectToPass(files: Record<"rules.yml" | "tests.yml", string>): void {
  const cwd = new StandInHost({}, files).folder;
  const done = spawnSync(promtool, ["test", "rules", "tests.yml"], { cwd, encoding: "utf8" });
  expect(done.status, done.stdout + done.stderr).toBe(0);
}

/** @param samples by series, one a minute @param firing the alerts at each time */
function expectAlerts(
  alertname: string,
  samples: Record<string, string>,
  firing: Record<string, object[]>,
): void {
  const input_series = Object.entries(samples).map(([series, values]) => ({ series, values }));
  const alert_rule_test = Object.entries(firing).map(([eval_time, exp_alerts]) => ({
    alertname,
    eval_time,
    exp_alerts,
  }));
  const tests = [{ interval: "1m", input_series, alert_rule_test }];
  expectToPass({
    "rules.yml": rules,
    "tests.yml": stringify({ rule_files: ["rules.yml"], tests }),
  });
}

const alert = (labels: object, summary: string, description: string) => ({
  exp_labels: labels,
  exp_annotations: { summary, description },
});

test("a site without Ceph has no rules about failover", () =>
  expect(renderAlerts(siteOf(stackDocument("pi")))).not.toMatch(/HostFenced|FailoverBlocked/));

describe.runIf(has("promtool"))("Prometheus", { timeout: 120_000 }, () => {
  test("fires the alerts that all sites have", () => expectToPass(commonAlertTests(rules)));

  const disk = (free: string) => ({
    'node_filesystem_avail_bytes{instance="a",mountpoint="/"}': free,
    'node_filesystem_size_bytes{instance="a",mountpoint="/"}': "1000x330",
    'node_filesystem_readonly{instance="a",mountpoint="/"}': "0x330",
  });
  const full = alert(
    { instance: "a", mountpoint: "/" },
    "/ of a is full within a day",
    "`du -xhd2 / | sort -h | tail` shows there what takes the space.",
  );

  test("forecasts a full disk only from five hours of history", () =>
    expectAlerts("DiskFull", disk("240-0.3x330"), { "20m": [], "5h": [], "320m": [full] }));

  test("needs no history for a disk that is full", () =>
    expectAlerts("DiskFull", disk("20x20"), { "11m": [full] }));

  test("reports a host that has had no backup in its first two days", () =>
    expectAlerts(
      "BackupNeverSucceeded",
      {
        'up{job="host",instance="node1"}': "1x3000",
        'up{job="host",instance="node2"}': "1x3000",
        'up{job="host",instance="printer"}': "1x3000",
        'croft_backup_seconds{job="host",instance="node2"}': "_x600 1x2400",
      },
      {
        "47h": [],
        "49h": [
          alert(
            { job: "host", instance: "node1" },
            "node1 has never been backed up",
            "`npx croft status` says why. `systemctl start croft-backup` there makes one now.",
          ),
        ],
      },
    ));

  test("says after an hour that the host which is away has the backups", () =>
    expectAlerts(
      "BackupHostDown",
      { 'up{job="host",instance="node2"}': "0x70", 'up{job="host",instance="node3"}': "0x70" },
      {
        "59m": [],
        "61m": [
          alert(
            { job: "host", instance: "node3" },
            "No backup can be made or restored, since node3 does not answer",
            "Switch it on. If it is dead, run `npx croft host replace node3 USER@ADDRESS`.",
          ),
        ],
      },
    ));

  test("reports an eviction at once", () =>
    expectAlerts(
      "PodEvicted",
      { 'croft_pod_evicted{node="node2",namespace="home",pod="db-0"}': "_ 1 stale" },
      {
        "1m": [
          alert(
            { node: "node2", namespace: "home", pod: "db-0" },
            "node2 has evicted the pod home/db-0",
            "It was short of memory or disk space. `npx croft status` says which.",
          ),
        ],
        "2m": [],
      },
    ));

  const fromTwoHosts = (metric: string, labels: string, values: string) =>
    Object.fromEntries(
      ["node1", "node2"].map((host) => [`${metric}{instance="${host}",${labels}}`, values]),
    );

  test("reports a fenced host at once, in one alert", () =>
    expectAlerts(
      "HostFenced",
      fromTwoHosts("croft_host_fenced", 'fenced_host="node3"', "0 1 stale"),
      {
        "0m": [],
        "1m": [
          alert(
            { fenced_host: "node3" },
            "node3 was fenced, and its applications were restarted on other hosts",
            "Look at its power and network. It rejoins by itself once it is back.",
          ),
        ],
        "2m": [],
      },
    ));

  test("reports a blocked failover after five minutes, with its reason", () =>
    expectAlerts(
      "FailoverBlocked",
      fromTwoHosts(
        "croft_failover_blocked",
        'lost_host="node3",reason="Ceph has no quorum"',
        "1x9",
      ),
      {
        "4m": [],
        "5m": [
          alert(
            { lost_host: "node3", reason: "Ceph has no quorum" },
            "The applications of node3 cannot fail over: Ceph has no quorum",
            "They stay down until the host is back or the cause is gone. `npx croft status` says more.",
          ),
        ],
      },
    ));
});
