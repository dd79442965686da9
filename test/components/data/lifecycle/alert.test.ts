/** operations.test.ts shows that a stall writes this metric. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { renderAlerts } from "#components/addons/monitoring/alerts";
import { promtool } from "#test/run/setup";
import { has } from "#test/support/prerequisites";
import { siteOf, stackDocument } from "#test/support/stacks";
import { StandInHost } from "../../kubernetes/stand-in-host";

test.runIf(has("promtool"))("a stalled operation fires an alert for a day", () => {
  const releases = { wiki: { image: "mariadb:11.8", volumes: { "/data": "1Gi" } } };
  const labels = 'release="wiki",operation="backup"';
  const expr =
    'count by (release, operation) (ALERTS{alertname="OperationStalled",alertstate="firing"})';
  const tests = [
    {
      interval: "1m",
      input_series: [
        { series: `croft_operation_stalled_seconds{${labels}}`, values: "-86100+0x20" },
      ],
      promql_expr_test: [
        { expr, eval_time: "2m", exp_samples: [{ labels: `{${labels}}`, value: 1 }] },
        { expr, eval_time: "7m", exp_samples: [] },
      ],
    },
  ];
  const files = {
    "rules.yml": renderAlerts(siteOf({ ...stackDocument("lab"), releases })),
    "tests.yml": stringify({ rule_files: ["rules.yml"], tests }),
  };
  const cwd = new StandInHost({}, files).folder;
  const done = spawnSync(promtool, ["test", "rules", "tests.yml"], { cwd, encoding: "utf8" });
  expect(done.status, done.stdout + done.stderr).toBe(0);
});
