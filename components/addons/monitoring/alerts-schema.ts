import { z } from "zod";
import { shown } from "#inventory/one-line";
import { addressOrName, httpUrl, text } from "#inventory/schema/texts";
import { sortedMapping } from "#inventory/sorted-entries";

export type Receivers = z.output<typeof alertsSchema>;
export type Mail = z.output<typeof mail>;

/** An alerting rule of Prometheus. */
export type Alert = z.output<typeof rule>;

/** Stands for a URL that is a secret of the stack. */
export const secretUrl = "secret";

/**
 * The alert that always fires, and goes to the heartbeat alone. kube-prometheus has it under the
 * same name.
 */
export const heartbeatAlert = "Watchdog";

/** The stack's secrets, by receiver. */
export const receiverSettings = {
  webhook: "alertWebhookUrl",
  mail: "alertMailPassword",
  telegram: "alertTelegramToken",
  discord: "alertDiscordUrl",
  heartbeat: "alertHeartbeatUrl",
} as const;

/** The example in messages and in the reference. */
export const exampleWebhook = "https://ntfy.example.org/home?template=alertmanager";
const exampleHeartbeat = "https://healthchecks.example.org/ping/home";
const telegramApi = "https://api.telegram.org";

const url = (example: string) =>
  text((value) => {
    if (value === secretUrl) return undefined;
    // The value may contain a password, so the message does not repeat it.
    if (value.includes("@"))
      return `has a user or password, but an inventory holds no secrets; write ${secretUrl}`;
    return /^https?:\/\/[^\s/]/.test(value) && !/\s/.test(value) && URL.canParse(value)
      ? undefined
      : `${shown(value)} is not an HTTP or HTTPS URL; write one like ${example}`;
  });

/** Alertmanager treats addresses as templates, so they must have no braces. */
const mailAddress = text((value) =>
  /^[\w.+=-]+@[a-z\d.-]+$/i.test(value)
    ? undefined
    : `${shown(value)} is not a mail address; write one like me@example.org`,
);

const mailServer = text((value) => {
  const [, bracketed, plain, port] = /^(?:\[(.+)\]|([^:]+)):([1-9]\d{0,4})$/.exec(value) ?? [];
  return Number(port) <= 65535 && addressOrName.safeParse(bracketed ?? plain).success
    ? undefined
    : `${shown(value)} is not a host and a port; write one like smtp.example.org:587`;
});

const mail = z
  .strictObject({
    to: z
      .array(mailAddress)
      .min(1, { error: "is empty; write a line like `to: [me@example.org]`" })
      .describe("The recipients.")
      .meta({ examples: [["me@example.org"]] }),
    from: mailAddress
      .describe("The sender. Most servers accept only the address of the account.")
      .meta({ examples: ["home@example.org"] }),
    server: mailServer
      .describe(
        "Host and port of the SMTP server. Port 465 uses TLS from the start, and others use STARTTLS.",
      )
      .meta({ examples: ["smtp.example.org:587"] }),
    tls: z
      .boolean()
      .default(true)
      .describe(
        "Whether to require TLS. Turn it off only for a relay at home that needs no login.",
      ),
    username: z
      .string()
      .optional()
      .describe(
        `The login, if the server needs one. Its password, at most providers an app password, is the stack secret \`${receiverSettings.mail}\`.`,
      )
      .meta({ examples: ["home@example.org"] }),
  })
  .describe("Sends alerts by mail.");

const telegram = z
  .strictObject({
    chat: z
      .int()
      .describe("Numeric ID of the chat. That of a group is negative.")
      .meta({ examples: [123456789] }),
    api: httpUrl(telegramApi, { path: true })
      .overwrite((url) => url.replace(/\/+$/, ""))
      .default(telegramApi)
      .describe("URL of the Bot API, for a server of your own."),
  })
  .describe(
    `Sends alerts through a Telegram bot, whose token is the stack secret \`${receiverSettings.telegram}\`.`,
  );

export const alertsSchema = z
  .strictObject({
    webhook: url(exampleWebhook)
      .optional()
      .describe(
        "URL that accepts Alertmanager's JSON, or a topic of ntfy with `?template=alertmanager`. With `secret`, it is " +
          `the stack secret \`${receiverSettings.webhook}\`, which may have a login.`,
      )
      .meta({ examples: [exampleWebhook] }),
    mail: mail.optional(),
    telegram: telegram.optional(),
    discord: z
      .boolean()
      .optional()
      .describe(
        `Whether to send alerts to the Discord webhook whose URL is the stack secret \`${receiverSettings.discord}\`.`,
      )
      .meta({ default: false, examples: [true] }),
    heartbeat: url(exampleHeartbeat)
      .optional()
      .describe(
        "URL of an outside service that notices silence. It gets a POST request every minute while Prometheus and " +
          `Alertmanager work. With \`secret\`, the URL is the stack secret \`${receiverSettings.heartbeat}\`.`,
      )
      .meta({ examples: [exampleHeartbeat] }),
  })
  .describe(
    "Receivers of alerts; each gets all of them. Without this section, alerts are only visible in Prometheus and Alertmanager.",
  );

const rule = z
  .strictObject({
    expr: z
      .string()
      .describe("PromQL query. The alert fires for each series that it returns.")
      .meta({ examples: ["queue_length > 100"] }),
    for: text((value) =>
      /^\d{1,4}[smhd]$/.test(value)
        ? undefined
        : `${shown(value)} is not a duration; write one like 30s, 10m, 2h or 1d`,
    )
      .default("5m")
      .describe("How long the query has to return a series before the alert fires."),
    summary: z
      .string()
      .describe(
        "What is wrong. It is a template of Prometheus, so it may contain `{{ $labels.pod }}` and `{{ $value }}`.",
      )
      .meta({ examples: ["The queue is long"] }),
    description: z
      .string()
      .default("")
      .describe("What to do about it, also as a template.")
      .meta({ examples: ["Restart the worker."] }),
  })
  .describe("An alerting rule. `promtool` checks it before it is installed.");

export const rulesSchema = z
  .record(z.string(), rule)
  .overwrite(sortedMapping)
  .describe("Your own alerting rules, by the name of the alert.")
  .meta({
    examples: [{ QueueLong: { expr: "queue_length > 100", summary: "The queue is long" } }],
  });
