/**
 * Runs the built entry point as the command plugin does. The host has no systemd, so stopping a
 * unit is not proved here.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { stringify } from "yaml";
import { projectRoot } from "#lab/paths";
import { runLocally } from "#lab/plugins/command/local-run";
import { runOf } from "#lab/plugins/command/run";
import { Sshd } from "../../provider/support/sshd";
import { has } from "../../support/prerequisites";

describe.runIf(has("sshd"))("a script's command", () => {
  let sshd: Sshd;

  beforeAll(async () => {
    sshd = await Sshd.start({ owns: "/var/lib" });
    const { folder, port, hostKey } = sshd;
    const addresses = { address: "192.168.1.1", mesh: "10.66.0.1", ssh: "127.0.0.1" };
    const inventory = {
      site: "t",
      defaults: 2027,
      classes: { box: { architecture: "amd64" } },
      hosts: { one: { class: "box", ...addresses, port, hostKey } },
      mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    };
    fs.mkdirSync(join(folder, "stacks"));
    fs.writeFileSync(join(folder, "stacks/t.yaml"), stringify(inventory));
    fs.writeFileSync(join(folder, "Pulumi.yaml"), "name: croft\nruntime: nodejs\n");
  });

  function apply(create: string, signal = new AbortController().signal) {
    const environment = {
      ...{ CROFT_SSH_KEY: join(sshd.folder, "user"), CROFT_OVERLAY: "" },
      ...{ CROFT_STACK: "t", CROFT_HOST: "one", CROFT_HOST_KEY: sshd.hostKey },
      ...{ CROFT_SCRIPT: "a", CROFT_CREATE: create, CROFT_UPDATE: "" },
    };
    return runLocally(runOf({ signal, progress: () => undefined }, "apply", { environment }, {}), {
      interpreter: [process.execPath, join(projectRoot(), "dist/components/scripts/main.js")],
      dir: sshd.folder,
    });
  }

  test("succeeds and fails with the script", async () => {
    expect(await apply("true")).toEqual({ stdout: "", stderr: "" });
    await expect(apply("exit 7")).rejects.toThrow("one: exit code 7: scripts.a.create failed");
  });

  test("tells the host to stop when it is cancelled", async () => {
    const cancel = new AbortController();
    const running = apply("touch /var/lib/started; sleep 60", cancel.signal);
    await vi.waitUntil(() => fs.existsSync(join(sshd.folder, "own/started")), 60_000);
    cancel.abort();
    await expect(running).rejects.toThrow("one: cancelled, and stopped on the host");
  });
});
