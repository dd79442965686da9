/**
 * Digests of what the resources that releases share are made from: DNS, the reverse proxy, backups,
 * firewalls and the like.
 */
import { croftVersion } from "#inventory/croft-version";
import type { Site } from "#inventory/site";
import { sha256 } from "#provider/text";
import { siteStopSeconds } from "../../kubernetes/plan";
import type { ChartFacts } from "../../releases/charts/rendering";
import type { Container } from "../../releases/containers/containers";
import type { Release } from "../../releases/schema";

export interface Fingerprints {
  /** Of the entries of each release in them, by its name. */
  readonly releases: Readonly<Record<string, string>>;
  /** Of everything else. */
  readonly site: string;
}

/**
 * The fields that only a release's own resources and the data guard read. Any other counts as
 * shared.
 */
const ownFields: readonly (keyof Release)[] = [
  "after",
  "chart",
  "manifests",
  "published",
  "secrets",
  "timeoutSeconds",
  "values",
];
const ownContainerFields: readonly (keyof Container)[] = [
  "capabilities",
  "command",
  "entrypoint",
  "environment",
  "files",
  "healthcheck",
  "image",
  "livenessSeconds",
  "memory",
  "memoryRequest",
  "millicores",
  "readOnlyRoot",
  "sysctls",
  "tmpfs",
  "user",
];
const ownChartFacts: readonly (keyof ChartFacts)[] = [
  "apiVersions",
  "crds",
  "helmWaits",
  "images",
  "nodePorts",
  "privileges",
];

const without = <Fields extends object>(fields: Fields, names: readonly (keyof Fields)[]) =>
  Object.fromEntries(
    Object.entries(fields).filter(([name]) => !names.includes(name as keyof Fields)),
  );

const digestOf = (value: unknown) => sha256(JSON.stringify(value)).slice(0, 16);

/** @param site with its charts rendered */
export function planFingerprints(site: Site): Fingerprints {
  const { releases, backups } = site;
  const entriesOf = (release: Release) => ({
    ...without(release, ownFields),
    programs: release.programs?.map((container) => ({
      ...without(container, ownContainerFields),
      build: container.build !== undefined,
    })),
    rendering: release.rendering?.facts && {
      ...without(release.rendering.facts, ownChartFacts),
      containers: release.rendering.facts.containers.map((container) =>
        without(container, ["image"]),
      ),
    },
    backup: backups?.releases?.find(({ name }) => name === release.name),
  });
  return {
    releases: Object.fromEntries(
      releases.map((release) => [release.name, digestOf(entriesOf(release))]),
    ),
    site: digestOf({
      ...without(site, ["releases"]),
      backups: backups && without(backups, ["releases"]),
      // The kubelets are configured with it.
      stopSeconds: siteStopSeconds(site),
      version: croftVersion(),
    }),
  };
}
