import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, describe, expect, test } from "vitest";
import { UnreachableError } from "../../provider/ssh/errors";
import { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import { has } from "../support/prerequisites";
import { openSession } from "./support/sessions";
import { Sshd } from "./support/sshd";

// Not proved here: hardware keys, certificates, and sudo that asks for a password through PAM.

function poolOf(environment: NodeJS.ProcessEnv): Pool {
  const pool = new Pool(environment);
  afterAll(() => pool.close());
  return pool;
}

/** The user that the host sees, logged in with this environment. */
async function whoami(sshd: Sshd, environment: NodeJS.ProcessEnv): Promise<string | undefined> {
  const probes = new Probes(poolOf(environment));
  return (await probes.ask(sshd.access(), { text: 'fact me "$(id -un)"' }, true)).facts["me"];
}

async function messageOf(request: Promise<unknown>): Promise<string> {
  return request.then(
    () => expect.fail("it did not fail"),
    (error: Error) => error.message,
  );
}

describe.runIf(has("sshd"))("ways to log in", () => {
  test("an agent, which is not used if a key file is named", async () => {
    const sshd = await Sshd.start();
    const agent = join(sshd.folder, "agent");
    const child: ChildProcess = spawn("ssh-agent", ["-D", "-a", agent], { stdio: "ignore" });
    afterAll(() => child.kill());
    for (let i = 0; i < 100 && !existsSync(agent); i++) await sleep(50);
    const add = (key: string) =>
      execFileSync("ssh-add", ["-q", join(sshd.folder, key)], {
        env: { ...process.env, SSH_AUTH_SOCK: agent },
        stdio: "ignore",
      });
    // The agent offers its keys in the order in which they were added: the rejected one comes
    // first.
    add("other");
    expect(await messageOf(whoami(sshd, { SSH_AUTH_SOCK: agent }))).toContain(
      "logging in as root: the host accepts none of our keys; most systems lock root, so write your own account as hosts.twin.user, and run `npx croft init STACK` to prepare it; add yours to the SSH agent with ssh-add, or set CROFT_SSH_KEY",
    );
    add("user");
    expect(await whoami(sshd, { SSH_AUTH_SOCK: agent })).toBe("root");
    const other = { CROFT_SSH_KEY: join(sshd.folder, "other"), SSH_AUTH_SOCK: agent };
    expect(await messageOf(whoami(sshd, other))).toContain("the host accepts none of our keys");
  });

  test("a key file with a passphrase", async () => {
    const sshd = await Sshd.start();
    const key = join(sshd.folder, "user");
    execFileSync("ssh-keygen", ["-q", "-p", "-P", "", "-N", "correct horse", "-f", key]);
    expect(readFileSync(key, "utf8")).toContain("OPENSSH PRIVATE KEY");
    const named = { CROFT_SSH_KEY: key };
    expect(await whoami(sshd, { ...named, CROFT_SSH_KEY_PASSPHRASE: "correct horse" })).toBe(
      "root",
    );
    expect(await messageOf(whoami(sshd, named))).toMatch(
      /^CROFT_SSH_KEY: .* is protected by a passphrase; set CROFT_SSH_KEY_PASSPHRASE to it/,
    );
    const wrong = await messageOf(
      whoami(sshd, { ...named, CROFT_SSH_KEY_PASSPHRASE: "battery staple" }),
    );
    expect(wrong).toMatch(/^CROFT_SSH_KEY: /);
    expect(wrong).not.toContain("battery");
  });

  // Broken by: ignoring its output. Ubuntu's images have this for root, who then fails with "exit
  // code 142" alone.
  test("a key whose forced command only names another user to log in as", async () => {
    const advice = 'Please login as the user "ubuntu" rather than the user "root".';
    const sshd = await Sshd.start({ config: [`ForceCommand echo '${advice}'; exit 142`] });
    const reading = openSession(sshd).session.probe(sshd.access(), { text: "true" });
    expect(await messageOf(reading)).toContain(`running commands as root: ${advice}`);
  });

  // Broken by: taking a refused channel for a lost host, or opening more sessions than the server
  // allows.
  test("a server that allows two sessions per connection", async () => {
    const sshd = await Sshd.start({ config: ["MaxSessions 2"] });
    const { session } = openSession(sshd);
    const before = sshd.connections();
    const began = Date.now();
    const answers = await Promise.all(
      Array.from({ length: 12 }, (_, n) =>
        session.run(sshd.access(), { text: `sleep 0.3; fact n ${n}` }),
      ),
    );
    expect(answers.map(({ facts }) => facts["n"])).toEqual(answers.map((_, n) => `${n}`));
    // Two at a time: six rounds of 0.3 s.
    expect(Date.now() - began).toBeGreaterThan(1700);
    expect(sshd.connections() - before).toBe(1);
  });

  test("a server that allows no session fails soon", async () => {
    const sshd = await Sshd.start({ config: ["MaxSessions 0"] });
    const { session } = openSession(sshd);
    expect(await messageOf(session.run(sshd.access(), { text: "true" }))).toMatch(
      /^twin \(.*\): opening a channel: \(SSH\) Channel open failure: open failed$/,
    );
  });
});

describe.runIf(has("sshd"))("login shells", () => {
  const home = mkdtempSync(join(tmpdir(), "croft-home-"));
  afterAll(() => rmSync(home, { recursive: true }));
  for (const name of [".bashrc", ".zshenv", ".cshrc", ".config/fish/config.fish"]) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), "printf 'no newline'\n");
  }

  // Broken by: a command line that shells read differently, or an answer that begins in the middle
  // of a line.
  test.each(["/bin/sh", "/bin/bash", "/bin/zsh", "/bin/tcsh", "/usr/bin/fish"].filter(existsSync))(
    "%s, with a start-up file that prints text without a newline",
    async (shell) => {
      const passwd = readFileSync("/etc/passwd", "utf8");
      const root = `root:x:0:0:root:${home}:${shell}`;
      const sshd = await Sshd.start({ sees: { "/etc/passwd": passwd.replace(/^root:.*/m, root) } });
      const { session, progress } = openSession(sshd);
      const said = await session.probe(sshd.access(), { text: 'fact shell "$SHELL"' });
      expect(said.facts).toEqual({ shell });
      const script = { text: "progress begun; cat; exit 0" };
      const answer = await session.run(sshd.access(), script, { stdin: "it's $data\n" });
      expect(answer.stdout).toBe("it's $data\n");
      expect(progress).toEqual(["begun"]);
      const failing = messageOf(session.run(sshd.access(), { text: "echo no >&2; exit 3" }));
      expect(await failing).toBe("twin: exit code 3: no");
    },
  );
});

