/** The real scripts through a real sshd on the loopback interface. Not proved here: a cluster, Ceph, and a real disk's SMART. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer as createHttps } from "node:https";
import { type AddressInfo, createServer, type Server } from "node:net";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { hostQuestions, hostStatus } from "../../../commands/status/hosts";
import { askHosts } from "../../../components/health/survey";
import { healthScript, type Questions } from "../../../components/health/topic";
import { statusScript } from "../../../commands/status/script";
import type { Host } from "../../../inventory/site";
import { Sshd } from "../../provider/support/sshd";
import { certifiedFor } from "../../support/certificate";
import { host, smallSite } from "../../support/site";
import { has } from "../../support/prerequisites";

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

describe.runIf(has("sshd"))("a survey", { timeout: 60_000 }, () => {
  let sshd: Sshd;
  let here: Host;
  beforeAll(async () => {
    sshd = await Sshd.start();
    const { address, port, user, hostKey } = sshd.access();
    here = { ...host("here", 1, []), address, port, user, hostKey };
  });
  const ask = (questions: Questions, ...others: Host[]) =>
    askHosts([here, ...others], () => questions, sshd.environment);
  const factsOf = async (text: string, vars = {}) =>
    (await ask({ it: { text, vars } })).answered[0]!.answers["it"]!.facts;
  /** A function's script, with a stand-in for one binary. */
  function standingIn(binary: string, body: string, script: string): string {
    writeFileSync(join(sshd.folder, binary), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    return `PATH=${sshd.folder}:$PATH\n${script}`;
  }

  test("reads a machine", async () => {
    const answers = await ask({
      machine: hostQuestions["machine"]!,
      disks: hostQuestions["disks"]!,
    });
    const status = hostStatus(here, { stack: "", site: smallSite(), now: new Date(), ...answers });
    expect(status.memory?.usedPercent).toBeGreaterThan(0);
    expect(status.disks?.[0]?.mountPoint).toBe("/");
    expect(status.clock?.aheadSeconds).toBe(0);
  });

  test("loses only what is silent or hangs, and contacts no host that is offline", async () => {
    let calls = 0;
    const port = await portOf(
      createServer((socket) => {
        calls += 1;
        socket.on("error", () => undefined).resume();
      }),
    );
    const away: Host = { ...here, name: "away", user: "away", port, state: "offline" };
    const mount = {
      text: standingIn("df", "exec sleep 100", healthScript("report_mount")),
      vars: { folder: "/" },
    };
    const { answered, unreachable } = await ask(
      { mount, hung: { text: "sleep 100" }, quick: { text: "fact a b" } },
      { ...here, name: "mute", port },
      away,
      { ...here, name: "behind", jump: away },
    );
    const answers = Object.values(answered[0]!.answers);
    expect(answers.map((answer) => answer?.facts)).toEqual([{}, undefined, { a: "b" }]);
    expect(unreachable.map(({ host, reason }) => `${host.name}: ${reason}`)).toEqual([
      "mute: connecting: no answer within 10 s",
      "behind: its jump host away is offline",
    ]);
    expect(calls).toBe(1);
  });

  test("reads a web app's status and certificate, and none of its headers", async () => {
    const { certificate: cert, key } = certifiedFor("wiki.home.internal", -1, 10);
    const port = await portOf(
      createHttps({ cert, key }, (_, answer) => answer.writeHead(503, { "set-cookie": "a" }).end()),
    );
    const facts = await factsOf(healthScript("report_web_app"), {
      url: "https://wiki.home.internal/",
      route: `::127.0.0.1:${port}`,
    });
    expect(Object.keys(facts).sort()).toEqual(["code", "expire date", "start date", "subject"]);
    expect(facts["code"]).toBe("503");
    expect((Date.parse(facts["expire date"]!) - Date.now()) / 86_400_000).toBeCloseTo(10);
  });

  test("tells a failing disk from one that sleeps", async () => {
    const smartctl = `case $* in --scan) printf '/dev/sd%s -d scsi\\n' a b c ;; *sda) exit 2 ;; *sdb) exit 24 ;; esac`;
    expect(await factsOf(standingIn("smartctl", smartctl, statusScript("report_smart")))).toEqual({
      failing: "/dev/sdb\n",
    });
  });
});
