import { lookup } from "node:dns/promises";
import { isIPv4 } from "node:net";
import { isInstalled } from "../toolchain/workstation";
import { debianSources } from "./debian-sources";
import { planFirewall, renderFirewall, renderNoFirewall } from "./firewall-plan";
import type { TwinNetwork } from "./plan";
import { hostRelease } from "./recipe";
import { hostResolver } from "./resolver";
import { run } from "./run";

/**
 * Keeps a twin's hosts away from the real site, until the workstation reboots.
 * @param inventory as data
 */
export async function ensureFirewall(network: TwinNetwork, inventory: unknown): Promise<void> {
  const resolvers = hostResolver();
  const plan = planFirewall(
    inventory,
    network,
    resolvers,
    debianSources(hostRelease(process.env)),
    process.env,
  );
  const blocked = await Promise.all(plan.blocked.map(addressesOf));
  const allowed = await Promise.all(
    plan.allowed.map(async ({ host, port }) =>
      (await addressesOf(host)).map((host) => ({ host, port })),
    ),
  );
  await load(
    renderFirewall(network, { ...plan, blocked: blocked.flat(), allowed: allowed.flat() }),
  );
}

export async function removeFirewall(network: TwinNetwork): Promise<void> {
  if (isInstalled("nft") && process.getuid?.() === 0) await load(renderNoFirewall(network));
}

/** nft applies them as one transaction. */
const load = (rules: string) => run("nft", [rules]);

/** None for a name that does not resolve: the hosts use the same resolvers. */
async function addressesOf(host: string): Promise<string[]> {
  const found = await lookup(host, { all: true, family: 4 }).catch(() => []);
  return found.map(({ address }) => address).filter(isIPv4);
}
