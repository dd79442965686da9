/**
 * The timer's script and the status's probes on real folders, and the alert on that script's
 * metrics. kubectl is a stand-in.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { parseSizes, volumesScript } from "#components/data/volumes/health/volume-list";
import { renderAlerts } from "#components/addons/monitoring/alerts";
import { renderSizesScript } from "#components/data/volumes/sizes/render";
import { accessOf } from "#provider/access";
import { rows } from "#provider/text";
import { promtool } from "#test/run/setup";
import { has } from "#test/support/prerequisites";
import { siteOf, stackDocument } from "#test/support/stacks";
import { StandInHost } from "../../kubernetes/stand-in-host";

const volumes = {
  "/data": { size: "20Mi", name: "near", local: true },
  "/in": { path: "/srv/home/my scans" },
};
const site = siteOf({
  ...stackDocument("lab"),
  classes: {
    gate: { architecture: "amd64", roles: ["load-balancer", "monitoring"] },
    node: { architecture: "amd64", roles: ["control-plane", "worker", "storage"] },
  },
  monitoring: {},
  backups: {
    to: "gate:/srv/backups",
    releases: { app: { volumes: { "/srv/home/my scans": "live" } } },
  },
  releases: { app: { image: "app:1", host: "node1", volumes } },
});
const node = site.hosts.find(({ name }) => name === "node1")!;

function hostWith(claims = "") {
  const host = new StandInHost({ kubectl: 'cat "$host/claims"' }, { claims, "metrics/other": "" });
  const sh = (text: string, ...args: string[]) =>
    execFileSync("sh", ["-c", text, ...args], { cwd: host.folder });
  const script = host.moved(renderSizesScript(site, node)).replaceAll("/srv/home", host.folder);
  return {
    host,
    fill: (folder: string, mebibytes: number, files = 1) =>
      sh(
        `mkdir -p "$0" && cd "$0" && seq ${files} | xargs touch && truncate -s ${mebibytes}M 1`,
        folder,
      ),
    record: () => sh(script),
    ask: async (name: string, vars = {}) =>
      (await host.probe(accessOf(node), { text: volumesScript(name), vars })).facts,
  };
}

test("the status measures small trees anew, and takes large ones from the record", async () => {
  const { host, fill, record, ask } = hostWith();
  const folders = [
    "volumes/app/a/data",
    "volumes/app/b/before-move-1",
    "my scans/.croft-restore/restoring",
  ];
  folders.forEach((folder, at) => fill(folder, 10, at === 0 ? 1 : 10_001));
  fill("my scans/.croft-restore/before-restore-\nhome", 1);
  record();
  for (const folder of folders) fill(folder, 30);
  const answers = [
    await ask("report_claims", { directory: `${host.folder}/volumes` }),
    await ask("report_leftovers", { paths: `${host.folder}/my scans` }),
  ];
  const paths = folders.map((folder) => `${host.folder}/${folder}`);
  const sizes = parseSizes(answers.map((facts) => facts["sizes"]).join("\n"));
  expect(paths.map((path) => Math.floor(sizes.get(path)! / 2 ** 20))).toEqual([30, 10, 10]);
  expect(answers.flatMap((facts) => rows(facts["leftovers"]))).toEqual(paths.slice(1));
}, 60_000);

// See kubernetes.io, "Quantity"
test("a claim's size is its annotation, or else its request, in any notation", async () => {
  const sizes = {
    "2Ti 1Gi": 2 ** 41,
    " 5G": 5e9,
    " 3k": 3000,
    " 12e6": 12e6,
    " 8000m": 8,
    " 77": 77,
    "much 1Mi": 2 ** 20,
  };
  const { ask } = hostWith(
    Object.keys(sizes)
      .map((text) => `a/b ${text}\n`)
      .join(""),
  );
  expect(rows((await ask("report_claim_sizes"))["declared"])).toEqual(
    Object.values(sizes).map((bytes) => `a/b ${bytes}`),
  );
});

test.runIf(has("promtool"))(
  "the alert fires for volumes above their size, but not for stale copies or metrics",
  () => {
    const { host, fill, record } = hostWith("app/over  20Mi\napp/raised 1Gi 20Mi\n");
    for (const name of ["over", "raised", "near"])
      for (const directory of ["volumes", "croft-local"])
        fill(`${directory}/app/${name}/data`, 200);
    record();
    const input_series = rows(host.text("metrics/croft-volumes.prom")).map((row) => {
      const [series = "", value] = row.split(" ");
      return { series, values: `${series.endsWith("seconds") ? 0 : value}+0x420` };
    });
    const expr =
      'count by (volume, location) (ALERTS{alertname="VolumeAboveSize",alertstate="firing"})';
    const firing = [
      '{volume="app/over",location="shared"}',
      '{volume="app/near",location="local:node1"}',
    ];
    const promql_expr_test = [
      { expr, eval_time: "10m", exp_samples: firing.map((labels) => ({ labels, value: 1 })) },
      { expr, eval_time: "7h", exp_samples: [] },
    ];
    const tests = [{ interval: "1m", input_series, promql_expr_test }];
    host.write("rules.yml", renderAlerts(site));
    host.write("tests.yml", stringify({ rule_files: ["rules.yml"], tests }));
    const done = spawnSync(promtool, ["test", "rules", "tests.yml"], {
      cwd: host.folder,
      encoding: "utf8",
    });
    expect(done.status, done.stdout + done.stderr).toBe(0);
  },
);
