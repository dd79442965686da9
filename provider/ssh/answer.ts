import type { Answer } from "../kind";

/** The result of script number `index` of a batch; undefined if the script did not finish. */
export function answerOf(files: ReadonlyMap<string, Buffer>, index: number): Answer | undefined {
  const text = (name: string) => files.get(`${index}.${name}`)?.toString() ?? "";
  const code = text("code").trim();
  if (code === "") {
    return undefined;
  }
  return {
    code: Number(code),
    stdout: text("out"),
    stderr: text("err"),
    facts: parseFacts(files.get(`${index}.facts`) ?? Buffer.alloc(0)),
  };
}

/**
 * Parses facts as the shell functions write them: "NAME BYTES", the value, a newline. Each value is
 * decoded by itself, since a byte that is not valid UTF-8 takes more room once it is decoded.
 */
export function parseFacts(bytes: Buffer): Record<string, string> {
  const facts: Record<string, string> = {};
  let at = 0;
  while (at < bytes.length) {
    const end = bytes.indexOf(10, at);
    const head = /^(.+) (\d+)$/.exec(bytes.toString("utf8", at, end < 0 ? bytes.length : end));
    if (head === null || end < 0) {
      throw new Error(`facts are garbled at byte ${at}`);
    }
    const start = end + 1;
    const stop = start + Number(head[2]);
    facts[head[1] ?? ""] = bytes.toString("utf8", start, stop);
    at = stop + 1;
  }
  return facts;
}

/**
 * CPU seconds that a batch has cost its host: the sum of what the shell's `times` printed, as
 * "0m1.25s".
 */
export function cpuSecondsOf(files: ReadonlyMap<string, Buffer>): number {
  const times = [...String(files.get("times") ?? "").matchAll(/(\d+)m([\d.]+)s/g)];
  return times.reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
}
