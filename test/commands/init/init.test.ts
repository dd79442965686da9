import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir, totalmem } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { type InitArgs, parseInit, parseMachine } from "#commands/init/arguments";
import { projectFiles, siteFiles } from "#commands/init/files";
import { completed, gatherFacts } from "#commands/init/survey";
import { writeSite } from "#commands/init/write";
import { layers } from "#components/layers";
import { readSite } from "#inventory/read";
import type { Site } from "#inventory/site";
import { Pool } from "#provider/ssh/pool";
import { hostKey } from "../../inventory/support/base";
import { Sshd } from "../../provider/support/sshd";
import { has } from "../../support/prerequisites";

const root = join(__dirname, "../../..");
const disk = "/dev/disk/by-id/ata-one";

/**
 * The site that a written inventory describes, with a host key for each machine.
 * @throws InventoryError
 */
function siteFrom(...texts: string[]): Site {
  const inventory = siteFiles("home", texts.map(parseMachine), "schema.json")["stacks/home.yaml"]!;
  const keys = texts.map((text, i) => [text.split("=")[0], { hostKey: hostKey("ABCDEFGH"[i]!) }]);
  return readSite(layers, {
    inventory: { file: "home.yaml", text: inventory },
    overlay: { file: "keys.yaml", text: JSON.stringify({ hosts: Object.fromEntries(keys) }) },
  });
}

describe("the inventory is valid for", () => {
  const rolesOf = (site: Site) => site.hosts.map(({ roles }) => roles.join("+"));
  const both = "control-plane+worker";

  test.each([
    [["a=192.168.1.11"], [both]],
    [
      ["a=192.168.1.11", "b=nas.lan"],
      [both, "worker"],
    ],
    [
      ["a=10.0.0.1", "b=10.0.0.2", "c=10.0.0.3", "d=10.0.0.4"],
      [both, both, both, "worker"],
    ],
    [
      ["a=192.168.1.11,monitoring", "b=fd00::2"],
      ["monitoring", ""],
    ],
  ])("%j", (texts, roles) => expect(rolesOf(siteFrom(...texts))).toEqual(roles));

  test("machines with users, disks and another architecture", () => {
    const args = `control-plane,worker,storage,${disk}`;
    const site = siteFrom(`a=192.168.1.11,${args}-a,arm64`, "b=admin@192.168.1.12,load-balancer");
    expect(site.hosts).toMatchObject([
      { architecture: "arm64", user: "root", disks: [`${disk}-a`] },
      { architecture: "amd64", user: "admin", roles: ["load-balancer"] },
    ]);
    expect(site.storage?.replicas).toBe(1);
  });

  test("a rented server: it has a firewall, and the others are behind a router", () =>
    expect(siteFrom("a=192.168.1.11", "vps=5.9.10.11").hosts).toMatchObject([
      { facing: "home", behind: "home" },
      { facing: "internet" },
    ]));
});

test.each([
  [2, ["a=192.168.1.11,arm64"]],
  [4, ["a=192.168.1.11"]],
  [8, ["a=192.168.1.11", "b=192.168.1.12", "c=192.168.1.13"]],
])("a new site installs %i releases at a time on %j", (limit, machines) =>
  expect(siteFrom(...machines).kubernetes?.parallelReleases).toBe(limit),
);

// Broken by: raising a version for the lab alone, or changing only this project's settings.
test("a new site has the lab's versions, and the settings of this project", () => {
  const { kubernetes, storage } = siteFrom(`a=192.168.1.11,worker,control-plane,storage,${disk}`);
  const lab = parse(readFileSync(join(root, "stacks/lab.yaml"), "utf8")) as Site;
  expect(kubernetes?.version).toBe(lab.kubernetes?.version);
  expect(kubernetes?.containerd).toBe(lab.kubernetes?.containerd);
  expect(storage?.version).toBe(lab.storage?.version);
  const own = parse(readFileSync(join(root, "Pulumi.yaml"), "utf8")) as object;
  expect(parse(projectFiles("1.0.0")["Pulumi.yaml"]!)).toEqual({
    ...own,
    plugins: { providers: [{ name: "croft", path: "node_modules/croft/provider/bin" }] },
    config: undefined,
  });
});

