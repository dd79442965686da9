/**
 * A control plane and a worker are hardened, restored from snapshots of before and after, and the
 * setting is removed again. The test creates this twin, and removes it. Each test continues where
 * the one before has ended. Several control planes are in cluster/cluster-options.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  expectAllEncrypted,
  flagsOf,
  kubectlOn,
  podCapacities,
  storedSecrets,
} from "../support/hardening";
import { inventoryOf, kubernetes } from "../support/own-site";
import { LabSite } from "../support/site";
import { lineOf } from "../support/steps";

const stack = "hardening";
const password = "correct-horse-battery";
const strictFiles = "/etc/systemd/system/kubelet.service /var/lib/kubelet/config.yaml";
const patiently = { timeout: 120_000, interval: 2000 };

function declare(hardened: boolean): void {
  const options = { apiServerArgs: { "event-ttl": "2h" }, kubeletConfig: { maxPods: 42 } };
  const sections = {
    kubernetes: { ...kubernetes, ...options, hardened },
    backups: { to: "worker:/srv/backups", folders: ["/etc/ssh"] },
  };
  const roles = { plane: ["control-plane"], worker: ["worker"] };
  LabSite.declare(stack, inventoryOf(stack, roles, sections));
}

let site: LabSite;
beforeAll(async () => {
  declare(false);
  site = await LabSite.bare(stack);
  await site.on(
    "workstation",
    "pulumi config set --secret croft:backupPassphrase 'a long passphrase'",
  );
  await site.up();
});
afterAll(() => LabSite.remove(stack));

const kubectl = (text: string) => kubectlOn(site, "plane", text);
const rows = async () => (await site.preview()).map(lineOf);
const createSecret = (name: string) =>
  kubectl(`create secret generic ${name} --from-literal=password=${password}`);
const readSecret = async (name: string) =>
  atob(await kubectl(`get secret ${name} -o jsonpath='{.data.password}'`));
const stored = async (name: string) => (await storedSecrets(site, "plane"))[`default/${name}`];

async function restore(...args: readonly string[]): Promise<string> {
  const command = ["dist/program/croft.js", "restore", "--stack", stack, ...args];
  const { code, stdout, stderr } = await site.run("node", command, 1200);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

/** @returns its time */
async function backUp(): Promise<string> {
  await site.on("plane", "systemctl start croft-backup");
  const times = (await restore("plane")).match(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g)!;
  return times.sort().at(-1)!;
}

let before: string;
let after: string;

test("a new cluster has the owner's options, and stores Secrets in plain text", async () => {
  expect((await flagsOf(site, "plane", "kube-apiserver"))["event-ttl"]).toBe("2h");
  await expect.poll(() => podCapacities(site, "plane"), patiently).toBe("42 42");
  await createSecret("old");
  await kubectl(`patch secret old --patch '{"immutable": true}'`);
  expect(await stored("old")).toContain(password);
  expect(await rows()).toEqual([]);
  before = await backUp();
});

// Broken by: only configuring the API server, which leaves existing Secrets as they are.
test("hardening encrypts the existing Secrets", async () => {
  declare(true);
  const steps = [
    "update croft:kubernetes:ControlPlane kubernetes-plane: configuration, strictModes",
    "create croft:kubernetes:EncryptedSecrets kubernetes: ",
    "update croft:kubernetes:Worker kubernetes-worker: strictModes",
  ];
  expect(await rows()).toEqual(steps);
  expect((await site.up()).map(lineOf)).toEqual(steps);
  await expectAllEncrypted(site, "plane");
  expect(await readSecret("old")).toBe(password);
  await createSecret("new");
  expect(await stored("new")).not.toContain(password);
  after = await backUp();
});

// The expected values are those of the CIS Kubernetes Benchmark 1.12, as kube-bench checks them.
test("the running servers pass the checks that kubeadm's defaults fail, except 1.1.12 and 1.2.5", async () => {
  expect(await flagsOf(site, "plane", "kube-apiserver")).toMatchObject({
    profiling: "false",
    "audit-log-path": "/var/log/kubernetes/audit/audit.log",
    "audit-log-maxage": "30",
    "audit-log-maxbackup": "10",
    "audit-log-maxsize": "100",
    "service-account-extend-token-expiration": "false",
  });
  for (const server of ["kube-controller-manager", "kube-scheduler"])
    await expect
      .poll(() => flagsOf(site, "plane", server), patiently)
      .toMatchObject({ profiling: "false" });
  for (const host of ["plane", "worker"])
    expect(await site.on(host, `stat -c %a ${strictFiles}`)).toBe("600\n600\n");
});

test("the audit log says who has read a Secret, and has neither its content nor the cluster's routine", async () => {
  const log = await site.on("plane", "cat /var/log/kubernetes/audit/audit.log");
  const events = log
    .trim()
    .split("\n")
    .map(
      (line) =>
        JSON.parse(line) as { verb: string; requestURI: string; user: { username: string } },
    )
    .map(({ user, verb, requestURI }) => `${user.username} ${verb} ${requestURI}`);
  expect(events).toContain("kubernetes-admin get /api/v1/namespaces/default/secrets/old");
  expect(events.filter((event) => /^system:(node|kube-)|leases/.test(event))).toEqual([]);
  expect(log).not.toContain(btoa(password));
});

test("a wider file mode and edited options of the kubelet are drift", async () => {
  await site.on("plane", `chmod 644 ${strictFiles}`);
  await site.on("worker", "sed -i s/42/43/ /etc/croft/kubelet.conf.d/60-inventory.conf");
  expect((await site.up()).map(lineOf)).toEqual([
    "update croft:kubernetes:ControlPlane kubernetes-plane: permissions",
    "update croft:kubernetes:Worker kubernetes-worker: kubeletConfig",
  ]);
  expect(await rows()).toEqual([]);
});

test("a snapshot from before is restored, and the next run encrypts it", async () => {
  await restore("--cluster", "--yes", "--at", before);
  expect(await readSecret("old")).toBe(password);
  expect(await stored("old")).toContain(password);
  expect((await site.up()).map(lineOf)).toContain(
    "update croft:kubernetes:EncryptedSecrets kubernetes: secrets",
  );
  await expectAllEncrypted(site, "plane");
  // New control planes join with this.
  expect(await kubectl("-n kube-system get configmap kubeadm-config -o yaml")).toContain(
    "encrypting.conf",
  );
  await site.quiet(120);
});

// Broken by: removing the key with the setting.
test("without the setting, encrypted Secrets stay readable", async () => {
  declare(false);
  await site.up();
  await createSecret("later");
  expect(await stored("later")).toContain(password);
  expect(await stored("old")).not.toContain(password);
  expect(await readSecret("old")).toBe(password);
});

// Broken by: a key that is only on the hosts and in the state.
test("a snapshot from after is restored on a host that has lost the key", async () => {
  await site.on("plane", "rm -rf /var/lib/etcd/* /etc/kubernetes");
  await restore("--cluster", "--yes", "--at", after);
  expect(await readSecret("new")).toBe(password);
  await site.up();
  expect(await readSecret("new")).toBe(password);
  await site.quiet(120);
});
