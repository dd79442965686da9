/** What a run for some releases concerns, and when it is refused. */
import { releaseNamed } from "../../components/data/recovery/release-named";
import {
  type Fingerprints,
  planFingerprints,
} from "../../components/site/partial-runs/fingerprints";
import {
  ownTargets,
  releaseOfResource,
  sharedTargets,
} from "../../components/site/partial-runs/targets";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { UsageError } from "../command-line";
import { untargetedCreations, untargetedDeletions } from "../engine/selectors";
import { resourcesIn } from "../stack-state";
import { nameIn } from "../../provider/urn";

export interface Selection {
  readonly stack: string;
  readonly releases: readonly string[];
}

export interface PartialRun {
  readonly targets: readonly string[];
  /**
   * Whether nothing but the releases' own resources can differ. Those make all their checks before
   * the first of them changes, so a preview would prevent nothing.
   */
  readonly isSelfContained: boolean;
}

const up = (stack: string, releases: readonly string[] = []) =>
  `\`${command("up", [...releases, "--stack", stack].join(" "))}\``;

/** @param state as exported @throws UsageError that names the command which works */
export function planPartialRun(
  { stack, releases }: Selection,
  site: Site,
  state: string,
): PartialRun {
  const own = releases.flatMap((name) => ownTargets(releaseNamed(site, name)));
  const refusal = (reason: string, instead: readonly string[] = []) =>
    new UsageError(`Nothing was changed, since ${reason}. Run ${up(stack, instead)}.`);
  const applied = resourcesIn(state).find(({ type }) => type.endsWith(":AppliedSite"))?.inputs as
    Fingerprints | undefined;
  if (applied === undefined) throw refusal("the site has yet to be applied as a whole");

  const declared = planFingerprints(site);
  const removed = Object.keys(applied.releases).filter((name) => !(name in declared.releases));
  if (removed.length > 0) throw refusal(`${removed.join(" and ")} would have to be removed too`);
  const edited = Object.keys(declared.releases).filter(
    (name) => declared.releases[name] !== applied.releases[name],
  );
  const isSiteEdited = declared.site !== applied.site;
  if (edited.length > 0 && isSiteEdited)
    throw refusal(
      `the volumes, routes, ports or backups of ${edited.join(" and ")} have changed, and so has the rest of the site, or Croft's version`,
    );
  const others = edited.filter((name) => !releases.includes(name));
  if (others.length > 0)
    throw refusal(
      `the volumes, routes, ports or backups of ${others.join(" and ")} have changed too, and releases share the resources for those`,
      [...releases, ...others],
    );
  return {
    targets: [...new Set([...own, ...(edited.length > 0 ? sharedTargets : [])])],
    isSelfContained: edited.length === 0 && !isSiteEdited,
  };
}

/**
 * @param output of a preview or run that has failed
 * @returns undefined unless it lacked a resource that was left out
 */
export function prerequisiteAdvice({ stack, releases }: Selection, site: Site, output: string) {
  const names = [...untargetedCreations(output), ...untargetedDeletions(output)].map(nameIn);
  if (names.length === 0) return undefined;
  const owners = [...new Set(names.map((name) => releaseOfResource(name, site.releases)))];
  const others = owners.flatMap((owner) =>
    owner === undefined || releases.includes(owner) ? [] : owner,
  );
  return others.length === owners.length
    ? `${others.join(" and ")} must be installed first. Run ${up(stack, [...releases, ...others])}.`
    : `This needs changes in the rest of the site. Run ${up(stack)}.`;
}

export const uncheckedNote = ({ stack, releases }: Selection) =>
  `The rest of the site was not checked, only ${releases.join(" and ")}. \`${command("preview", `--stack ${stack}`)}\` checks all of it.`;
