import type { Host, Site } from "#inventory/site";
import type { Answer, Script } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { brokenCommandLine, goneDisks, letteredDisks, mountsByHand, noInitrd } from "./boot";
import type { Hazard } from "./hazard";
import { alertmanagerOf, broadSilences } from "./silences";
import { endingLogin, jointRestarts, sharedMachineIds, twoLeases } from "./together";

export type { Hazard };

const READ = shellScripts(__dirname, "hazards.sh")("read_hazards");

/** The read-only script whose facts `findHazards` takes. */
export function hazardsProbe(_site: Site, host: Host): Script {
  const alertmanager = host.roles.includes("monitoring") ? alertmanagerOf(host) : "";
  return { text: READ, vars: { login: host.user, alertmanager } };
}

/**
 * What breaks at the next boot, or is wrong only together with something else.
 * @param factsByHostName of the hosts that have answered; nothing is said about the others
 */
export function findHazards(
  site: Site,
  factsByHostName: Readonly<Record<string, Answer["facts"] | undefined>>,
  now: Date,
): Hazard[] {
  const all = site.hosts.flatMap((host) => {
    const facts = factsByHostName[host.name];
    return facts === undefined ? [] : [{ host, facts }];
  });
  return [
    ...all.flatMap((seen) => [
      ...goneDisks(seen),
      ...letteredDisks(seen),
      ...mountsByHand(seen, site),
      ...noInitrd(seen),
      ...brokenCommandLine(seen),
      ...twoLeases(seen),
      ...endingLogin(seen, now),
      ...broadSilences(seen),
    ]),
    ...sharedMachineIds(all),
    ...jointRestarts(all),
  ];
}
