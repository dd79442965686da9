/**
 * A chart from its installation to a rebuilt cluster. Each test continues where the one before has
 * ended. The workstation is a neighbour of the rented load balancer, and so a client from the
 * internet there.
 */
import { appendFileSync, cpSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { bookOn } from "../support/book";
import { addressIn, inventoryOf, kubernetes } from "../support/own-site";
import { LabSite } from "../support/site";

const stack = "chart";
const [edge, node] = [addressIn(stack, 11), addressIn(stack, 12)];
const fixture = "test/lab/support/ledger";
const chart = ".croft/ledger";
const volumes = "/srv/croft/volumes/ledger";
const patiently = { timeout: 120_000, interval: 2000 };

/** Later versions add a field to the CRD, and use it. */
function useVersion(version: string): void {
  cpSync(`${fixture}/chart`, chart, { recursive: true });
  if (version === "1.0.0") return;
  writeFileSync(`${chart}/Chart.yaml`, `apiVersion: v2\nname: ledger\nversion: ${version}\n`);
  appendFileSync(`${chart}/crds/accounts.yaml`, `${" ".repeat(16)}currency: { type: string }\n`);
}

function declare(more: object | false = {}): void {
  const ledger = more && {
    ...{ namespace: "ledger", chart, valuesFiles: [`${fixture}/values.yaml`] },
    metrics: { service: "web", port: 80, path: "/metrics.txt" },
    ...more,
  };
  const document = parseDocument(
    inventoryOf(
      stack,
      { edge: ["load-balancer"], one: ["control-plane", "worker", "monitoring"] },
      {
        ...{ kubernetes, volumes: {}, monitoring: {}, dns: { hosts: ["one"] } },
        web: { domain: "apps.test", certificates: "own", from: "internet" },
        backups: { to: "one:/srv/backups", folders: ["/etc/ssh"] },
        releases: {
          files: { namespace: "ledger", chart: `${fixture}/manifests` },
          ...(ledger && { ledger }),
        },
      },
    ),
  );
  document.setIn(["hosts", "edge", "facing"], "internet");
  LabSite.declare(stack, String(document));
}

let site: LabSite;
beforeAll(async () => {
  useVersion("1.0.0");
  declare();
  site = await LabSite.raise(stack);
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(chart, { recursive: true });
});

const { must, croft } = bookOn(() => site, stack);
const kubectl = async (line: string) =>
  (
    await site.on("one", `kubectl --kubeconfig /etc/kubernetes/admin.conf -n ledger ${line}`)
  ).trim();
const password = () => kubectl("get secret ledger -o jsonpath={.data.password}");
const pods = () => kubectl("get pods -o jsonpath={.items[*].metadata.uid}");
const inWeb = (line: string) => kubectl(`exec deployment/web -c client -- ${line}`);
const visit = (through: string) =>
  site.on(
    "workstation",
    `curl -s -m 10 --noproxy '*' --cacert <(pulumi stack output webAuthority) --connect-to ::${through}: https://ledger.apps.test/ || :`,
  );

/** Writes a row, with the password from the Secret, and a file. */
async function write(name: string): Promise<void> {
  await inWeb(
    `psql -c 'CREATE TABLE IF NOT EXISTS entries (name text)' -c "INSERT INTO entries VALUES ('${name}')"`,
  );
  await inWeb(`touch /uploads/${name}`);
}

async function expectData(...names: string[]): Promise<void> {
  expect((await inWeb("psql -Atc 'SELECT name FROM entries'")).split("\n")).toEqual(names);
  expect((await inWeb("ls /uploads")).split("\n")).toEqual([...names, "tidied"].sort());
}

test("it is installed with pinned images, and its Ingress is private, with a DNS name and a certificate", async () => {
  expect(await kubectl("get pod db-0 -o jsonpath={.spec.containers[0].image}")).toMatch(
    /postgres:17@sha256:/,
  );
  await expect.poll(() => visit(node), patiently).toBe("ledger 1.0.0\n");
  await expect.poll(() => visit(edge), patiently).toBe("Forbidden");
  expect(
    await kubectl(`exec deployment/worker -- nslookup -type=a ledger.apps.test 10.66.0.12`),
  ).toContain(node);
  expect(await site.output("exposure")).not.toContain("ledger");
  expect((await croft("status")).said).toMatch(/2 of 2 web apps answering/);
  expect(await site.preview()).toEqual([]);
});

test("Prometheus scrapes the pods of its Service", async () => {
  const query = `curl -s --noproxy '*' ${(await site.output("prometheus")).replace(/\/$/, "")}/api/v1/query?query=ledger_accounts`;
  await expect
    .poll(() => site.on("one", query), { ...patiently, timeout: 180_000 })
    .toContain('"release":"ledger"');
});

test("its backup waits for its CronJob, and has the claim that another release has created", async () => {
  await write("first");
  await kubectl("create job running --from cronjob/tidy");
  const isSuspended = () => kubectl("get cronjob tidy -o jsonpath={.spec.suspend}");
  const backup = must("backup", "--release", "ledger");
  await expect.poll(isSuspended, patiently).toBe("true");
  await inWeb("touch /uploads/go");
  await backup;
  expect(await isSuspended()).toBe("false");
  await write("mistake");
  await must("restore", "--release", "ledger", "--yes");
  await expectData("first");
  const before = await pods();
  await must("backup", "--release", "files");
  expect((await croft("restore", "--release", "files", "--yes")).said).toContain(
    "restore ledger instead",
  );
  expect(await pods()).toBe(before);
});

test("an image that does not exist fails the upgrade before anything stops", async () => {
  const before = await pods();
  declare({ values: { image: { repository: "croft.internal/ledger" } } });
  expect((await site.tryUp()).output).toContain("croft.internal/ledger:17 cannot be pulled");
  expect(await pods()).toBe(before);
});

test("an upgrade is previewed, upgrades the CRD, and can make the Ingress public", async () => {
  useVersion("2.0.0");
  declare({ ingressFrom: "internet" });
  const { stdout } = await site.run("pulumi", ["preview"]);
  expect(stdout).toContain("ledger: ~ Account household: spec.currency");
  expect(stdout).not.toMatch(/~ Secret/);
  await site.up();
  expect(await kubectl("get account household -o jsonpath={.spec.currency}")).toBe("EUR");
  await expect.poll(() => visit(edge), patiently).toBe("ledger 2.0.0\n");
  expect(await site.output("exposure")).toContain("https://ledger.apps.test/");
  await write("converted");
  expect(await site.preview()).toEqual([]);
});

test("a rollback brings back the data, and keeps the newer CRD", async () => {
  useVersion("1.0.0");
  await must("rollback", "ledger", "--yes");
  await expectData("first");
  expect(await kubectl("get crd accounts.ledger.test -o jsonpath={.spec}")).toContain("currency");
  expect(await site.preview()).toEqual([]);
});

test("an upgrade fails if a workload without `replicas` does not become ready", async () => {
  useVersion("3.0.0");
  declare({ timeout: "50s", values: { workerIsBroken: true } });
  const { code, output } = await site.tryUp();
  expect(code).not.toBe(0);
  expect(output).toContain(
    "ledger is not ready after 50 s: worker is running, but does not accept",
  );
  useVersion("1.0.0");
  declare();
  await must("rollback", "ledger", "--yes");
  await expectData("first");
});

test("what an interrupted command has left stopped, and a lost copy of the password, are drift", async () => {
  await kubectl(
    `patch cronjob tidy -p '{"metadata":{"annotations":{"croft.internal/held":"command"}},"spec":{"suspend":true}}'`,
  );
  await site.on("one", `rm ${volumes}/.ledger.secrets`);
  await site.up();
  expect(await kubectl("get cronjob tidy -o jsonpath={.spec.suspend}")).toBe("false");
  expect(await site.on("one", `stat -c '%a %U' ${volumes}/.ledger.secrets`)).toBe("600 root\n");
});

test("it is removed, and returns with its data and its password", async () => {
  declare(false);
  await site.up();
  expect(await kubectl("get secrets,crds -o name")).not.toMatch(/^secret\/ledger$/m);
  expect(await kubectl("get crds -o name")).toContain("accounts.ledger.test");
  declare();
  await site.up();
  await expectData("first");
});

test("in a rebuilt cluster with empty disks, a restore brings back the password with the data", async () => {
  const original = await password();
  expect(await site.run("pulumi", ["destroy", "--yes", "--skip-preview"], 1200)).toMatchObject({
    code: 0,
  });
  await site.on("one", `rm -r ${volumes}`);
  await site.up();
  expect(await password()).not.toBe(original);
  const output = await must("restore", "--release", "ledger", "--yes");
  expect(await password()).toBe(original);
  await expectData("first");
  expect(await site.preview()).toEqual([]);
  const { stdout: state } = await site.run("pulumi", ["stack", "export"]);
  for (const text of [original, atob(original)]) expect(output + state).not.toContain(text);
});
