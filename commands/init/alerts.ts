import { alertsSchema, secretUrl } from "../../components/addons/monitoring/alerts-schema";
import { UsageError } from "../command-line";
import type { Dialogue } from "../run";
import type { InitArgs } from "./arguments";
import type { AlertChoice } from "./files";

export const receiverForms = `  https://ntfy.sh/TOPIC  a topic of any ntfy server. Its URL goes into the inventory, and whoever knows it can read it
  webhook                a webhook, or ntfy with a login and ?template=alertmanager. \`up\` asks for its URL, and stores it encrypted
  discord                likewise
  telegram:CHAT_ID       \`up\` asks for the bot's token
  none                   no monitoring. docs/guides/monitoring.md shows how to add it later, also with mail`;

/**
 * @returns undefined for "none"
 * @throws UsageError, which does not repeat the text, since that may be a secret
 */
export function parseReceiver(text: string): AlertChoice | undefined {
  if (text === "none") return undefined;
  if (text === "webhook") return { webhook: secretUrl };
  if (text === "discord") return { discord: true };
  const [, chat] = /^telegram:(-?\d{1,15})$/.exec(text) ?? [];
  if (chat !== undefined) return { telegram: { chat: Number(chat) } };
  // By this parameter, the alert proxy knows that ntfy needs a text in place of Alertmanager's
  // JSON.
  const [, topic] = /^(https?:\/\/[^/]+\/[\w-]{1,64})(\?template=alertmanager)?$/.exec(text) ?? [];
  const choice = { webhook: `${topic}?template=alertmanager` };
  if (topic !== undefined && alertsSchema.safeParse(choice).success) return choice;
  throw new UsageError(`that is not a receiver of alerts; write one of these:\n${receiverForms}`);
}

/** Asks where alerts go, until the answer is valid. @throws UsageError if nobody is asked */
export async function chooseAlerts(
  { alerts, yes }: InitArgs,
  { ask, say }: Dialogue,
): Promise<AlertChoice | undefined> {
  if (alerts !== undefined || yes || ask === undefined) return parseReceiver(alerts ?? "none");
  say(
    `\nWhere should alerts go, such as that of a failed backup? Monitoring needs 512 MiB of memory.\n${receiverForms}`,
  );
  for (;;) {
    const answer = (await ask("[none] ")).trim();
    try {
      return parseReceiver(answer || "none");
    } catch (error) {
      say((error as UsageError).message);
    }
  }
}
