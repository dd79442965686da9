/**
 * One machine without a balancer or shared files runs an application and its database, and finds
 * their data again when it is destroyed and recreated. The test creates this twin, and removes it.
 * Not proved here: the official images, and a second node, since containers have no NFS.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { guestbook } from "../support/applications";
import { addressIn } from "../support/own-site";
import { LabSite } from "../support/site";

const stack = "smallest";
const address = addressIn(stack, 11);
const inventory = {
  site: stack,
  defaults: 2027,
  classes: { box: { architecture: "amd64", roles: ["control-plane", "worker"] } },
  hosts: { solo: { class: "box", address, mesh: "10.66.0.11" } },
  mesh: { kind: "wireguard", network: "10.66.0.0/24" },
  kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 2 },
  web: { domain: "home.internal", certificates: "own" },
  releases: {
    guestbook: {
      ...guestbook,
      page: { name: "guests", port: 8080 },
      expose: { port: 8000, servicePort: 8080 },
    },
  },
};
const declare = () => LabSite.declare(stack, stringify(inventory));

const claim = "guestbook/db-var-lib-mysql";
const exposed = `http://${address}:8000/`;
const written = "Guestbook\nWe were here\n";
const patiently = { timeout: 180_000, interval: 2000 };
const long = { timeout: 2_400_000 };
const folder = mkdtempSync(join(tmpdir(), "croft-smallest-"));

let site: LabSite;
beforeAll(async () => {
  declare();
  site = await LabSite.bare(stack);
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await LabSite.remove(stack);
});

async function curl(...args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await site.run("curl", ["-sS", "--max-time", "20", ...args]);
  return stdout + stderr;
}

/** Both the web app and the exposed port answer with this. */
async function expectServed(text: string): Promise<void> {
  const root = join(folder, "root.pem");
  writeFileSync(root, `${await site.output("webAuthority")}\n`);
  const name = "guests.home.internal";
  const page = ["--cacert", root, "--resolve", `${name}:443:${address}`, `https://${name}/`];
  await expect.poll(() => curl(...page), patiently).toBe(text);
  await expect.poll(() => curl(exposed), patiently).toBe(text);
}

test("the application has its URL and its port, and writes to its database", long, async () => {
  await site.up();
  // Writes the kubeconfig.
  await site.lab("env");
  await expectServed("Guestbook\n");
  expect(await curl("--data-binary", "We were here", exposed)).toBe(written);
});

test("the next preview is empty, and says where the volumes are", async () => {
  const { steps, remarks } = await site.previewWithRemarks();
  expect(steps).toEqual([]);
  expect(remarks.map(({ text }) => text).join("\n")).toMatch(
    /volumes are folders in \/srv\/croft\/volumes on the disk of solo.*A second node/,
  );
});

async function kubectl(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await site.run("kubectl", args);
  expect(code, stderr).toBe(0);
  return stdout;
}

test("a field that another tool has edited is put back", async () => {
  const role = ["clusterrole", "croft-web"];
  const rules = () => kubectl("get", ...role, "--output=jsonpath={.rules}");
  const declared = await rules();
  const edit = [{ op: "replace", path: "/rules/0/verbs/0", value: "delete" }];
  await kubectl(
    "patch",
    ...role,
    "--field-manager=editor",
    "--type=json",
    "-p",
    JSON.stringify(edit),
  );
  expect((await site.up()).map(({ op, name }) => `${op} ${name}`)).toEqual(["update web"]);
  expect(await rules()).toBe(declared);
  expect(await site.preview()).toEqual([]);
});

test("an object that exists but is not in the state is adopted", async () => {
  const kind = "kubernetes:storage.k8s.io/v1:StorageClass";
  const classes = () =>
    kubectl("get", "storageclass", "--output=jsonpath={.items[*].metadata.uid}");
  const before = await classes();
  // As after a run that was killed between the API's answer and the next checkpoint.
  const state = JSON.parse((await site.run("pulumi", ["stack", "export"])).stdout) as {
    deployment: { resources: { type: string; urn: string; dependencies?: string[] }[] };
  };
  const { deployment } = state;
  const { urn } = deployment.resources.find(({ type }) => type === kind)!;
  deployment.resources = deployment.resources
    .filter((resource) => resource.urn !== urn)
    .map((resource) => ({
      ...resource,
      dependencies: resource.dependencies?.filter((d) => d !== urn) ?? [],
    }));
  const file = join(folder, "state.json");
  writeFileSync(file, JSON.stringify(state));
  const imported = await site.run("pulumi", ["stack", "import", "--file", file]);
  expect(imported.code, imported.stderr).toBe(0);

  expect((await site.up()).map((step) => `${step.op} ${step.kind}`)).toEqual([`create ${kind}`]);
  expect(await classes()).toBe(before);
  expect(await site.preview()).toEqual([]);
});

// The database takes its password only when its folder is empty, so another one would lock the
// application out.
test(
  "destroyed and recreated, the site opens its database with the same password",
  long,
  async () => {
    const args = ["destroy", "--yes", "--skip-preview", "--non-interactive"];
    const { code, stdout, stderr } = await site.run("pulumi", args, 900);
    expect(code, (stdout + stderr).slice(-4000)).toBe(0);
    const database = `/srv/croft/volumes/${claim}/data/guestbook`;
    expect(await site.on("solo", `ls -d /etc/kubernetes ${database} 2>/dev/null || true`)).toBe(
      `${database}\n`,
    );
    await site.up();
    await expectServed(written);
    expect(await site.preview()).toEqual([]);
  },
);
