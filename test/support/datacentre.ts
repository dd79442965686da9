import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../../artifacts/resolve";
import { Datacentre } from "../../components/datacentre";
import type { Secrets } from "../../components/common/secrets";
import type { Site } from "../../inventory/site";
import { withProjectFiles } from "../../program/stack";

interface Given {
  readonly site: Site;
  readonly artifacts: ArtifactSources;
  /** @default none */
  readonly secrets?: Secrets;
}

/** Declares a site whose charts and build contexts are in the working directory. */
export function datacentreOf(name: string, { site, artifacts, ...rest }: Given): Datacentre {
  const loaded = withProjectFiles(site, artifacts, process.cwd());
  return new Datacentre(name, { ...loaded, secrets: new Map(), ...rest });
}

/** Those that are undefined are not set. */
export function secretsOf(values: Readonly<Record<string, string | undefined>>): Secrets {
  return new Map(
    Object.entries(values).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, pulumi.secret(value)] as const],
    ),
  );
}

/** A stack that has whatever secret is asked for, and no variable of a DNS provider. */
export const everySecret = (valueOf: (name: string) => string): Secrets => ({
  get: (name) => pulumi.secret(valueOf(name)),
  keys: () => [],
});
