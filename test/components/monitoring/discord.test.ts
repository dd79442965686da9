/** Debian's Alertmanager and a simulated Discord. The limits are from discord.com/developers/docs, "Embed Limits". */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { renderAlertmanager } from "../../../components/monitoring/receivers";
import { freePorts } from "../../support/free-ports";
import { needs } from "../../support/prerequisites";
import { serve } from "../../support/versions-project";

needs("alertmanager");

test("a large outage and its end fit Discord's limits", async () => {
  const embeds: { title: string; description: string }[] = [];
  const discord = await serve((request, response) => {
    void json(request).then((body) => {
      embeds.push(...(body as { embeds: typeof embeds }).embeds);
      response.writeHead(204).end();
    });
  });
  const folder = mkdtempSync(join(tmpdir(), "croft-discord-"));
  const file = join(folder, "alertmanager.yml");
  const places = { proxyPort: Number(discord.split(":")[1]), secrets: folder };
  writeFileSync(
    file,
    renderAlertmanager({ discord: true }, places).replace(
      /(group_(wait|interval)): \w+/g,
      "$1: 1s",
    ),
  );
  const address = `127.0.0.1:${(await freePorts(1))[0]}`;
  const child = spawn(
    "prometheus-alertmanager",
    [
      `--config.file=${file}`,
      `--storage.path=${folder}`,
      `--web.listen-address=${address}`,
      "--cluster.listen-address=",
    ],
    { stdio: "ignore" },
  );
  onTestFinished(async () => {
    if (child.kill()) await once(child, "exit");
    rmSync(folder, { recursive: true });
  });
  const patiently = { timeout: 30_000 };
  await vi.waitFor(() => fetch(`http://${address}/-/ready`), patiently);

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
    await fetch(`http://${address}/api/v2/alerts`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(alerts),
    });
    await expect.poll(() => embeds.at(-1)?.description.split("\n").at(-1), patiently).toBe(ending);
  }
  for (const { title, description } of embeds) {
    expect(title.length).toBeLessThanOrEqual(256);
    expect(description.length).toBeLessThanOrEqual(4096);
    expect(description).toContain(annotations.summary);
  }
});
