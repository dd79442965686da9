import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { quote, shellFile } from "#provider/shell-file";

/** A process on a host that works with files, and can keep them open. */
export interface FileClient {
  /** Calls a function of client.py. */
  call(...call: readonly string[]): Promise<string>;
  end(): Promise<void>;
}

/** @param login the arguments of ssh */
export function startClient(login: readonly string[], folder: string): FileClient {
  const program = quote(shellFile(__dirname, "client.py"));
  const child = spawn("ssh", [
    ...login,
    `mkdir -p ${folder} && cd ${folder} && exec python3 -c ${program}`,
  ]);
  const closed = once(child, "close");
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  let errors = "";
  child.stderr.on("data", (data) => (errors += String(data)));
  return {
    async call(...call) {
      child.stdin.write(`${JSON.stringify(call)}\n`);
      const line = await lines.next();
      if (!line.done) return JSON.parse(line.value) as string;
      await closed;
      throw new Error(`${call.join(" ")}: ${errors}`);
    },
    async end() {
      child.stdin.end();
      await closed;
    },
  };
}
