/**
 * Charts that fail, with plain Pulumi on the site that `init` writes. Each test follows the advice
 * that it gets.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { chartYaml, crd, writeFolder } from "../../support/charts";
import { labImage } from "../support/images";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "faults";
const chart = ".croft/failing";
let site: LabSite;

const podSpec = (name: string, script: string, restartPolicy = "Always") => ({
  restartPolicy,
  terminationGracePeriodSeconds: 1,
  containers: [{ name, image: labImage("flannel"), command: ["bash", "-c", script] }],
});

function workload(kind: string, name: string, script: string, container: object = {}) {
  const spec = podSpec(name, script);
  const template = {
    metadata: { labels: { app: name } },
    spec: { ...spec, containers: [{ ...spec.containers[0], ...container }] },
  };
  const selector = { matchLabels: { app: name } };
  return { apiVersion: "apps/v1", kind, metadata: { name }, spec: { selector, template } };
}

const job = (name: string, script: string, hook?: string, spec: object = {}) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name, ...(hook && { annotations: { "helm.sh/hook": hook } }) },
  spec: { ...spec, template: { spec: podSpec(name, script, "Never") } },
});

const sleep = "sleep infinity";
const crash = (text: string) => `echo ${text}; exit 4`;
const once = { backoffLimit: 1 };
const endless = { backoffLimit: 100 };

/** A test would end at its own timeout if a run waited for that of the release. */
function declare(release: string, objects: readonly object[], fields: object = {}): void {
  writeFolder(chart, {
    ...chartYaml("failing"),
    "crds/thing.yaml": crd("Thing", []),
    "templates/all.yaml": "{{ range .Values.objects }}\n---\n{{ toYaml . }}\n{{ end }}",
  });
  const declared = { chart, values: { objects }, timeout: "60m", ...fields };
  declareInitSite(stack, { edits: { [`releases.${release}`]: declared } });
}

const declareNone = () => declareInitSite(stack, { edits: {} });
const shell = async (line: string) => (await site.on("workstation", line)).trim();

async function failure(): Promise<string> {
  const args = ["up", "--yes", "--skip-preview", "--non-interactive"];
  const { code, stdout, stderr } = await site.run("pulumi", args, 600);
  expect(code, stdout + stderr).not.toBe(0);
  return stdout + stderr;
}

/** Runs the last command that an output names. */
function followAdvice(output: string): Promise<string> {
  const [, line = ""] = [...output.matchAll(/`((?:npx croft kubectl --|helm) [^`]*)`/g)].at(-1)!;
  return shell(line.replace("npx croft kubectl --", "kubectl"));
}

async function attentionAbout(release: string) {
  const { attention } = await statusOf(site);
  return attention.filter(({ subject }) => subject === `release ${release}`);
}

beforeAll(async () => {
  declareNone();
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

test.each(["Deployment", "StatefulSet", "DaemonSet"])(
  "a crash in a %s ends the run with its log, and the corrected values end the crash",
  async (kind) => {
    const release = kind.toLowerCase();
    declare(release, [workload(kind, "app", crash("no such table"))]);
    expect(await failure()).toMatch(
      /does not start: app exited with 4\s+Last log lines of app:\s+no such table\s+.* `values` of/,
    );
    declare(release, [workload(kind, "app", sleep)]);
    await site.up();
    expect(await shell(`kubectl -n ${release} get pods --no-headers`)).toMatch(
      /^\S+ +1\/1 +Running +0 /,
    );
  },
);

test("a container and a Job that wait for their database fail no run", async () => {
  const listen = `perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 5000, Listen => 5); 1 while $s->accept'`;
  const readinessProbe = { tcpSocket: { port: 5000 }, periodSeconds: 1 };
  const connect = "timeout 2 bash -c ': >/dev/tcp/db/5000'";
  declare("hasty", [
    workload("StatefulSet", "db", `sleep 30; ${listen}`, { readinessProbe }),
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "db" },
      spec: { selector: { app: "db" }, ports: [{ port: 5000 }] },
    },
    workload("Deployment", "app", `${connect} && ${sleep}`),
    job("migrate", connect),
  ]);
  await site.up();
  const restarts = await shell("kubectl -n hasty get pods -l app=app -o jsonpath={..restartCount}");
  expect(Number(restarts)).toBeGreaterThan(2);
  expect(await shell("kubectl -n hasty get job migrate -o jsonpath={.status.succeeded}")).toBe("1");
  expect(await site.preview()).toEqual([]);
});

