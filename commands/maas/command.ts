import { setTimeout as sleep } from "node:timers/promises";
import { maasSection } from "../../components/addons/maas/schema";
import { layers } from "../../components/layers";
import { MaasClient } from "../../devices/maas/client";
import type { MaasSite } from "../../devices/maas/remarks";
import { InventoryError } from "../../inventory/inventory-error";
import { textsOf } from "../../inventory/load";
import { examine, noIncludes, type Texts } from "../../inventory/read";
import { valueAt } from "../../inventory/source";
import { command, didYouMean } from "../../inventory/suggest";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import { passwordsOf } from "../device-passwords";
import { converge } from "../engine/converge";
import type { Command } from "../run";
import { requireOwnSite } from "../site";
import { filesOf } from "../stack-site";
import { editInventory } from "../edit-inventory";
import { makeHostKey } from "./host-key";
import { acts, maas, type MaasArgs } from "./maas";

const usage = `${command("maas", "[deploy|reset [HOST...]] [--stack STACK] [--yes]")}

Without a subcommand, derives each host's roles from its MaaS tags and writes them into the stack's inventory.
The subcommands apply to the named hosts, or else to all hosts that MaaS knows.

  deploy   installs Ubuntu on machines without an operating system, and writes their new SSH host keys to the inventory
  reset    releases the machines, which erases their disks, then reinstalls them and runs \`pulumi up\`

  --yes    do not ask for confirmation; for scripts`;

/** @throws UsageError */
export function parseMaas(line: readonly string[]): MaasArgs {
  const { stack, values, positionals } = parseStackLine(line, yesOption);
  const { yes = false } = values;
  const [subcommand, ...hosts] = positionals;
  const act = subcommand === undefined ? "roles" : acts.find((act) => act === subcommand);
  if (act === undefined)
    throw new UsageError(`${subcommand} is unknown; ${didYouMean(subcommand!, acts)}`);
  return { act, stack, hosts, yes };
}

export const maasCommand: Command<MaasArgs> = {
  usage,
  parse: parseMaas,
  async work(args, context) {
    const { stack } = args;
    const files = filesOf(stack, context);
    const site = maasSiteOf(textsOf(files));
    if (args.act === "reset") await requireOwnSite(stack, context);
    return maas(args, {
      ...context,
      site,
      client: new MaasClient(site.maas.url, await passwordsOf(stack, context)("maas")),
      makeHostKey,
      write: (host, field, value) =>
        void editInventory(stack, [[["hosts", host, field], value]], context),
      converge: async () => (await converge({ stack, scope: "site" }, context)).succeeded,
      pause: (seconds) => sleep(seconds * 1000),
    });
  },
};

/**
 * The site of an inventory that may still lack roles and host keys, since MaaS is about to give
 * them.
 * @throws InventoryError with what is wrong in its section `maas`; Error if it has none
 */
export function maasSiteOf(texts: Texts): MaasSite {
  const { source, draft, faults } = examine(layers, texts);
  const own = faults.filter(({ path }) => /^(site|maas)\b/.test(path));
  if (own.length > 0) throw new InventoryError(own);
  const facts = maasSection.schema.parse(valueAt(source.value, ["maas"]));
  if (facts === undefined) throw new Error(missingSectionReason(texts));
  return { name: draft.inventory.site ?? "", maas: facts, hosts: draft.hosts };
}

/**
 * An overlay that moves hosts removes `maas`, so that a twin cannot release the real machines that
 * it copies.
 */
function missingSectionReason({ inventory, readIncluded = noIncludes }: Texts): string {
  return valueAt(examine(layers, { inventory, readIncluded }).source.value, ["maas"]) === undefined
    ? `${inventory.file} has no section \`maas\`; add it with the \`url\` of MaaS`
    : "CROFT_OVERLAY names other hosts than those that MaaS installs; unset it, or use another shell than the lab's";
}
