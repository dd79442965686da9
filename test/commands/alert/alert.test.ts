/**
 * The test message, from Debian's Alertmanager through the alert proxy to a real SMTP server and to
 * mocks of the other services. Not proved here: Telegram and Discord themselves, and mail on port
 * 465.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { alertCommand, resultsOf, testScript } from "#commands/alert/command";
import type { Receivers } from "#components/addons/monitoring/alerts-schema";
import {
  type ReceiverName,
  renderAlertmanager,
  renderSecret,
} from "#components/addons/monitoring/receivers";
import { openSession } from "../../provider/support/sessions";
import { Sshd } from "../../provider/support/sshd";
import { alertServices, botToken, discordPath } from "../../support/alert-services";
import { certifiedFor } from "../../support/certificate";
import { afterFile } from "../../support/cleanup";
import { freePorts } from "../../support/free-ports";
import { has } from "../../support/prerequisites";

test("the command sends nothing without --test", () => {
  expect(() => alertCommand.parse(["--stack", "home"])).toThrow("add --test");
  expect(alertCommand.parse(["--test", "--stack", "home"])).toEqual({ stack: "home" });
});

describe.runIf(has("sshd", "alertmanager"))("on a host", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-alert-"));
  const password = "the mail's password";
  const mails: object[] = [];
  let proxyLog = "";
  let services: Awaited<ReturnType<typeof alertServices>>;
  let receivers: Receivers;
  let send: (
    secrets: Partial<Record<ReceiverName, string>>,
    installed?: Receivers,
  ) => Promise<Record<string, string>>;
  let closedPort: number;

  function start(...args: string[]) {
    const child = spawn("/usr/bin/python3", ["-B", ...args]);
    afterFile(() => void child.kill());
    return child;
  }

  beforeAll(async () => {
    afterFile(() => rmSync(folder, { recursive: true }));
    chmodSync(folder, 0o755);
    const [smtpPort, proxyPort, port, closed] = (await freePorts(4)) as [
      number,
      number,
      number,
      number,
    ];
    closedPort = closed;
    const { certificate, key } = certifiedFor("127.0.0.1", -1, 1);
    const identity = join(folder, "smtp.pem");
    writeFileSync(identity, certificate + key);
    const smtp = createInterface(
      start("test/commands/alert/smtp-server.py", String(smtpPort), identity, password).stdout,
    );
    await once(smtp, "line");
    smtp.on("line", (line) => mails.push(JSON.parse(line) as object));
    const proxy = `http://127.0.0.1:${proxyPort}/`;
    start("components/addons/monitoring/alert-proxy.py", String(proxyPort), folder).stderr.on(
      "data",
      (text) => (proxyLog += String(text)),
    );
    await vi.waitFor(() => fetch(proxy), { timeout: 30_000 });
    services = await alertServices("127.0.0.1");
    afterFile(services.close);
    receivers = {
      webhook: "secret",
      mail: {
        to: ["me@example.org", "you@example.org"],
        from: "home@example.org",
        server: `127.0.0.1:${smtpPort}`,
        tls: true,
        username: "home",
      },
      telegram: { chat: -100123, api: services.url },
      discord: true,
      heartbeat: `${services.url}/hook/beat`,
    };
    const sshd = await Sshd.start();
    const { session } = openSession(sshd);
    send = async (secrets, installed = receivers) => {
      for (const [name, secret] of Object.entries(secrets))
        writeFileSync(join(folder, name), renderSecret(receivers, name as ReceiverName, secret));
      const render = (of: Receivers) => renderAlertmanager(of, { proxyPort, secrets: folder });
      const configuration = join(folder, "alertmanager.yml");
      writeFileSync(configuration, render(installed));
      const { text, vars } = testScript("a <b> & c", receivers, render(receivers));
      const places = {
        configuration,
        port: String(port),
        proxy,
        running: `http://127.0.0.1:${closedPort}`,
      };
      const trusting = `export SSL_CERT_FILE=${identity}\n${text}`;
      return (await session.run(sshd.access(), { text: trusting, vars: { ...vars, ...places } }))
        .facts;
    };
  });
  beforeEach(() => void (mails.length = services.deliveries.length = 0));

  test("each receiver gets one message, and the heartbeat none of the others", async () => {
    const facts = await send({
      webhook: `${services.url.replace("//", "//me:p%40ss@")}/hook/home?key=value\n`,
      mail: password,
      telegram: botToken,
      discord: `${services.url}${discordPath}`,
    });
    expect(resultsOf(receivers, facts), facts["log"]).toEqual([
      { receiver: "webhook", accepted: true, answer: "200" },
      { receiver: "mail", accepted: true, answer: "" },
      { receiver: "telegram", accepted: true, answer: "200" },
      { receiver: "discord", accepted: true, answer: "204" },
      { receiver: "heartbeat", accepted: true, answer: "" },
    ]);
    expect(facts["running"]).toBe(undefined);
    const subject = "This is a test of the alerts of a <b> & c";
    const text = `${subject}\nNothing needs to be done.`;
    expect(mails).toEqual([{ to: ["me@example.org", "you@example.org"], subject, text }]);
    const sorted = services.deliveries.sort((a, b) => a.url.localeCompare(b.url));
    expect(sorted).toMatchObject([
      { url: discordPath, body: { embeds: [{ title: subject, description: `${text}\n\n` }] } },
      { url: `/bot${botToken}/sendMessage`, body: { chat_id: "-100123", text: `${text}\n\n` } },
      { url: "/hook/beat", body: { commonLabels: { alertname: "Watchdog" } } },
      {
        url: "/hook/home?key=value",
        authorization: `Basic ${btoa("me:p@ss")}`,
        body: { receiver: "home", commonLabels: { alertname: "Test" } },
      },
    ]);
    expect(sorted[1]!.body).not.toHaveProperty("parse_mode");
  });

  // Broken by: a secret URL in Alertmanager's configuration. It would be in the error of each
  // failed request.
  test("each refusal is reported with the receiver's answer, and no log has a secret", async () => {
    const facts = await send({
      webhook: `${services.url}/elsewhere/wrong-secret`,
      mail: "wrong-secret",
      telegram: "1:wrong-secret",
      discord: `http://127.0.0.1:${closedPort}/api/webhooks/42/wrong-secret`,
    });
    expect(resultsOf(receivers, facts).slice(0, 4), facts["log"]).toEqual([
      { receiver: "webhook", accepted: false, answer: '404 {"error":"Cannot POST /***/***"}' },
      {
        receiver: "mail",
        accepted: false,
        answer: expect.stringContaining("535 5.7.8 Authentication credentials invalid"),
      },
      {
        receiver: "telegram",
        accepted: false,
        answer: '401 {"ok":false,"error_code":401,"description":"Unauthorized"}',
      },
      {
        receiver: "discord",
        accepted: false,
        answer: "502 no answer: [Errno 111] Connection refused",
      },
    ]);
    expect(proxyLog).toContain("telegram: 401");
    expect(JSON.stringify(facts) + proxyLog).not.toContain("wrong-secret");
  });

  test("nothing is sent while the host has other receivers than the inventory", async () => {
    expect(await send({}, { heartbeat: receivers.heartbeat! })).toEqual({ outdated: "yes" });
    expect(services.deliveries).toEqual([]);
  });
});
