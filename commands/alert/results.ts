import {
  alertmanagerName,
  proxiedReceivers,
  type ReceiverName,
  receiverNames,
  type Receivers,
} from "../../components/addons/monitoring";
import { rows } from "../../provider/text";

/** What became of the test message of one receiver. */
export interface Result {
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
