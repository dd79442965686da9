import {
  heartbeatAlert,
  type Receivers,
  receiverSettings,
} from "../../components/addons/monitoring/alerts-schema";
import { configuration } from "../../components/addons/monitoring/daemons";
import {
  alertmanagerName,
  proxiedReceivers,
  type ReceiverName,
  receiverNames,
  renderAlertmanager,
  secretReceivers,
} from "../../components/addons/monitoring/receivers";
import { inMesh, localPorts, ports } from "../../components/common/metrics-ports";
import { withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { rows, sha256 } from "../../provider/text";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { onSite, type SiteContext } from "../site";
import { printable, table } from "../table";

const usage = `${command("alert", "--test [--stack STACK]")}

Sends one test message from the monitoring host to each receiver of \`monitoring.alerts\`, and prints what it answered. The exit
status is 1 if any did not accept it.`;

const SEND = shellScripts(__dirname, "alert.sh")("send_test");

/** @throws UsageError */
function parseAlert(line: readonly string[]) {
  const { stack, values, positionals } = parseStackLine(line, { test: { type: "boolean" } });
  if (positionals.length > 0)
    throw new UsageError(`alert tests all receivers; leave out ${positionals.join(" ")}`);
  if (!values.test) throw new UsageError("add --test, to send a test message to each receiver");
  return { stack };
}

/** The script that sends the test on the monitoring host, except for where it finds the daemons. */
export function testScript(site: string, receivers: Receivers, config: string) {
  // An alert that has been firing for a while is sent without waiting for others of its group.
  const alert = (alertname: string) => ({
    labels: { alertname },
    annotations: {
      summary: `This is a test of the alerts of ${site}`,
      description: "Nothing needs to be done.",
    },
    startsAt: "2000-01-01T00:00:00Z",
  });
  const alerts = [alert("Test"), ...(receivers.heartbeat ? [alert(heartbeatAlert)] : [])];
  const vars = {
    want: sha256(config),
    alerts: JSON.stringify(alerts),
    receivers: receiverNames(receivers).map(alertmanagerName).join(" "),
  };
  return { text: SEND, vars };
}

function advice(receivers: Receivers, { receiver }: Result): string {
  const secret = secretReceivers(receivers).includes(receiver)
    ? ` and the secret ${receiverSettings[receiver]}`
    : "";
  return `Check monitoring.alerts.${receiver}${secret}, and run \`npx croft up\` after a change.`;
}

async function sendTest({ site, session, say }: SiteContext): Promise<boolean> {
  const receivers = site.monitoring ?? {};
  if (receiverNames(receivers).length === 0)
    throw new UsageError(
      "this site has no receiver; add one to `monitoring.alerts` in the inventory",
    );
  const host = withRole(site, "monitoring")[0]!;
  if (host.state !== "present")
    throw new UsageError(
      `the monitoring host ${host.name} is declared ${host.state}, so it sends no alerts`,
    );
  const { text, vars } = testScript(site.name, receivers, renderAlertmanager(receivers));
  say(`Sending a test message from ${host.name} to each receiver...`);
  const { facts } = await session.run(accessOf(host), {
    text,
    vars: {
      ...vars,
      configuration: configuration.alertmanager,
      port: String(localPorts.testAlertmanager),
      running: `http://${inMesh(host, ports.alertmanager)}`,
      proxy: `http://127.0.0.1:${localPorts.alertProxy}/`,
    },
  });
  if (facts["outdated"])
    throw new UsageError(
      `${host.name} does not have the inventory's receivers; run \`npx croft up\` first`,
    );
  const results = resultsOf(receivers, facts);
  const lines = results.map(({ receiver, accepted, answer }) => [
    receiver,
    accepted ? "accepted" : "FAILED",
    printable(answer),
  ]);
  const failed = results.filter(({ accepted }) => !accepted);
  for (const line of [...table(lines), ...failed.map((result) => advice(receivers, result))])
    say(line);
  if (!facts["running"])
    say(
      `Alertmanager does not run on ${host.name}, so real alerts are not sent; \`npx croft up\` starts it.`,
    );
  return failed.length === 0 && "running" in facts;
}

/** Has the hash of the last configuration whose receivers have all accepted the test of an `up`. */
const testedNote = "/var/lib/croft/alerts-tested";

/** Sends the test, unless these receivers have passed it before. */
export async function testNewReceivers(context: SiteContext): Promise<void> {
  const { site, session } = context;
  const [host] = withRole(site, "monitoring");
  if (host?.state !== "present" || receiverNames(site.monitoring ?? {}).length === 0) return;
  const vars = { note: testedNote, want: sha256(renderAlertmanager(site.monitoring!)) };
  const { code } = await session.probe(accessOf(host), { text: 'grep -qsx "$want" "$note"', vars });
  if (code !== 0 && (await sendTest(context)))
    await session.run(accessOf(host), { text: 'echo "$want" | put 0644 "$note"', vars });
}

export const alertCommand: Command<{ readonly stack: string }> = {
  usage,
  unattended: true,
  parse: parseAlert,
  work: onSite((_args, context) => sendTest(context)),
};

/** What became of the test message of one receiver. */
interface Result {
  readonly receiver: ReceiverName;
  readonly accepted: boolean;
  readonly answer: string;
}

interface LogLine {
  readonly msg?: string;
  readonly receiver?: string;
  readonly err?: string;
}

/** @param facts of alert.sh: Alertmanager's log in JSON, and the alert proxy's last answers */
export function resultsOf(receivers: Receivers, facts: Readonly<Record<string, string>>): Result[] {
  const log = rows(facts["log"])
    .filter((line) => line.startsWith("{") && line.endsWith("}"))
    .map((line) => JSON.parse(line) as LogLine);
  const ofProxy = JSON.parse(facts["answers"] || "{}") as Partial<Record<ReceiverName, string>>;
  return receiverNames(receivers).map((receiver) => {
    const name = alertmanagerName(receiver);
    const own = log.filter(
      (line) =>
        line.msg?.startsWith("Notify") &&
        (line.receiver === name || line.err?.startsWith(`${name}/`)),
    );
    const accepted = own.some(({ msg }) => msg === "Notify success");
    const error = own[0]?.err?.replace(/^.* after \d+ attempts: /, "");
    const proxied =
      own.length > 0 && proxiedReceivers(receivers).includes(receiver)
        ? ofProxy[receiver]
        : undefined;
    const answer = accepted ? (proxied ?? "") : (proxied ?? error ?? "no answer within 30 seconds");
    return { receiver, accepted, answer };
  });
}
