/**
 * A site of one node in a folder of its own, with Croft installed from its package: the library
 * with the examples of docs/guides/typescript.md, `--target`, and scheduled jobs. The test creates
 * this twin, and removes it. Each test continues where the one before has ended. Not proved here:
 * Pulumi's own plugins, and that a job follows its volume's pod among several nodes.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { twinNetwork } from "#lab/twin/plan";
import { exampleOf } from "../../support/library-examples";
import { guestbook, mosquitto } from "../support/applications";
import { addressIn } from "../support/own-site";
import { installPackage } from "../support/package";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "library";
const { gateway } = twinNetwork(stack);
const address = addressIn(stack, 11);
const checkout = process.cwd();
const folder = mkdtempSync(join(tmpdir(), "croft-library-"));
const patiently = { timeout: 240_000, interval: 3000 };

const shell = (text: string) => ({ image: mosquitto.image, entrypoint: ["sh", "-ec", text] });
const server = (note: string) => ({
  ...shell("trap exit TERM; sleep infinity & wait"),
  environment: { NOTE: note },
});

/** The test steers the job with the files `block` and `fail` in its volume. */
const tidy = {
  ...shell(`cd /data; echo "begin $TOKEN" >>runs; date >/own/last
    while [ -e block ]; do sleep 1; done
    echo end >>runs; [ ! -e fail ] || exit 7`),
  schedule: "* * * * *",
  environment: { TOKEN: "$(secret:token)" },
};

/** A release that is only a job, and whose time does not come during the test. */
const report = {
  ...shell("echo run >>/data/runs"),
  schedule: "0 3 29 2 *",
  volumes: { "/data": { size: "1Gi", name: "reports" } },
};

/**
 * For an upgrade of the jobs. The release `other` has it from the start, so that the lab locks it.
 */
const newer = { image: guestbook.programs.guestbook.image, user: 0 };
const paused = { ...newer, replicas: 0 };

function inventory({ note = "first", volume = "data", jobs = {}, more = {} } = {}): string {
  const volumes = { "/data": { size: "1Gi", name: volume } };
  // A volume that no Deployment mounts.
  const own = { ...volumes, "/own": { size: "1Gi", name: "own", local: true } };
  const roles = ["control-plane", "worker", "monitoring"];
  return stringify(
    {
      site: stack,
      defaults: 2027,
      classes: { box: { architecture: "amd64", roles } },
      hosts: { pi1: { class: "box", address, mesh: "10.66.0.11" } },
      mesh: { kind: "wireguard", network: "10.66.0.0/24" },
      kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 2 },
      monitoring: {},
      backups: {
        to: "pi1:/srv/backups",
        folders: ["/etc/ssh"],
        releases: { wiki: {}, report: {} },
      },
      releases: {
        wiki: {
          secrets: { token: "given" },
          programs: { app: { ...server(note), volumes }, tidy: { ...tidy, volumes: own, ...jobs } },
        },
        other: { ...server(note), ...newer },
        report: { ...report, ...jobs },
      },
      ...more,
    },
    { aliasDuplicateObjects: false },
  );
}

// Without their scripts, @pulumi's packages do not try to download plugins that the lab has.
const install = (...what: string[]) =>
  execFileSync("npm", ["install", "--ignore-scripts", ...what]);

let site: LabSite;
beforeAll(async () => {
  installPackage(folder);
  process.chdir(folder);
  execFileSync("npx", ["croft", "init", stack, `pi1=${address}`]);
  // LabSite starts the commands from here.
  symlinkSync("node_modules/croft/dist", "dist");
  LabSite.declare(stack, inventory());
  site = await LabSite.raise(stack);
});
afterAll(async () => {
  await LabSite.remove(stack);
  process.chdir(checkout);
  rmSync(folder, { recursive: true });
});

