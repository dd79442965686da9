import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

export interface Delivery {
  readonly url: string;
  readonly authorization?: string;
  readonly body: Record<string, unknown>;
}

export const botToken = "123456:the-token-of-the-bot";
export const discordPath = "/api/webhooks/42/the-token-of-discord";

/**
 * One HTTP server that simulates Telegram, Discord, and webhooks at all paths below /hook.
 * @param wanted its port; by default any
 * @see core.telegram.org/bots/api, sendMessage; discord.com/developers/docs, "Execute Webhook"
 */
export async function alertServices(address: string, wanted = 0) {
  const deliveries: Delivery[] = [];
  const server = createServer((request, response) => {
    let text = "";
    request.on("data", (part) => (text += String(part)));
    request.on("end", () => {
      const { url = "", headers } = request;
      const body = JSON.parse(text) as Record<string, unknown>;
      const [status, answer] = answerTo(url, body);
      const { authorization } = headers;
      if (status < 300) deliveries.push({ url, body, ...(authorization && { authorization }) });
      response.writeHead(status).end(answer && JSON.stringify(answer));
    });
  });
  await new Promise<void>((done) => server.listen(wanted, address, done));
  const { port } = server.address() as AddressInfo;
  return { url: `http://${address}:${port}`, deliveries, close: () => void server.close() };
}

function answerTo(url: string, body: Record<string, unknown>): [number, object?] {
  if (url === `/bot${botToken}/sendMessage`) {
    const chat = { id: Number(body["chat_id"]), type: "private" };
    return [200, { ok: true, result: { message_id: 1, date: 1, chat, text: body["text"] } }];
  }
  if (url.startsWith("/bot"))
    return [401, { ok: false, error_code: 401, description: "Unauthorized" }];
  if (url === discordPath) return [204];
  if (url.startsWith("/api/webhooks/"))
    return [401, { message: "Invalid Webhook Token", code: 50027 }];
  return url.startsWith("/hook") ? [200] : [404, { error: `Cannot POST ${url}` }];
}