describe.runIf(has("sshd", "sudo"))("a user with sudo", () => {
  const passwd = () => `${readFileSync("/etc/passwd", "utf8")}croft:x:4242:4242::/:/bin/sh\n`;
  const shadow = () => `${readFileSync("/etc/shadow", "utf8")}croft:*:19000:0:99999:7:::\n`;
  const seen = (sudoers: string) => ({
    "/etc/passwd": passwd(),
    "/etc/shadow": shadow(),
    "/etc/sudoers": sudoers,
  });

  test("works as root, even with data on stdin", async () => {
    const rule = "root ALL=(ALL) ALL\ncroft ALL=(ALL) NOPASSWD: ALL\n";
    const sshd = await Sshd.start({ sees: seen(rule) });
    const { session } = openSession(sshd);
    const access = { ...sshd.access(), user: "croft" };
    const path = join(sshd.folder, "written");
    afterAll(() => rmSync(path, { force: true }));
    const script = {
      text: 'cat >"$path"; fact me "$(id -un)"; fact by "$SUDO_USER"',
      vars: { path },
    };
    const answer = await session.run(access, script, { stdin: "bytes\n" });
    expect(answer.facts).toEqual({ me: "root", by: "croft" });
    expect(readFileSync(path, "utf8")).toBe("bytes\n");
  });

  test("gets an error if sudo needs a password", async () => {
    const sshd = await Sshd.start({ sees: seen("croft ALL=(ALL) ALL\n") });
    const { session } = openSession(sshd);
    const access = { ...sshd.access(), user: "croft" };
    expect(await messageOf(session.run(access, { text: "true" }))).toContain(
      "sudo: a password is required",
    );
  });

  // Broken by: any other error. A preview ignores those, and would promise what the run cannot do.
  test("counts as unable to reach the host if sudo needs a password", async () => {
    const sshd = await Sshd.start({ sees: seen("croft ALL=(ALL) ALL\n") });
    const access = { ...sshd.access(), user: "croft" };
    const reading = openSession(sshd).session.probe(access, { text: "true" });
    await expect(reading).rejects.toThrow(UnreachableError);
    await expect(reading).rejects.toThrow(
      /running commands as croft: sudo: .* \(allow croft to use sudo without a password: .*do_sudo_pass 1.*croft ALL=.*\)$/,
    );
  });
});
