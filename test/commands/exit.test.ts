/**
 * The built CLI, a real SSH server, and an SSH agent that accepts the connection and never answers.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { resolve } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { Sshd } from "../provider/support/sshd";
import { has } from "../support/prerequisites";

// Broken by: waiting for the event loop to run empty, which the agent's socket prevents.
test.runIf(has("sshd"))("a command that has failed exits", async () => {
  const server = await Sshd.start();
  const { folder, port, hostKey } = server;
  const agent = createServer().listen(`${folder}/agent`);
  const wiki = { image: "mariadb:11.8", volumes: { "/data": "1Gi" } };
  const inventory = {
    site: "home",
    defaults: 2027,
    classes: { box: { architecture: "amd64", roles: ["control-plane", "worker"] } },
    hosts: { solo: { class: "box", address: "127.0.0.1", port, hostKey, mesh: "10.66.0.11" } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2 },
    backups: { to: "solo:/srv/backups", releases: { wiki: {} } },
    releases: { wiki },
  };
  mkdirSync(`${folder}/stacks`);
  writeFileSync(`${folder}/Pulumi.yaml`, "name: croft\nruntime: nodejs\n");
  writeFileSync(`${folder}/stacks/home.yaml`, stringify(inventory));
  const line = [resolve("dist/program/croft.js"), "backup", "--release", "wiki", "--stack", "home"];
  const child = spawn(process.execPath, line, {
    cwd: folder,
    env: { SSH_AUTH_SOCK: `${folder}/agent` },
  });
  onTestFinished(() => void (child.kill(), agent.close()));
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, "exit")]);
  expect([stderr, code]).toEqual([expect.stringContaining("no answer within 45 s"), 1]);
});