test("a Job that fails ends the run, shows in `status`, and runs again when it has changed", async () => {
  declare("seed", [job("seed", crash("no such bucket"))]);
  expect(await failure()).toMatch(/seed exited with 4\s+Last log lines of seed:\s+no such bucket/);
  expect(await attentionAbout("seed")).toMatchObject([
    { problem: expect.stringContaining("seed exited with 4") as unknown },
  ]);

  declare("seed", [job("seed", crash("no such user"), undefined, { backoffLimit: 0 })]);
  const output = await failure();
  expect(output).toMatch(/Job seed is recreated[^]*no such user[^]*Job seed has failed/);
  await followAdvice(output);
  await site.up();
  expect(await attentionAbout("seed")).toEqual([]);
});

test("a failed pre-upgrade hook is named with its log, and `status` is not green beside the old pods", async () => {
  const app = workload("Deployment", "app", sleep);
  declare("hooked", [app]);
  await site.up();
  declare("hooked", [app, job("migrate", crash("no such column"), "pre-upgrade", endless)]);
  expect(await failure()).toMatch(
    /a hook of hooked has failed: migrate exited with 4\s+Last log lines of migrate:\s+no such column/,
  );
  expect(await attentionAbout("hooked")).toMatchObject([
    {
      problem: "its last change has failed: migrate exited with 4",
      log: ["Last log lines of migrate:", "  no such column"],
    },
  ]);
  declare("hooked", [app, job("migrate", "true", "pre-upgrade")]);
  await site.up();
  expect(await attentionAbout("hooked")).toEqual([]);
});

test("a post-install hook keeps Helm's wait, and is not skipped after a failed installation", async () => {
  const readinessProbe = { exec: { command: ["test", "-e", "/tmp/ready"] }, periodSeconds: 1 };
  const withScript = (script: string) => [
    workload("StatefulSet", "app", script, { readinessProbe }),
    job("setup", "true", "post-install"),
  ];
  declare("ordered", withScript(crash("no such table")), { timeout: "20s" });
  const output = await failure();
  expect(output).toMatch(/app exited with 4: no such table[^]*not ready after 20 s: app exited/);

  declare("ordered", withScript(`sleep 5; touch /tmp/ready; ${sleep}`));
  const refusal = await failure();
  expect(refusal).toContain("Its hook setup has not succeeded");
  await followAdvice(refusal);
  await site.up();
  const ready = await shell(
    `kubectl -n ordered get pod app-0 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].lastTransitionTime}'`,
  );
  const hook = await shell("kubectl -n ordered get job setup -o jsonpath={.status.startTime}");
  expect(Date.parse(hook)).toBeGreaterThanOrEqual(Date.parse(ready));
  expect(await site.preview()).toEqual([]);
});

test("a removal that waits for a finalizer names it", async () => {
  const metadata = { name: "held", finalizers: ["example.test/clean-up"] };
  declare("held", [{ apiVersion: "example.test/v1", kind: "Thing", metadata }], { timeout: "10s" });
  await site.up();
  declareNone();
  const output = await failure();
  expect(output).toMatch(/not gone after 10 s:\s+Thing held waits for its finalizer example.test/);
  await followAdvice(output);
  await site.up();
  expect(await shell("kubectl get things -A -o name")).toBe("");
});

test("a removal whose hook fails names it with its log", async () => {
  declare("clingy", [job("farewell", crash("no such server"), "pre-delete", once)]);
  await site.up();
  declareNone();
  const output = await failure();
  expect(output).toMatch(/held up by a hook: farewell exited with 4[^]*no such server/);
  expect(await attentionAbout("clingy")).toMatchObject([
    { problem: "its removal has failed, or is not finished" },
  ]);
  await followAdvice(output);
  await site.up();
  expect(await site.preview()).toEqual([]);
});
