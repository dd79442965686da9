/**
 * Scripts under the real engine, on three SSH servers in a chain. Each test goes on where the last
 * has ended. Of a host's own resources there are only its files, and without systemd no script runs
 * as a unit. CROFT_COMMAND_PLUGIN names the binary of the original plugin, to be used in place of
 * the lab's stand-in.
 */
import { execFileSync, spawn } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { stringify } from "yaml";
import { packageVersion } from "#lab/plugins/package-version";
import { projectRoot } from "#lab/paths";
import { Sshd } from "../../provider/support/sshd";
import { afterFile } from "../../support/cleanup";
import { standInProject, type EngineProject } from "../../support/engine-project";
import { has } from "../../support/prerequisites";

const PROGRAM = `
require("./dist/program/start");
const { Files } = require("./dist/provider/kinds/files/resource");
const { accessOf } = require("./dist/provider/access");
const { layers } = require("./dist/components/layers");
const { scriptsLayer } = require("./dist/components/scripts/layer");
const { Scripts } = require("./dist/components/scripts/scripts");
const site = require("./dist/inventory/load").loadSite(layers, { inventory: "stacks/t.yaml" });
const hosts = {};
for (const host of site.hosts) {
  const files = { "/var/lib/other": "", ...scriptsLayer.preparation(site, host).files };
  hosts[host.name] = { ready: [new Files(host.name, { access: accessOf(host), set: "host", files })] };
}
if (site.scripts) new Scripts("scripts", { site, hosts, prerequisites: [] });
`;

const note = (entry: string) => `echo '${entry}' >>/var/lib/ran`;
const script = (name: string, more: object = {}) => ({
  hosts: ["far"],
  create: note(`create ${name}`),
  delete: note(`delete ${name}`),
  ...more,
});