async function must(line: string): Promise<string> {
  const { code, stdout, stderr } = await site.run("bash", ["-ec", line], 1200);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

const kubectl = (args: string) => must(`kubectl -n wiki ${args}`);
const inVolume = (text: string) =>
  site.on("pi1", `cd /srv/croft/volumes/wiki/data/data && ${text}`);
const lastLine = () => inVolume("touch runs; tail -n 1 runs");
const isSuspended = () => kubectl("get cronjob tidy -o jsonpath={.spec.suspend}");
const up = "pulumi up --yes --skip-preview --non-interactive";

test("a job runs with its release's volume and secret", async () => {
  await expect
    .poll(() => inVolume("touch runs; head -n 2 runs"), patiently)
    .toBe("begin lab-wiki.token\nend\n");
});

/**
 * Runs a command that stops the release while a run of the job is blocked, and checks that it
 * waits.
 */
async function duringRun(line: string): Promise<string> {
  await inVolume("touch block");
  await expect.poll(lastLine, patiently).toMatch(/^begin/);
  const done = must(line);
  await expect.poll(() => Promise.race([done, isSuspended()]), patiently).toBe("true");
  await new Promise((resolve) => setTimeout(resolve, 15_000));
  // The job may need the application until it has ended.
  expect(await kubectl("get deployment app -o jsonpath={.status.readyReplicas}")).toBe("1");
  await inVolume("echo waited >>runs; rm block");
  const said = await done;
  expect(await isSuspended()).toBe("false");
  return said;
}

test("a backup and a restore suspend the job, and wait for its run", async () => {
  const release = `--release wiki --stack ${stack}`;
  expect(await duringRun(`npx croft backup ${release}`)).toContain("wiki is backed up");
  const said = await duringRun(`npx croft restore ${release} --yes`);
  expect(said).toContain("/srv/croft-local/wiki/own/before-restore-");
  // The backup has the end of the first run that was waited for, and the data that was set aside
  // has that of both.
  const waits = (data: string) => inVolume(`grep -A1 --no-group-separator waited ../${data}/runs`);
  expect(await waits("data")).toBe("waited\nend\n");
  expect(await waits("before-restore-*")).toBe("waited\nend\n".repeat(2));
});

const ofReport = (args: string) => must(`kubectl -n report ${args}`);
const reports = () => site.on("pi1", "cat /srv/croft/volumes/report/reports/data/runs");
const stateOf = (release: string) =>
  must(
    `kubectl -n ${release} get cronjobs -o 'jsonpath={..containers[0].image} {..suspend} {..annotations.croft\\.internal/held}'`,
  ).then((text) => text.replace(/@\S+/, "").trim());

test("the backup before an upgrade and a rollback suspend the job, and wait for its run", async () => {
  await ofReport("create job trial --from=cronjob/report");
  await ofReport("wait --for=condition=Complete --timeout=240s job/trial");
  LabSite.declare(stack, inventory({ jobs: newer }));
  await duringRun(up);
  expect(await stateOf("wiki")).toBe(`${newer.image} false`);

  await inVolume("touch upgraded");
  expect(await duringRun(`npx croft rollback wiki --stack ${stack} --yes`)).toContain(
    "wiki: rolled back",
  );
  expect(await stateOf("wiki")).toBe(`${mosquitto.image} false`);
  expect(await inVolume("ls; grep -c waited runs")).toBe("runs\n2\n");
});

const jobProblems = async () =>
  (await statusOf(site)).problems.filter((problem) => /^(job |alert Job)/.test(problem)).sort();

const setLastRun = (time: string) =>
  ofReport(
    `patch cronjob report --subresource status --type merge -p '{"status":{"lastScheduleTime":"${time}"}}'`,
  );
const suspendReport = (suspend: boolean) =>
  ofReport(`patch cronjob report -p '{"spec":{"suspend":${suspend}}}'`);

test("a failed and a missed run show in status and fire alerts, until the jobs have run", async () => {
  await inVolume("touch fail");
  // As if it had been suspended since before its last time.
  await suspendReport(true);
  await setLastRun("2020-02-29T03:00:00Z");
  await expect
    .poll(jobProblems, { timeout: 600_000, interval: 30_000 })
    .toEqual([
      "alert JobFailed: The last run of the job wiki/tidy has failed",
      expect.stringMatching(/^alert JobMissed: The job report\/report is .* late$/),
      expect.stringMatching(/^job report\/report: a run that was due .* the job is suspended$/),
      expect.stringMatching(/^job wiki\/tidy: its run of .* ago has failed: tidy exited with 7$/),
    ]);
  await inVolume("rm fail");
  await suspendReport(false);
  await expect
    .poll(async () => (await statusOf(site)).layers["jobs"], { ...patiently, interval: 15_000 })
    .toEqual({ state: "ok", summary: "2 of 2 scheduled jobs on time and without a failure" });
  // The missed run is made up for.
  await expect.poll(reports, patiently).toBe("run\nrun\n");
});

// Broken by: looking only at Deployments for whether a rollback holds the release.
test("a release that is only a job is rolled back too", async () => {
  expect([await stateOf("report"), await reports()]).toEqual([
    `${newer.image} false`,
    "run\nrun\n",
  ]);
  await must(`npx croft rollback report --stack ${stack} --yes`);
  expect([await stateOf("report"), await reports()]).toEqual([`${mosquitto.image} false`, "run\n"]);
});

// Broken by: resuming whatever the backup before the upgrade has suspended.
test("a job that is paused together with its upgrade stays paused", async () => {
  LabSite.declare(stack, inventory({ jobs: paused }));
  await site.up();
  expect(await stateOf("wiki")).toBe(`${newer.image} true`);
});

test("a drill starts no job", async () => {
  const said = await must(`npx croft drill wiki --stack ${stack}`);
  expect(said).toContain("Not started: tidy.");
  expect(said).toContain("wiki: the drill has passed");
  expect(await must(`! npx croft drill report --stack ${stack} 2>&1`)).toBe(
    "report has no container that runs, so a drill would show nothing\n",
  );
});

test("a bad schedule is refused with its place", async () => {
  LabSite.declare("bad", inventory({ jobs: { schedule: "0 24 * * *" }, more: { site: "bad" } }));
  expect(await must("! npx croft check --stack bad 2>&1")).toMatch(
    /stacks\/bad.yaml:\d+:\d+ releases.report.schedule: .* has "24" among the hours, which go from 0 to 23/,
  );
});

test("the switch from index.js to TypeScript previews empty", async () => {
  await must("npx croft init --typescript; test ! -e index.js");
  install();
  site = await LabSite.open(stack);
  await must("pulumi preview --diff --non-interactive --expect-no-changes");
});

test("the example of a Kubernetes object runs, and its unit test passes", async () => {
  writeFileSync("index.ts", exampleOf("A Kubernetes object"));
  expect((await site.up()).map(({ op, name }) => `${op} ${name}`)).toEqual(["create settings"]);
  expect(await kubectl("get configmap settings -o jsonpath={.data.site}")).toBe(stack);
  expect(await site.output("prometheus")).toBe("http://10.66.0.11:9090/");

  writeFileSync("index.test.ts", exampleOf("A unit test"));
  LabSite.declare("home", inventory({ more: { site: "home" } }));
  expect(await must("npx tsc && node --test --test-reporter=tap bin/index.test.js")).toContain(
    "# pass 1",
  );
});

test("the example of a command runs on the host", async () => {
  writeFileSync("index.ts", exampleOf("A command on a host", "hosts"));
  await must(`ssh-agent sh -c 'ssh-add "$CROFT_SSH_KEY" && ${up} --event-log events'`);
  // The SDK's debug messages would have the site's keys.
  expect(readFileSync("events", "utf8")).not.toContain("PRIVATE KEY");
  expect(await site.output("kernel")).toBe((await site.on("pi1", "uname -r")).trim());
});

const ofRelease = `${up} --parallel=1 --target '**::releases-wiki' --target '**::releases'`;
const ofHost = exampleOf("Applying one host", "hosts").replace("pulumi up", up);

test("a targeted run applies one release, or one host, and nothing else", async () => {
  LabSite.declare(
    stack,
    inventory({ note: "second", jobs: paused, more: { timeServers: [gateway] } }),
  );
  const state = async () => [
    await must(
      "kubectl get deployments -A -l 'app.kubernetes.io/instance in (wiki,other)' -o 'jsonpath={..containers[*].env[0].value}'",
    ),
    (await site.on("pi1", "cat /etc/chrony/chrony.conf")).includes(`${gateway} `),
  ];
  await must(ofRelease);
  expect(await state()).toEqual(["first second", false]);
  await must(ofHost);
  expect(await state()).toEqual(["first second", true]);
});

test("a targeted run still refuses an edit that loses data", async () => {
  LabSite.declare(stack, inventory({ note: "second", jobs: paused, volume: "renamed" }));
  const { code, stdout } = await site.run("bash", ["-c", ofRelease]);
  expect(code, stdout).not.toBe(0);
  expect(stdout).toContain("would start on the empty volume wiki/renamed");
  expect(await kubectl("get pvc -o name")).toBe("persistentvolumeclaim/data\n");
});
