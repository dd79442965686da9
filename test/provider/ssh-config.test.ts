/**
 * OpenSSH's own client, agent and server. Not proved here: a password manager's agent, and a real
 * FIDO device.
 */
import { execFileSync, spawn } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { Pool } from "../../provider/ssh/pool";
import { needs } from "../support/prerequisites";
import { Sshd } from "./support/sshd";

needs("sshd");

/** A server that accepts ~/user, and a home with this SSH configuration. */
async function setUp(config: (home: string) => string = () => "") {
  const sshd = await Sshd.start();
  const at = (name: string) => join(sshd.folder, name);
  const script = (name: string, text: string) =>
    writeFileSync(at(name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  for (const folder of ["bin", ".ssh"]) mkdirSync(at(folder));
  writeFileSync(at(".ssh/config"), config(sshd.folder));
  // ssh ignores HOME.
  script("bin/ssh", `exec /usr/bin/ssh -F ${at(".ssh/config")} "$@"`);
  const env = { HOME: sshd.folder, PATH: `${at("bin")}:/usr/bin` };
  const withAgent = { SSH_AUTH_SOCK: at("agent") };
  const logIn = (more: NodeJS.ProcessEnv = {}) => {
    const pool = new Pool({ ...env, ...more });
    onTestFinished(() => pool.close());
    return pool.connect(sshd.access("nas"), false).then(
      () => "logged in",
      ({ message }: Error) => message,
    );
  };
  /** @param approval a command that decides on each signature */
  const startAgent = async (wrongKeys: number, approval?: string) => {
    script("approve", approval ?? "");
    const asking = {
      ...env,
      SSH_ASKPASS: at("approve"),
      SSH_ASKPASS_REQUIRE: "force",
      DISPLAY: ":0",
    };
    const agent = spawn("ssh-agent", ["-D", "-a", at("agent")], { env: asking, stdio: "ignore" });
    onTestFinished(() => void agent.kill());
    await vi.waitUntil(() => existsSync(at("agent")), 20_000);
    const wrong = Array.from({ length: wrongKeys }, (_, n) => at(`wrong${n}`));
    for (const file of wrong)
      execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", file]);
    execFileSync("ssh-add", ["-q", ...(approval ? ["-c"] : []), ...wrong, at("user")], {
      env: withAgent,
    });
  };
  return { at, logIn, startAgent, withAgent };
}

test.each([".ssh/id_ed25519", ".ssh/croft_ed25519"])(
  "~/%s needs no configuration",
  async (name) => {
    const { at, logIn } = await setUp();
    expect(await logIn()).toMatch(/^no SSH key: /);
    copyFileSync(at("user"), at(name));
    expect(await logIn({ SSH_AUTH_SOCK: at("gone") })).toBe("logged in");
  },
);

test.each(["nas", "127.0.0.*"])(
  "of `Host %s`, only the identities count, and CROFT_SSH_KEY comes first",
  async (pattern) => {
    const { at, logIn } = await setUp(
      () => `Host ${pattern}\nIdentityFile ~/user\nUser nobody\nPort 1\nHostName elsewhere.invalid`,
    );
    expect(await logIn()).toBe("logged in");
    expect(await logIn({ CROFT_SSH_KEY: at("other") })).toMatch(
      /accepts none of our keys; (?!.*ssh-add)/,
    );
  },
);

test.each([
  ["user.pub", /^logged in$/],
  ["wrong0.pub", /accepts none of our keys/],
])("IdentityAgent with IdentitiesOnly offers only %s", async (name, result) => {
  const { logIn, startAgent } = await setUp(
    (home) => `IdentityAgent ${home}/agent\nIdentityFile %d/${name}\nIdentitiesOnly yes`,
  );
  await startAgent(1);
  expect(await logIn()).toMatch(result);
});

// Broken by: giving up when sshd disconnects after six keys, or skipping a key at that boundary.
test.each([5, 6, 14])("the right key follows %i others in the agent", async (count) => {
  const { at, logIn, startAgent, withAgent } = await setUp();
  await startAgent(count);
  expect(await logIn(withAgent)).toBe("logged in");
  expect(await logIn({ ...withAgent, CROFT_SSH_KEY: at("user.pub") })).toBe("logged in");
});

test.each([
  ["sleep 31", /^logged in$/],
  ["exit 1", /the SSH agent has not signed; try again, and approve/],
])("an agent whose approval is `%s`", async (approval, result) => {
  const { logIn, startAgent, withAgent } = await setUp();
  await startAgent(0, approval);
  expect(await logIn(withAgent)).toMatch(result);
});

test("a key with a passphrase and a FIDO key are named in the error", async () => {
  const { at, logIn } = await setUp();
  execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "sesame", "-f", at(".ssh/id_ed25519")]);
  // PROTOCOL.u2f of OpenSSH: the type, the public key and the application.
  const type = "sk-ssh-ed25519@openssh.com";
  const blob = [type, "k".repeat(32), "ssh:"]
    .map((part) => `\0\0\0${String.fromCharCode(part.length)}${part}`)
    .join("");
  writeFileSync(at(".ssh/id_ed25519_sk.pub"), `${type} ${btoa(blob)}\n`);
  writeFileSync(at(".ssh/id_ed25519_sk"), "a key handle");
  expect(await logIn()).toMatch(
    /id_ed25519 is not in the SSH agent; Croft cannot use \S+_sk \(for a FIDO key/,
  );
});
