/**
 * The real scripts through a real sshd on the loopback interface. Not proved here: a cluster, Ceph,
 * and a real disk's SMART.
 */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createSecureServer, type Http2ServerResponse } from "node:http2";
import { type AddressInfo, createServer, type Server } from "node:net";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { hostQuestions, hostStatus } from "#commands/status/hosts";
import { askHosts } from "#components/site/health/survey";
import { hasTimedOut, type Questions } from "#components/common/health-topic";
import { responsesTo, webAppsTopic } from "#components/addons/web/health/web-apps";
import { storageScript } from "#components/storage/health";
import type { Host } from "#inventory/site";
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
      text: standingIn("df", "exec sleep 100", storageScript("report_mount")),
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
    expect(answers.map((answer) => hasTimedOut({ answer }))).toEqual([true, true, false]);
    expect(unreachable.map(({ host, reason }) => `${host.name}: ${reason}`)).toEqual([
      "mute: connecting: no answer within 10 s",
      "behind: its jump host away is offline",
    ]);
    expect(calls).toBe(1);
  });

  /** Requests these web apps from a server that speaks HTTP/2, as Traefik does. */
  async function requested(
    names: readonly string[],
    serve: (name: string, to: Http2ServerResponse) => void,
  ) {
    const { certificate: cert, key } = certifiedFor("wiki.home.internal", -1, 10);
    const port = await portOf(
      createSecureServer({ cert, key }, ({ authority }, to) => serve(authority.split(".")[0]!, to)),
    );
    const pages = names.map((name) => ({ name, service: name, port: 80 }));
    const gate: Host = { ...here, roles: ["load-balancer"] };
    const releases = [{ name: "all", namespace: "all", values: {}, pages }];
    const site = smallSite({ hosts: [gate], web: { domain: "home.internal" }, releases });
    const { text, vars } = webAppsTopic.questions(site, gate)["web apps"]!;
    const question = { text, vars: { ...vars, route: `:443:127.0.0.1:${port}` } };
    const answers = await askHosts([gate], () => ({ "web apps": question }), sshd.environment);
    return { stack: "home", site, now: new Date(), ...answers };
  }

  test("reads a web app's status and certificate, and none of its headers", async () => {
    const survey = await requested(["wiki"], (_, to) =>
      to.writeHead(503, { "set-cookie": "a" }).end(),
    );
    const [response = {}] = responsesTo(survey, { host: "wiki.home.internal", from: "home" });
    expect(Object.keys(response).sort()).toEqual([
      "bytes sent",
      "code",
      "ended at",
      "exit",
      "expire date",
      "sent at",
      "start date",
      "subject",
    ]);
    expect(response["code"]).toBe("503");
    expect((Date.parse(response["expire date"]!) - Date.now()) / 86_400_000).toBeCloseTo(10);
  });

  const apps = (count: number) => Array.from({ length: count }, (_, n) => `app${n}`);

  // Broken by: a batch that waits for a request that hangs, so that the apps after it never get
  // their turn.
  test("web apps that hang are down, and do not hide the others", async () => {
    const survey = await requested(apps(24), (name, to) => {
      if (Number(name.slice(3)) >= 8) to.end("hello");
    });
    const { summary, problems } = webAppsTopic.evaluate(survey);
    expect(summary).toBe("16 of 24 web apps answering");
    expect(problems.map(({ key }) => key)).toEqual(
      apps(8).map((name) => `https://${name}.home.internal/ does not answer`),
    );
  });

  test("at most eight requests a second are left open, and the web apps that come too late are unknown", async () => {
    let requests = 0;
    const survey = await requested(apps(100), () => (requests += 1));
    const { incomplete, problems } = webAppsTopic.evaluate(survey);
    expect(requests).toBeLessThanOrEqual(80);
    expect(incomplete).toBe(true);
    expect([problems[0]?.problem, problems.at(-1)?.problem]).toEqual([
      "no answer through here",
      "not checked in time",
    ]);
  });

  test("tells a failing disk from one that sleeps", async () => {
    const smartctl = `case $* in --scan) printf '/dev/sd%s -d scsi\\n' a b c ;; *sda) exit 2 ;; *sdb) exit 24 ;; esac`;
    expect(await factsOf(standingIn("smartctl", smartctl, hostQuestions["smart"]!.text))).toEqual({
      failing: "/dev/sdb\n",
    });
  });
});
