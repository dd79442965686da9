import { words } from "../../provider/text";

/**
 * By this variable, `croft up RELEASE...` tells the provider which entries of shared resources it
 * may change.
 */
export const namedReleasesVariable = "CROFT_NAMED_RELEASES";

/** Empty in a run for the whole site. */
export const namedReleases = (): string[] => words(process.env[namedReleasesVariable] ?? "");

/** Whether this run has to leave a release alone. */
export function isLeftOut(release: string): boolean {
  const named = namedReleases();
  return named.length > 0 && !named.includes(release);
}