describe.runIf(has("sshd"))("asking a machine", () => {
  test("it reports its architecture, memory and empty disks", async () => {
    const sshd = await Sshd.start();
    const pool = new Pool(sshd.environment);
    const found = await gatherFacts(sshd.access(), pool);
    await pool.close();
    const architecture = execFileSync("dpkg", ["--print-architecture"], { encoding: "utf8" });
    expect(found.architecture).toBe(architecture.trim());
    expect(found.memory).toBe(Math.round(totalmem() / 2 ** 30));
    expect(found.emptyDisks.filter((disk) => !disk.startsWith("/dev/disk/by-id/"))).toEqual([]);
  });
});

test("what the owner has said counts, and a storage host gives all its empty disks", () => {
  const found = { architecture: "arm64", memory: 8, emptyDisks: [`${disk}-a`, `${disk}-b`] };
  const after = (text: string) => completed(parseMachine(text), found);
  expect(after("a=10.0.0.1,storage")).toMatchObject({
    architecture: "arm64",
    disks: found.emptyDisks,
    notes: ["8 GiB of memory"],
  });
  expect(after(`a=10.0.0.1,amd64,storage,${disk}-a`)).toMatchObject({
    architecture: "amd64",
    disks: [`${disk}-a`],
    notes: ["8 GiB of memory", `an empty disk: ${disk}-b`],
  });
});

test.each([
  ["a=", "a= is not a machine; write it as [HOST=][USER@]ADDRESS[,ATTRIBUTE...]"],
  ["a=1.2.3.4,wroker", "a: wroker is unknown; did you mean worker?"],
])("%s is refused", (text, reason) => expect(() => parseMachine(text)).toThrow(reason));

describe("in a folder of one's own", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-init-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const croft = join(folder, "node_modules/croft");
  const at = (path: string) => readFileSync(join(folder, path), "utf8");
  const write = (...args: string[]) => writeSite(parseInit(args) as InitArgs, folder, croft);

  test("nothing is written for machines that do not make a site", () => {
    mkdirSync(croft, { recursive: true });
    writeFileSync(join(folder, "package.json"), '{ "dependencies": { "croft": "1.2.3" } }');
    writeFileSync(join(folder, ".gitignore"), "mine\n");
    expect(() => write("home", "a=192.168.1.300")).toThrow("hosts.a.address: 192.168.1.300");
    expect(existsSync(join(folder, "stacks"))).toBe(false);
  });

  test("what is there stays as it is", () => {
    expect(write("home", "a=192.168.1.11")).toEqual([
      "Pulumi.yaml",
      "index.js",
      "Pulumi.home.yaml",
      "stacks/home.yaml",
    ]);
    expect(at(".gitignore")).toBe("mine\n");
    expect(() => write("home", "b=192.168.1.12")).toThrow("stacks/home.yaml exists already");
    expect(write("cabin", "a=192.168.2.11")).toEqual(["Pulumi.cabin.yaml", "stacks/cabin.yaml"]);
  });

  test("a folder that npx has not changed gets Croft from the same place", () => {
    const other = mkdtempSync(join(folder, "other-"));
    writeFileSync(join(folder, "package.json"), '{ "dependencies": { "croft": "file:../c.tgz" } }');
    expect(writeSite(parseInit(["home", "a=192.168.1.11"]) as InitArgs, other, croft)).toContain(
      "package.json",
    );
    const { dependencies } = JSON.parse(readFileSync(join(other, "package.json"), "utf8")) as {
      dependencies: object;
    };
    expect(dependencies).toEqual({ croft: `file:${join(folder, "../c.tgz")}` });
  });
});

test("a site with Ceph gets automatic failover if its pods have somewhere to go", () => {
  const first = `a=192.168.1.11,worker,control-plane,storage,${disk}`;
  expect(siteFrom(first).storage).not.toHaveProperty("failover");
  expect(siteFrom(first, "b=192.168.1.12,worker").storage?.failover).toEqual({ afterSeconds: 180 });
});
