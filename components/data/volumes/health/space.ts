/**
 * What takes more space than the inventory says: volumes above their size, and the leftovers of
 * restores and moves.
 */
import {
  askedFor,
  type Problem,
  type Questions,
  type Survey,
} from "#components/common/health-topic";
import { sharedFilesOf } from "../../shared-files";
import { size } from "#components/common/units";
import { chartClaims } from "../charts";
import type { Host, Site } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";
import { quote } from "#provider/shell-file";
import { rows, words } from "#provider/text";
import { planVolumes } from "../plan";
import { declaredSizes, pathsOn } from "../sizes/plan";
import { describeSize, parseSizes, type Volume, volumesScript } from "./volume-list";

const DECLARED = volumesScript("report_claim_sizes");
const LEFTOVERS = volumesScript("report_leftovers");

export function spaceQuestions(site: Site, host: Host): Questions {
  const paths = site.backups ? pathsOn(site, host).join("\n") : "";
  const hasOtherClaims = site.volumes !== undefined || site.releases.some(({ chart }) => chart);
  return {
    ...(paths !== "" && { leftovers: { text: LEFTOVERS, vars: { paths } } }),
    ...(hasOtherClaims &&
      (planVolumes(site) ?? chartClaims(site)[0]) &&
      host.roles.includes("control-plane") && { "claim sizes": { text: DECLARED } }),
  };
}

export function oversized(used: readonly Volume[], survey: Survey): Problem[] {
  const ofInventory = declaredSizes(survey.site);
  const ofCluster = new Map(
    askedFor(survey, "claim sizes")
      .flatMap(({ facts }) => rows(facts["declared"]).map(words))
      .map(([name, bytes]) => [name, Number(bytes)]),
  );
  return used.flatMap(({ name, bytes = 0 }) => {
    const declared = ofInventory.get(name) ?? ofCluster.get(name);
    if (declared === undefined || bytes <= declared) return [];
    const [namespace, claim] = name.split("/");
    const enough = `${Math.ceil((1.5 * bytes) / 2 ** 30)}Gi`;
    // The API refuses another request for a claim that exists.
    const raise = ofInventory.has(name)
      ? `raise its size in the inventory to ${enough} and run \`npx croft up --stack ${survey.stack}\``
      : `run \`npx croft kubectl -- -n ${namespace} annotate --overwrite pvc ${claim} croft.internal/size=${enough}\``;
    return {
      subject: `volume ${name}`,
      problem: `has ${size(bytes)}, more than its declared size of ${size(declared)}`,
      advice: `Nothing keeps it from filling its disk. Delete what it does not need, or ${raise}.`,
    };
  });
}

export function leftovers(survey: Survey): Problem[] {
  const isShared = (folder: string) =>
    sharedFilesOf(survey.site).some(({ mountPoint }) => isWithin(folder, mountPoint));
  return ["claims", "local", "leftovers"]
    .flatMap((question) => askedFor(survey, question))
    .flatMap(({ host, facts }) =>
      rows(facts["leftovers"]).map((folder) => ({ host, facts, folder })),
    )
    .filter(
      ({ folder }, at, all) =>
        !isShared(folder) || all.findIndex((other) => other.folder === folder) === at,
    )
    .map(({ host, facts, folder }) => {
      const [, operation] = /\/before-(restore|move)-[^/]*$/.exec(folder) ?? [];
      const what = operation
        ? `holds data from before a ${operation}`
        : "belongs to an unfinished restore";
      const when = operation
        ? "When you no longer need them"
        : "If the restore was interrupted, run it again. To give it up";
      return {
        subject: `leftover ${host.name}:${folder}`,
        problem: `${what} (${describeSize(parseSizes(facts["sizes"]).get(folder))})`,
        advice: `${when}, run \`rm -rf ${quote(folder)}\` there as root.`,
      };
    });
}
