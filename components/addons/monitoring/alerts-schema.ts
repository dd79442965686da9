import { z } from "zod";
import { shown } from "#inventory/one-line";
import { addressOrName, httpUrl, text } from "#inventory/schema/texts";

/** Where alerts are sent. Without any receiver, they only show in Prometheus and Alertmanager. */
export interface Receivers {
  /** A URL, or "secret" if a secret of the stack has it. */
  readonly webhook?: string;
  readonly mail?: Mail;
  readonly telegram?: { readonly chat: number; readonly api: string };
  /** Its URL is always a secret. */
  readonly discord?: true;
  /** Gets a request every minute. A URL, or "secret" if a secret of the stack has it. */
  readonly heartbeat?: string;
}

export interface Mail {
  readonly to: readonly string[];
  readonly from: string;
  /** "smtp.example.org:587" */
  readonly server: string;
  readonly tls: boolean;
  /** @default absent: the server needs no login */
  readonly username?: string;
}

/** An alerting rule of Prometheus. */
export interface Alert {
  /** Query that returns something when all is not well. */
  readonly expr: string;
  /** How long it has to do so. */
  readonly for: string;
  /** What is wrong. */
  readonly summary: string;
  /** What to do. */
  readonly description: string;
}

/** Stands for a URL that is a secret of the stack. */
export const secretUrl = "secret";

/** The alert that always fires, and goes to the heartbeat alone. kube-prometheus has it under the same name. */
export const heartbeatAlert = "Watchdog";

/** The stack's secrets, by receiver. */
export const receiverSettings = {
  webhook: "alertWebhookUrl",
  mail: "alertMailPassword",
  telegram: "alertTelegramToken",
  discord: "alertDiscordUrl",
  heartbeat: "alertHeartbeatUrl",
} as const satisfies Record<keyof Receivers, string>;

/** The example in messages and in the reference. */
export const exampleWebhook = "https://ntfy.example.org/home?template=alertmanager";
const exampleHeartbeat = "https://healthchecks.example.org/ping/home";
const defaults = { telegramApi: "https://api.telegram.org", ruleFor: "5m" };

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
    username: z
      .string()
      .optional()
      .describe(
        `The login, if the server needs one. Its password is the stack secret \`${receiverSettings.mail}\`.`,
      )
      .meta({ examples: ["home@example.org"] }),
    tls: z
      .boolean()
      .optional()
      .describe("Whether to require TLS. Turn it off only for a relay at home that needs no login.")
      .meta({ default: true }),
  })
  .describe("Sends alerts by mail.");

const telegram = z
  .strictObject({
    chat: z
      .int()
      .describe("Numeric ID of the chat. That of a group is negative.")
      .meta({ examples: [123456789] }),
    api: httpUrl(defaults.telegramApi, { path: true })
      .optional()
      .describe("URL of the Bot API, for a server of your own.")
      .meta({ default: defaults.telegramApi }),
  })
  .describe(
    `Sends alerts through a Telegram bot, whose token is the stack secret \`${receiverSettings.telegram}\`.`,
  );

export const alertsSchema = z
  .strictObject({
    webhook: url(exampleWebhook)
      .optional()
      .describe(
        "Webhook URL to which Alertmanager posts each alert as JSON. A topic of ntfy gets a short text instead, if its URL has " +
          "`?template=alertmanager`. Discord, Pushover and Slack do not accept this format. With `secret`, the URL is " +
          `the stack secret \`${receiverSettings.webhook}\`.`,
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

export function receiversOf({
  webhook,
  mail,
  telegram,
  discord,
  heartbeat,
}: z.infer<typeof alertsSchema> = {}): Receivers {
  return {
    ...(webhook && { webhook }),
    ...(mail && {
      mail: {
        to: mail.to,
        from: mail.from,
        server: mail.server,
        tls: mail.tls ?? true,
        ...(mail.username && { username: mail.username }),
      },
    }),
    ...(telegram && {
      telegram: {
        chat: telegram.chat,
        api: (telegram.api ?? defaults.telegramApi).replace(/\/+$/, ""),
      },
    }),
    ...(discord && { discord }),
    ...(heartbeat && { heartbeat }),
  };
}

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
      .optional()
      .describe("How long the query has to return a series before the alert fires.")
      .meta({ default: defaults.ruleFor }),
    summary: z
      .string()
      .describe(
        "What is wrong. It is a template of Prometheus, so it may contain `{{ $labels.pod }}` and `{{ $value }}`.",
      )
      .meta({ examples: ["The queue is long"] }),
    description: z
      .string()
      .optional()
      .describe("What to do about it, also as a template.")
      .meta({ examples: ["Restart the worker."] }),
  })
  .describe("An alerting rule. `promtool` checks it before it is installed.");

export const rulesSchema = z
  .record(z.string(), rule)
  .describe("Your own alerting rules, by the name of the alert.")
  .meta({
    examples: [{ QueueLong: { expr: "queue_length > 100", summary: "The queue is long" } }],
  });

export function alertOf({ expr, summary, description = "", ...rest }: z.infer<typeof rule>): Alert {
  return { expr, for: rest.for ?? defaults.ruleFor, summary, description };
}
