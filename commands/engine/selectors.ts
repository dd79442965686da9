/** Pulumi's options that limit a run to some resources. */

/**
 * A targeted run keeps an undeclared resource by writing it to the state before the first resource
 * that depended on it. In parallel, a second dependent can overtake it, and the state then fails
 * Pulumi's integrity check.
 * @see getDependencySteps in pkg/resource/deploy/step_generator.go of Pulumi 3.259
 */
const serially = "--parallel=1";

/** The command that builds a release's images, and leaves the release alone. */
export const buildOnly = (release: string, stack: string) =>
  `npx croft up --stack ${stack} -- ${serially} --target '**:BuiltImages::releases-${release}'`;

/**
 * What a run concerns. `hosts` is all but the releases and the objects of Pulumi's kubernetes
 * plugin, so it needs no cluster.
 */
export type Scope = "site" | "hosts" | Targets;

export interface Targets {
  /** Patterns of URNs. */
  readonly targets: readonly string[];
  /** Safe only if the state has no undeclared resource. @default false */
  readonly isParallel?: boolean;
}

const needingCluster = [
  "**:Releases::releases",
  "**:AppliedSite::*",
  "**:LocalVolumes::volumes",
  "**$kubernetes:**",
  "**::kubernetes:**",
];

/** For `pulumi preview` and `pulumi up`. */
export function selectorsOf(scope: Scope): string[] {
  if (scope === "site") return [];
  if (scope === "hosts")
    return [...needingCluster.flatMap((urn) => ["--exclude", urn]), "--exclude-dependents"];
  const targets = scope.targets.flatMap((urn) => ["--target", urn]);
  return scope.isParallel ? targets : [serially, ...targets];
}

/**
 * The URNs of the undeclared resources that depend on a target. Pulumi refuses to run unless they
 * are targets too.
 */
export const untargetedDeletions = (output: string): string[] =>
  [...output.matchAll(/Resource '(.*?)' will be destroyed but was not specified/g)].map(
    ([, urn]) => urn!,
  );

/**
 * The URNs of the new resources that a target depends on. Pulumi refuses to run unless they are
 * targets too.
 */
export const untargetedCreations = (output: string): string[] =>
  [...output.matchAll(/depends on '(.*?)' which was (?:was )?not specified/g)].map(
    ([, urn]) => urn!,
  );
