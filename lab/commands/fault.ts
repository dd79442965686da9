import { UsageError } from "../../commands/command-line";
import { Faults } from "../twin/faults";
import type { TwinHost } from "../twin/plan";
import { Twin } from "../twin/twin";
import type { Command } from "./command";

const VERBS = {
  "crash HOST...": "simulate a power failure",
  "start HOST...": "start crashed or stopped hosts again",
  "block ssh|all HOST...": "drop SSH packets, or all packets",
  "partition HOST,HOST HOST,HOST": "cut two groups of hosts off from each other",
  "unblock HOST...": "remove a block or partition",
  "slow MILLISECONDS HOST...": "delay every packet by this much each way; 0 removes the delay",
  "fill HOST DIRECTORY": "fill up a directory, so that nothing more can be written to it",
  "empty HOST DIRECTORY": "make a filled directory writable again",
};

/** Injects faults into hosts, and ends them. */
export const fault: Command = {
  usage: "fault VERB ...",
  summary: "inject faults into hosts, and remove them:",
  verbs: VERBS,
  async run({ stack, positionals }) {
    const [verb, ...args] = positionals;
    const twin = await Twin.existing(stack);
    const faults = new Faults(twin);
    const hosts = (names: readonly string[]): TwinHost[] => {
      if (names.length === 0) {
        throw new UsageError(`fault ${verb} needs at least one host`);
      }
      return names.map((name) => twin.host(name));
    };
    switch (verb) {
      case "crash":
        await faults.crash(...hosts(args));
        return 0;
      case "start":
        await faults.start(...hosts(args));
        return 0;
      case "block": {
        const [what, ...names] = args;
        if (what !== "ssh" && what !== "all") {
          throw new UsageError('fault block needs "ssh" or "all", then the hosts');
        }
        await faults.block(what, ...hosts(names));
        return 0;
      }
      case "unblock":
        await faults.unblock(...hosts(args));
        return 0;
      case "partition": {
        const [left, right] = args.map((group) => hosts(group.split(",")));
        if (left === undefined || right === undefined || args.length > 2) {
          throw new UsageError("fault partition needs two groups of hosts, each joined by commas");
        }
        await faults.partition(left, right);
        return 0;
      }
      case "slow": {
        const [milliseconds = "", ...names] = args;
        if (!/^\d{1,4}$/.test(milliseconds)) {
          throw new UsageError(
            "fault slow needs a delay of 0 to 9999 milliseconds, then the hosts",
          );
        }
        await faults.slow(Number(milliseconds), ...hosts(names));
        return 0;
      }
      case "fill":
      case "empty": {
        const [name, directory] = args;
        if (name === undefined || directory === undefined || !directory.startsWith("/")) {
          throw new UsageError(`fault ${verb} needs a host and the full path of a directory`);
        }
        await faults[verb](twin.host(name), directory);
        return 0;
      }
      default:
        throw new UsageError(`fault needs one of these: ${Object.keys(VERBS).join(", ")}`);
    }
  },
};