describe.runIf(has("sshd", "engine", "sudo"))("scripts", { timeout: 480_000 }, () => {
  let gate: Sshd, middle: Sshd, far: Sshd;
  let engine: EngineProject;

  /** @param changes of the host `far` */
  function declare(scripts: object, changes: object | "gone" = {}): void {
    const at = ({ port, hostKey }: Sshd, n: number, ssh: string) => ({
      ...{ class: "box", address: `192.168.1.${n}`, mesh: `10.66.0.${n}` },
      ...{ ssh, port, hostKey },
    });
    const hosts = {
      gate: at(gate, 1, "127.0.0.1"),
      middle: { ...at(middle, 2, "middle.test"), jump: "gate" },
      ...(changes !== "gone" && {
        far: { ...at(far, 3, "far.test"), jump: "middle", user: "croft", ...changes },
      }),
    };
    const classes = { box: { architecture: "amd64" } };
    const mesh = { kind: "wireguard", network: "10.66.0.0/24" };
    const text = stringify({ site: "t", defaults: 2027, classes, hosts, mesh, scripts });
    fs.writeFileSync(join(engine.folder, "stacks/t.yaml"), text);
  }

  /** What has run on a host since the last check. */
  function ran(on = far): string[] {
    const path = join(on.folder, "own/ran");
    const text = fs.readFileSync(path, { encoding: "utf8", flag: "a+" });
    fs.rmSync(path);
    return text.split("\n").slice(0, -1);
  }

  const rows = async (variables?: NodeJS.ProcessEnv) =>
    (await engine.preview(variables)).map(({ op, name }) => `${op} ${name}`).sort();

  const startFar = () =>
    Sshd.start({
      userOf: gate,
      owns: "/var/lib",
      sees: {
        "/etc/passwd": `${fs.readFileSync("/etc/passwd", "utf8")}croft:x:4242:4242::/:/bin/sh\n`,
        "/etc/shadow": "root:*:19000:0:99999:7:::\ncroft:*:19000:0:99999:7:::\n",
        "/etc/sudoers": "Defaults !fqdn\ncroft ALL=(ALL) NOPASSWD: ALL\n",
      },
    });

  beforeAll(async () => {
    // Only the jump host knows the name of the next.
    const knowing = (names: string) => ({
      owns: "/var/lib",
      sees: { "/etc/hosts": `127.0.0.1 localhost ${names}\n` },
    });
    gate = await Sshd.start(knowing("middle.test"));
    middle = await Sshd.start({ ...knowing("far.test moved.test"), userOf: gate });
    far = await startFar();
    engine = standInProject(PROGRAM, { ...gate.environment, CROFT_OVERLAY: "" });
    const original = process.env["CROFT_COMMAND_PLUGIN"];
    const plugin = `plugins/resource-command-v${packageVersion("@pulumi/command")}/pulumi-resource-command`;
    if (original) fs.copyFileSync(original, join(engine.home, plugin));
    fs.symlinkSync(join(projectRoot(), "dist"), join(engine.folder, "dist"));
    fs.mkdirSync(join(engine.folder, "stacks"));
    await engine.pulumi("stack", "init", "t");
  });

  const first = {
    b: script("b", { create: 'echo "$(id -un) by $SUDO_USER" >>/var/lib/ran' }),
    a: script("a"),
    c: script("c"),
  };

  test("run in their order as root, and leave no key or path in the state", async () => {
    declare(first);
    await engine.up();
    expect(ran()).toEqual(["root by croft", "create a", "create c"]);
    expect(ran(gate)).toEqual([]);
    const state = await engine.pulumi("stack", "export", "--show-secrets");
    expect(state).not.toContain("PRIVATE KEY");
    const { deployment } = JSON.parse(state) as { deployment: { resources: { inputs: object }[] } };
    const inputs = JSON.stringify(deployment.resources.map((resource) => resource.inputs));
    for (const path of [gate.folder, engine.folder, projectRoot()])
      expect(inputs).not.toContain(`"${path}`);
  });

  const second = {
    b: script("b", { update: note("update b") }),
    a: script("a", { create: note("again a") }),
    c: script("c", { delete: note("new delete c") }),
  };

  test("run again for a changed text, and not for another address or an agent", async () => {
    const agent = { CROFT_SSH_KEY: "", SSH_AUTH_SOCK: join(gate.folder, "agent") };
    const child = spawn("ssh-agent", ["-D", "-a", agent.SSH_AUTH_SOCK], { stdio: "ignore" });
    afterFile(() => void child.kill());
    await vi.waitUntil(() => fs.existsSync(agent.SSH_AUTH_SOCK), 20_000);
    const env = { ...process.env, ...agent };
    execFileSync("ssh-add", ["-q", join(gate.folder, "user")], { env });
    declare(first, { ssh: "moved.test" });
    expect(await rows(agent)).toEqual([]);
    declare(second, { ssh: "moved.test" });
    await engine.up(agent);
    expect(ran()).toEqual(["update b", "again a"]);
  });

  const d = script("d", { update: note("update d") });

  test("that are new, changed or removed wait for a host that is offline", async () => {
    const third = { b: second.b, a: script("a"), d };
    await far.stop();
    declare(third, { state: "offline" });
    await engine.up();
    expect(await rows()).toEqual([]);
    await far.start();
    declare(third);
    expect(await rows()).toEqual(["update a@far", "update d@far", "update far"]);
    await engine.up();
    expect(ran()).toEqual(["new delete c", "create a", "create d"]);
  });

  test("are undone when a stopped host is back, even the site's last", async () => {
    await far.stop();
    declare({}, { state: "stopped" });
    await engine.up();
    expect(await engine.state()).not.toContain("command:local");
    await far.start();
    declare({});
    await engine.up();
    expect(ran()).toEqual(["delete a", "delete b", "delete d"]);
    for (const folder of ["scripts", "on-removal"])
      expect(fs.readdirSync(join(far.folder, "own/croft", folder))).toEqual([]);
  });

  test("that fail say where and why, and are tried again", async () => {
    const needing = (step: string) => `echo looking\nls /var/lib/${step}\n${note(step)}`;
    const fails = async (step: string) => {
      const { code, output } = await engine.run(["up", "--yes", "--skip-preview"]);
      expect(code).not.toBe(0);
      expect(output).toContain(`far: exit code 2: scripts.e.${step} failed; its output is in`);
      expect(output).toMatch(/looking\n\s*ls: cannot access/);
      expect(ran()).toEqual([]);
      fs.writeFileSync(join(far.folder, "own", step), "");
      await engine.up();
    };
    declare({ e: script("e", { create: needing("create"), delete: needing("delete") }) });
    await fails("create");
    expect(ran()).toEqual(["create"]);
    declare({ d });
    await fails("delete");
    // In this order, or a renamed script would undo itself.
    expect(ran()).toEqual(["delete", "create d"]);
  });

  test("are undone and run again if they are replaced", async () => {
    await engine.pulumi("up", "--yes", "--skip-preview", "--replace", "**::d@far");
    expect(ran()).toEqual(["delete d", "create d"]);
  });

  test("run on a host that is reinstalled, and are undone when it leaves", async () => {
    await far.stop();
    far = await startFar();
    declare({ d });
    await engine.up();
    expect(ran()).toEqual(["create d"]);
    declare({}, "gone");
    await engine.up();
    expect(ran()).toEqual(["delete d"]);
  });

  test("are forgotten with a dead host, and adopted if it comes back after all", async () => {
    declare({ d });
    await engine.up();
    expect(ran()).toEqual(["create d"]);
    await far.stop();
    declare({ d }, { state: "offline" });
    await engine.up();
    declare({}, "gone");
    expect(await engine.up()).toContain("far: removed from the inventory while offline");
    await far.start();
    declare({ d });
    await engine.up();
    expect(ran()).toEqual([]);
  });

  test("are undone once by a destroy", async () => {
    await engine.pulumi("destroy", "--yes", "--skip-preview");
    expect(ran()).toEqual(["delete d"]);
  });

  test("do not run on a machine with another key than the pinned one", () => {
    declare({ d }, { hostKey: far.otherKey });
    const env = {
      ...gate.environment,
      ...{ CROFT_STACK: "t", CROFT_HOST: "far", CROFT_HOST_KEY: far.otherKey },
      ...{ CROFT_SCRIPT: "d", CROFT_CREATE: d.create, CROFT_UPDATE: "" },
    };
    const args = ["dist/components/scripts/main.js", "apply"];
    const options = { cwd: engine.folder, env, stdio: "pipe" } as const;
    expect(() => execFileSync(process.execPath, args, options)).toThrow("checking its host key");
    expect(ran()).toEqual([]);
  });
});
