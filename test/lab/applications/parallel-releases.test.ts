/**
 * Releases that do not wait for each other, on one machine. The test creates this twin, and removes
 * it.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { counter, labImage } from "../support/images";
import { addressIn } from "../support/own-site";
import { LabSite } from "../support/site";
import { executed, resourceOf } from "../support/steps";
import { server } from "../support/connections";

const stack = "abreast";
const address = addressIn(stack, 11);
const helm = "kubernetes:helm.sh/v3:Release";
const check = "croft:releases:ReleaseCheck";
const long = { timeout: 2_400_000 };
const folder = mkdtempSync(join(tmpdir(), "croft-abreast-"));

function declare(parallelReleases: number | undefined, releases: object): void {
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: { box: { architecture: "amd64", roles: ["control-plane", "worker"] } },
    hosts: { solo: { class: "box", address, mesh: "10.66.0.11" } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases },
    web: { domain: "home.internal", certificates: "own" },
    releases,
  };
  LabSite.declare(stack, stringify(inventory, { aliasDuplicateObjects: false }));
}

const app = (name: string, more: object = {}) => ({
  ...counter,
  page: { name, port: 8080 },
  ...more,
});
const shell = (script: string) => ({
  image: labImage("flannel"),
  entrypoint: ["sh", "-c", script],
  files: { "/serve.pl": server },
  secrets: { password: "generated" },
  environment: { PASSWORD: "$(secret:password)" },
  page: { name: "broken", port: 8080 },
  expose: { port: 8000, servicePort: 8080 },
  healthcheck: ["test", "-e", "/tmp/ready"],
  stopTimeout: "1s",
});
const working = shell("touch /tmp/ready; exec perl /serve.pl 8080");
// The order of lines is kept only within one stream.
const crashing = shell('exec >&2; echo starting; echo "cannot log in with $PASSWORD"; exit 3');

const before = { broken: working, edited: app("edited"), removed: app("removed") };
const after = {
  broken: crashing,
  needy: app("needy", { after: ["broken"] }),
  late: app("late", { after: ["one"] }),
  edited: app("edited", { memory: "96Mi" }),
  one: app("one", { expose: { port: 8001, servicePort: 8080 } }),
  two: app("two"),
  three: app("three"),
};

let site: LabSite;
beforeAll(async () => {
  declare(undefined, before);
  site = await LabSite.bare(stack);
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await LabSite.remove(stack);
});

const workstation = async (text: string) => (await site.on("workstation", text)).trim();

test("another `parallelReleases` changes and restarts nothing", long, async () => {
  await site.up();
  // This writes the kubeconfig, which did not exist when the site was opened.
  await site.lab("env");
  const pods = () => workstation("kubectl get pods -A -l app.kubernetes.io/instance -o name");
  const running = await pods();
  expect(running.split("\n")).toHaveLength(3);
  declare(3, before);
  expect(await site.preview()).toEqual([]);
  expect(await site.up()).toEqual([]);
  expect(await pods()).toBe(running);
});

interface Event {
  readonly resourcePreEvent?: { readonly metadata: { readonly op: string; readonly urn: string } };
  readonly resOutputsEvent?: Event["resourcePreEvent"];
  readonly resOpFailedEvent?: Event["resourcePreEvent"];
  readonly diagnosticEvent?: { readonly message: string; readonly ephemeral?: boolean };
}

/**
 * "+wiki" when Helm begins with a release, "-wiki" when its check has ended, and the status lines
 * about crashes.
 */
function historyOf(log: string): string[] {
  return log
    .trim()
    .split("\n")
    .flatMap((line) => {
      const event = JSON.parse(line) as Event;
      const { diagnosticEvent: said, resourcePreEvent: begun } = event;
      if (said?.ephemeral) return /broken exited [^<\n]*/.exec(said.message)?.[0] ?? [];
      const step = (begun ?? event.resOutputsEvent ?? event.resOpFailedEvent)?.metadata;
      if (step === undefined || !["create", "update"].includes(step.op)) return [];
      const { kind, name } = resourceOf(step.urn);
      if (kind !== (begun ? helm : check)) return [];
      return `${begun ? "+" : "-"}${name.replace("releases-", "")}`;
    });
}

test("a release that crashes shows its log, and holds back only what needs it", long, async () => {
  const password = await workstation(
    "kubectl -n broken exec deployment/broken -- printenv PASSWORD",
  );
  expect(password).toMatch(/^[0-9a-f]{32}$/);
  declare(2, after);
  const file = join(folder, "events.json");
  const args = ["up", "--yes", "--skip-preview", "--non-interactive", "--continue-on-error"];
  const { code, stdout, stderr } = await site.run("pulumi", [...args, "--event-log", file], 1800);
  const [output, log] = [stdout + stderr, readFileSync(file, "utf8")];

  expect(code, output).not.toBe(0);
  expect
    .soft(output)
    .toMatch(
      /\(releases-broken\):\n.*broken does not start: broken exited with 3\s+Last log lines of broken:\s+starting\s+cannot log in with \[masked\]/s,
    );
  expect.soft(output + log).not.toContain(password);

  const history = historyOf(log);
  const upTo = (entry: string) => history.slice(0, Math.max(0, history.indexOf(entry)));
  expect.soft(upTo("-broken")).toContain("broken exited with 3: cannot log in with [masked]");
  expect.soft(upTo("+late")).toContain("-one");
  // The crashing one counts only until its first crash is seen.
  let [running, most] = [0, 0];
  for (const entry of history.filter((revision) => !revision.includes("broken")))
    most = Math.max(most, (running += entry.startsWith("+") ? 1 : -1));
  expect.soft(most, history.join()).toBe(2);

  expect((await workstation("helm list -A --deployed -q")).split("\n"), output).toEqual([
    "broken",
    "edited",
    "late",
    "one",
    "three",
    "two",
  ]);
  const { steps } = executed(log);
  expect(steps).toContainEqual(
    expect.objectContaining({ op: "update", kind: helm, name: "releases-edited" }),
  );
  const answers = async (...args: string[]) =>
    (await site.run("curl", ["-skf", "--max-time", "20", ...args])).code;
  const patiently = { timeout: 120_000, interval: 2000 };
  const host = "late.home.internal";
  await expect
    .poll(() => answers("--resolve", `${host}:443:${address}`, `https://${host}/`), patiently)
    .toBe(0);
  await expect.poll(() => answers(`http://${address}:8001/`), patiently).toBe(0);
});

test("once it is corrected, the next run installs the rest", long, async () => {
  declare(2, { ...after, broken: working });
  const releases = (await site.up()).filter(({ kind }) => kind === helm);
  expect(releases.map(({ op, name }) => `${op} ${name}`)).toEqual([
    "update releases-broken",
    "create releases-needy",
  ]);
  expect(await site.preview()).toEqual([]);
});
