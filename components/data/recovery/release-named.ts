import type { Site } from "#inventory/site";
import { didYouMean } from "#inventory/suggest";
import { UsageError } from "#inventory/usage-error";
import type { Release } from "../../releases/schema";

/** @throws UsageError */
export function releaseNamed({ releases }: Site, name: string): Release {
  const release = releases.find((release) => release.name === name);
  if (release !== undefined) return release;
  const names = releases.map((release) => release.name);
  const advice = names.length === 0 ? "write it into the inventory first" : didYouMean(name, names);
  throw new UsageError(`there is no release ${name}; ${advice}`);
}
