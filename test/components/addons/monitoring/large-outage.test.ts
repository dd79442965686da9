/**
 * Debian's Alertmanager and ntfy, and a simulated Discord, whose limits are from
 * discord.com/developers/docs, "Embed Limits".
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Receivers } from "#components/addons/monitoring/alerts-schema";
import { renderAlertmanager } from "#components/addons/monitoring/receivers";
import { folderWith } from "#test/support/contexts";
import { freePorts } from "#test/support/free-ports";
import { startNtfy } from "#test/support/ntfy";
import { needs } from "#test/support/prerequisites";
import { serve } from "#test/support/versions-project";

needs("alertmanager", "ntfy");

const patiently = { timeout: 30_000 };

async function startServer(url: string, command: string, ...args: string[]): Promise<void> {
  const child = spawn(command, args, { stdio: "ignore" });
  onTestFinished(async () => void (child.kill() && (await once(child, "exit"))));
  await vi.waitFor(() => fetch(url), patiently);
}

/** @returns what sends alerts to it */
async function startAlertmanager(receivers: Receivers, proxyPort: number) {
  const text = renderAlertmanager(receivers, { proxyPort, secrets: "" });
  const folder = folderWith({
    "config.yml": text.replace(/(group_(wait|interval)): \w+/g, "$1: 1s"),
  });
  const address = `127.0.0.1:${(await freePorts(1))[0]}`;
  await startServer(
    `http://${address}/-/ready`,
    "prometheus-alertmanager",
    `--config.file=${folder}/config.yml`,
    `--storage.path=${folder}`,
    `--web.listen-address=${address}`,
    "--cluster.listen-address=",
  );
  return (alerts: readonly object[]) =>
    fetch(`http://${address}/api/v2/alerts`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(alerts),
    });
}

test.each(["plain", "secret"])(
  "ntfy takes a large outage and its end at a %s URL",
  async (kind) => {
    const [port, proxyPort] = await freePorts(2);
    const ntfy = await startNtfy(`127.0.0.1:${port}`);
    onTestFinished(ntfy.stop);
    const url = `${ntfy.topic}?priority=4&template=alertmanager`;
    const folder = folderWith({ webhook: url });
    const places = kind === "secret" ? [folder] : [join(folder, "none"), join(folder, "webhook")];
    await startServer(
      `http://127.0.0.1:${proxyPort}`,
      "python3",
      "components/addons/monitoring/alert-proxy.py",
      String(proxyPort),
      ...places,
    );
    const send = await startAlertmanager({ webhook: kind === "secret" ? kind : url }, proxyPort!);
    const annotations = {
      summary: "100% überfüllt. ".repeat(40),
      description: "磁盘".repeat(2000),
    };
    const last = async () => (await ntfy.messages()).at(-1);
    for (const [endsAt, title, text] of [
      [
        undefined,
        "Full: 300 firing",
        /^(100% überfüllt.*\n){10}\.\.\. and 290 more.*\n\n[磁盘]+\.\.\.$/,
      ],
      [new Date(), "Full: 300 resolved", /^(Resolved: 100% .*\n){10}\.\.\. and 290 more.*$/],
    ] as const) {
      await send(
        Array.from({ length: 300 }, (_, disk) => ({
          labels: { alertname: "Full", disk: String(disk) },
          annotations,
          endsAt,
        })),
      );
      await expect
        .poll(last, patiently)
        .toMatchObject({ title, priority: 4, message: expect.stringMatching(text) });
    }
  },
);

test("a large outage and its end fit Discord's limits", async () => {
  const embeds: { title: string; description: string }[] = [];
  const discord = await serve((request, response) => {
    void json(request).then((body) => {
      embeds.push(...(body as { embeds: typeof embeds }).embeds);
      response.writeHead(204).end();
    });
  });
  const send = await startAlertmanager({ discord: true }, Number(discord.split(":")[1]));
  const annotations = { summary: "100% überfüllt. ".repeat(20), description: "Look at it." };
  for (const [endsAt, ending] of [
    [undefined, "In all: 40 firing, 0 resolved."],
    [new Date(), "In all: 0 firing, 40 resolved."],
  ] as const) {
    const alerts = Array.from({ length: 40 }, (_, index) => ({
      labels: { alertname: "Full", disk: String(index) },
      annotations,
      endsAt,
    }));
    await send(alerts);
    await expect.poll(() => embeds.at(-1)?.description.split("\n").at(-1), patiently).toBe(ending);
  }
  for (const { title, description } of embeds) {
    expect(title.length).toBeLessThanOrEqual(256);
    expect(description.length).toBeLessThanOrEqual(4096);
    expect(description).toContain(annotations.summary);
  }
});
