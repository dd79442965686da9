import { stringify } from "yaml";
import { localPorts } from "../../common/metrics-ports";
import {
  heartbeatAlert,
  type Mail,
  receiverSettings,
  type Receivers,
  secretUrl,
} from "./alerts-schema";

export type ReceiverName = keyof Receivers;

/** The receivers that a site has. */
export function receiverNames(receivers: Receivers): ReceiverName[] {
  return (Object.keys(receiverSettings) as ReceiverName[]).filter((name) => receivers[name]);
}

const withSecretUrl = (receivers: Receivers): ReceiverName[] =>
  receiverNames(receivers).filter(
    (name) => name === "telegram" || name === "discord" || receivers[name] === secretUrl,
  );

/**
 * The webhook's URL, if the inventory has it and it is a topic of ntfy. alert-proxy.py recognises a
 * secret one in the same way.
 */
export const ntfyUrl = ({ webhook = "" }: Receivers): string | undefined =>
  /[?&](template|tpl)=alertmanager(&|$)/.test(webhook) ? webhook : undefined;

/** Those that Alertmanager reaches through the alert proxy. */
export function proxiedReceivers(receivers: Receivers): ReceiverName[] {
  return [...(ntfyUrl(receivers) ? (["webhook"] as const) : []), ...withSecretUrl(receivers)];
}

/** Those that need a secret of the stack. */
export function secretReceivers(receivers: Receivers): ReceiverName[] {
  const mail = receivers.mail?.username ? (["mail"] as const) : [];
  return [...mail, ...withSecretUrl(receivers)];
}

export const secretKindOf = (name: ReceiverName) =>
  name === "mail" ? "password" : name === "telegram" ? "bot token" : "URL";

/**
 * Where the monitoring host has a receiver's secret: the mail password, or the URL of any other.
 */
export const secretsFolder = "/etc/prometheus/croft/receivers";

/** The content of a receiver's file in that folder. @param secret the value of its setting */
export function renderSecret({ telegram }: Receivers, name: ReceiverName, secret: string): string {
  if (name === "mail") return secret;
  return name === "telegram" ? `${telegram!.api}/bot${secret.trim()}/sendMessage` : secret.trim();
}

/**
 * A receiver's name in Alertmanager. The webhook's JSON contains it, so that one must not change.
 */
export const alertmanagerName = (name: ReceiverName) => (name === "webhook" ? "home" : name);

const subject =
  '{{ if eq .Status "resolved" }}Resolved: {{ end }}{{ or .CommonAnnotations.summary .GroupLabels.alertname }}';
const body =
  "{{ range .Alerts.Firing }}{{ .Annotations.summary }}\n{{ .Annotations.description }}\n\n{{ end }}" +
  "{{ range .Alerts.Resolved }}Resolved: {{ .Annotations.summary }}\n{{ end }}";

/**
 * Discord refuses a title above 256 characters and a text above 4096, and Alertmanager 0.25 does
 * not shorten them. The text is cut by its length, since even one of the owner's rules may have a
 * longer description.
 */
const discordTexts = {
  title:
    '{{ if eq .Status "resolved" }}Resolved: {{ end }}{{ or .CommonAnnotations.summary .GroupLabels.alertname | printf "%.240s" }}',
  message:
    '{{ $all := "" }}' +
    '{{ range .Alerts.Firing }}{{ $all = printf "%s%s\\n%s\\n\\n" $all .Annotations.summary .Annotations.description }}{{ end }}' +
    '{{ range .Alerts.Resolved }}{{ $all = printf "%sResolved: %s\\n" $all .Annotations.summary }}{{ end }}' +
    '{{ $shown := printf "%.3800s" $all }}{{ $shown }}' +
    "{{ if ne $shown $all }}...\n\nIn all: {{ len .Alerts.Firing }} firing, {{ len .Alerts.Resolved }} resolved.{{ end }}",
};

/** Where the daemons are. Only tests have them elsewhere. */
export interface Places {
  readonly proxyPort: number;
  readonly secrets: string;
}

/** @see prometheus.io, "Alerting configuration" */
export function renderAlertmanager(
  receivers: Receivers,
  places: Places = { proxyPort: localPorts.alertProxy, secrets: secretsFolder },
): string {
  const names = receiverNames(receivers);
  const others = names.filter((name) => name !== "webhook");
  const heartbeat = {
    receiver: "heartbeat",
    matchers: [`alertname="${heartbeatAlert}"`],
    // Below the interval of the group, so that each of its ticks repeats the request.
    repeat_interval: "50s",
  };
  // A receiver for each, since Alertmanager reports a failure only when all parts of a receiver
  // have finished.
  const routes = [
    ...(names.includes("heartbeat") ? [heartbeat] : []),
    ...names
      .filter((name) => name !== "heartbeat")
      .map((name) => ({ receiver: alertmanagerName(name), continue: true })),
  ];
  const receiver = (name: ReceiverName) => ({
    name: alertmanagerName(name),
    ...(names.includes(name) && configOf(receivers, name, places)),
  });
  return stringify({
    route: {
      receiver: alertmanagerName("webhook"),
      group_by: ["alertname"],
      // Alerts that fire together are sent together, but a host that is down must be reported
      // within two minutes.
      group_wait: "10s",
      group_interval: "1m",
      repeat_interval: "3d",
      ...(others.length > 0 && { routes }),
    },
    receivers: [receiver("webhook"), ...others.map(receiver)],
  });
}

function configOf(receivers: Receivers, name: ReceiverName, places: Places): object {
  const url = proxiedReceivers(receivers).includes(name)
    ? `http://127.0.0.1:${places.proxyPort}/${name}`
    : receivers[name];
  switch (name) {
    case "webhook":
      return { webhook_configs: [{ url }] };
    case "heartbeat":
      return { webhook_configs: [{ url, send_resolved: false }] };
    case "mail":
      return { email_configs: [mailConfig(receivers.mail!, places)] };
    case "discord":
      return { discord_configs: [{ webhook_url: url, ...discordTexts }] };
    case "telegram":
      return {
        telegram_configs: [
          {
            api_url: url,
            bot_token: "added-by-the-proxy",
            chat_id: receivers.telegram!.chat,
            // Plain text: Telegram refuses a message in which "<" begins no tag.
            parse_mode: "",
            message: body,
          },
        ],
      };
  }
}

function mailConfig({ to, from, server, tls, username }: Mail, { secrets }: Places): object {
  return {
    to: to.join(", "),
    from,
    smarthost: server,
    // This requires STARTTLS, which a server does not offer on a connection that is encrypted
    // already.
    require_tls: tls && !server.endsWith(":465"),
    ...(username && { auth_username: username, auth_password_file: `${secrets}/mail` }),
    send_resolved: true,
    headers: { Subject: subject },
    text: body,
    html: "",
  };
}
