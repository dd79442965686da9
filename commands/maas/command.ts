import { spawn } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { MaasClient } from "../../devices/maas/client";
import { passwordsOf } from "../../devices/passwords";
import { rewrite, withHostField } from "../../inventory/edit";
import { textsOf } from "../../inventory/load";
import { command, didYouMean } from "../../inventory/suggest";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import type { Command } from "../run";
import { filesOf } from "../site";
import { makeHostKey } from "./host-key";
import { acts, maas, type MaasArgs } from "./maas";
import { maasSiteOf } from "./site";

const usage = `${command("maas", "[deploy|reset [HOST...]] --stack STACK [--yes]")}

Writes the roles that the tags of MaaS give to machines into the stack's inventory.

  deploy   installs Ubuntu on the machines that have none, with SSH host keys that it writes into the inventory
  reset    releases machines, which erases them, installs them anew, and runs \`pulumi up\`

  --yes    do not ask; for scripts`;

/** @throws UsageError */
export function parseMaas(line: readonly string[]): MaasArgs {
  const { stack, values, positionals } = parseStackLine(line, yesOption);
  const { yes = false } = values;
  const [word, ...hosts] = positionals;
  const act = word === undefined ? "roles" : acts.find((one) => one === word);
  if (act === undefined) throw new UsageError(`${word} is unknown; ${didYouMean(word!, acts)}`);
  return { act, stack, hosts, yes };
}

export const maasCommand: Command<MaasArgs> = {
  usage,
  parse: parseMaas,
  async work(args, context) {
    const { stack } = args;
    const { project } = context;
    const files = filesOf(stack, context);
    const site = maasSiteOf(textsOf(files));
    return maas(args, {
      ...context,
      site,
      client: new MaasClient(site.maas.url, await passwordsOf(stack)("maas")),
      makeHostKey,
      write: (host, field, written) =>
        rewrite(join(project, files.inventory), (text) =>
          withHostField(text, host, field, written),
        ),
      converge: () => converge(stack, project),
      pause: (seconds) => sleep(seconds * 1000),
    });
  },
};

function converge(stack: string, cwd: string): Promise<boolean> {
  const words = ["up", "--yes", "--skip-preview", "--stack", stack];
  const child = spawn("pulumi", words, { cwd, stdio: "inherit" });
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve(code === 0));
  });
}
