import type { Site } from "../../inventory/site";
import { MaasClient } from "./client";
import { knownHosts, remarks, statusRemarks } from "./remarks";

/**
 * How MaaS and the inventory differ, one message for each difference.
 * @param key the API key; a missing key is reported too, since differences would otherwise go
 * unnoticed
 */
export async function askMaas(site: Site, stack: string, key?: string): Promise<string[]> {
  const { maas } = site;
  if (maas === undefined) return [];
  try {
    if (!key) throw new Error("set CROFT_MAAS_KEY, or run `npx croft secret set maasKey`");
    const machines = await new MaasClient(maas.url, key).machines();
    return remarks({ ...site, maas }, machines, stack);
  } catch (error) {
    return [`MaaS was not queried: ${(error as Error).message}`];
  }
}

/** Why these hosts do not answer, as far as MaaS knows. */
export async function reasonsOfMaas(
  site: Site,
  stack: string,
  key: string,
  silent: readonly string[],
): Promise<string[]> {
  const { maas } = site;
  if (maas === undefined) return [];
  const machines = await new MaasClient(maas.url, key).machines();
  return knownHosts({ ...site, maas }, machines)
    .filter(({ host }) => silent.includes(host.name))
    .flatMap((known) => statusRemarks(known, stack));
}
