import { rows } from "../../provider/text";

export interface LogLine {
  /** Nanoseconds since 1970: a burst of lines shares one millisecond. */
  readonly time: bigint;
  /** "POD/CONTAINER", or the name of a daemon. */
  readonly source: string;
  readonly message: string;
}

function nanoseconds(rfc3339: string): bigint {
  const [, seconds, fraction = "", zone] = /^(.{19})(?:\.(\d+))?(.*)$/.exec(rfc3339)!;
  return BigInt(Date.parse(`${seconds}${zone}`)) * 1_000_000n + BigInt(fraction.padEnd(9, "0"));
}

/**
 * VictoriaLogs' JSON lines. vlagent has split a container's line in JSON or klog's format into
 * fields, which follow the message.
 */
export function parseCollected(text: string): LogLine[] {
  return rows(text).map((row) => {
    const fields = JSON.parse(row) as Record<string, string>;
    const { _time = "", _msg = "", "kubernetes.pod_name": pod } = fields;
    const time = nanoseconds(_time);
    if (pod === undefined)
      return { time, source: fields["SYSLOG_IDENTIFIER"] ?? "-", message: _msg };
    const own = Object.entries(fields)
      .filter(([name]) => !/^(_msg|_time|_stream|_stream_id|kubernetes\..+)$/.test(name))
      .map(([name, value]) => `${name}=${/[\s"]/.test(value) ? JSON.stringify(value) : value}`);
    const source = `${pod}/${fields["kubernetes.container_name"]}`;
    return { time, source, message: [_msg, ...own].join(" ") };
  });
}

/**
 * @see systemd.io, "Journal JSON Format": a message that is not printable UTF-8 is an array of
 * bytes
 */
export function parseJournal(text: string): LogLine[] {
  return rows(text)
    .reverse()
    .map((row) => {
      const entry = JSON.parse(row) as {
        __REALTIME_TIMESTAMP: string;
        SYSLOG_IDENTIFIER?: string;
        MESSAGE?: string | number[];
      };
      return {
        time: BigInt(entry.__REALTIME_TIMESTAMP) * 1000n,
        source: entry.SYSLOG_IDENTIFIER ?? "-",
        message: Buffer.from(entry.MESSAGE ?? "").toString(),
      };
    });
}

/**
 * "./NAMESPACE_POD_UID/CONTAINER/0.log TIME STREAM TAG TEXT". With the tag P, the line continues in
 * the stream's next row.
 */
export function parsePodFiles(text: string): LogLine[] {
  const begun = new Map<string, string>();
  return rows(text).flatMap((row) => {
    const match =
      /^\.\/[^_]+_([^_]+)_[^/]+\/([^/]+)\/\S+ (\d{4}-\S{15,}) (\w+) ([FP]) ?(.*)$/s.exec(row);
    if (match === null) return [];
    const [, pod, container, time, stream, tag, part] = match;
    const source = `${pod}/${container}`;
    const message = (begun.get(source + stream!) ?? "") + part!;
    begun.set(source + stream!, tag === "P" ? message : "");
    return tag === "P" ? [] : { time: nanoseconds(time!), source, message };
  });
}
