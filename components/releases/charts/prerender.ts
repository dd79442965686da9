/**
 * Renders charts without a cluster and without secrets, since DNS records, certificates and the
 * lock file depend on them.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { manifestFiles } from "#inventory/manifest-files";
import { sha256 } from "#provider/text";
import type { Fields } from "../../kubernetes/live/api/fields";
import { releasedObjects } from "../live/manifest";
import { inOrder, withChartDigest } from "../plan";
import type { Release } from "../schema";
import { mentionsIn, withSecrets } from "../secrets/secrets";
import { defaultValues } from "./default-values";
import { chartDigest } from "./digest";
import { factsOf } from "./facts";
import { helmBinary, helmOptions, helmReason, missingHelm, templateArguments } from "./helm";
import { withManifestsChart } from "./manifests";
import { findMisspellings } from "./misspellings";
import { isCrd } from "./objects";
import { putWorkFile, workFolder } from "./work-folder";
import type { ChartFacts, ChartSource, Rendering } from "./rendering";

/** Raise it whenever the facts change, since they are cached. */
const cacheVersion = 12;

/** It has the form of a generated secret, so that a chart's checks of its length pass. */
export const secretPlaceholder = "5ec2e7".padEnd(32, "a");

interface WithCharts {
  readonly releases: readonly Release[];
  readonly kubernetes?: { readonly version: string } | undefined;
}

/**
 * Adds the `rendering` to each release from a chart. Helm runs only for those whose chart or values
 * are new to this project folder.
 */
export function withRenderedCharts<Site extends WithCharts>(site: Site, project: string): Site {
  const kubeVersion = site.kubernetes?.version ?? "";
  const apiVersions = new Set<string>();
  const done = new Map<string, Release>();
  for (let release of inOrder(site.releases).filter(({ chart }) => chart !== undefined)) {
    const sourceOf = ({ chart }: Release) => ({
      path: chart!,
      kubeVersion,
      apiVersions: [...apiVersions].sort(),
    });
    try {
      if (manifestFiles(resolve(project, release.chart!)).length > 0) {
        release = { ...release, manifests: release.chart! };
        release = withManifestsChart(release, project);
      }
      if (release.prerender !== false)
        release = { ...release, rendering: render(release, sourceOf(release), project) };
    } catch (error) {
      release = {
        ...release,
        rendering: { source: sourceOf(release), failure: (error as Error).message },
      };
    }
    for (const version of release.rendering?.facts?.apiVersions ?? []) apiVersions.add(version);
    done.set(release.name, release);
  }
  return { ...site, releases: site.releases.map((release) => done.get(release.name) ?? release) };
}

function render(
  { name, namespace, published, values }: Release,
  source: ChartSource,
  project: string,
): Rendering {
  const digest = chartDigest(resolve(project, source.path));
  const placeholders = Object.fromEntries(
    mentionsIn(values).map((secret) => [secret, secretPlaceholder]),
  );
  const input = withSecrets(
    JSON.stringify(withChartDigest(values, published ? undefined : digest)),
    placeholders,
  );
  const line = templateArguments(name, namespace, source);
  const place = `rendered/${name}-${sha256(JSON.stringify([cacheVersion, digest, line, input])).slice(0, 16)}`;
  const file = join(project, workFolder, `${place}.json`);
  if (!existsSync(file)) {
    const helm = helmBinary();
    if (helm === undefined) throw new Error(missingHelm);
    const run = (stdin: string, ...flags: string[]) =>
      spawnSync(helm, [...line, ...flags], { ...helmOptions, cwd: project, input: stdin });
    const filesOf = (...flags: string[]) => {
      const { status, stdout, stderr } = run(input, ...flags);
      if (status !== 0) throw new Error(helmReason(stderr));
      return stdout.split(/^(?=---\n# Source: )/m);
    };
    const parse = (files: readonly string[]) => releasedObjects(files.join("\n"), name, namespace);
    const isFromCrds = (text: string) =>
      /^---\n# Source: [^/\n]+(\/charts\/[^/\n]+)*\/crds\//.test(text);
    const files = filesOf("--include-crds");
    const objects = parse(files.filter((file) => !isFromCrds(file)));
    const crds = parse(files.filter(isFromCrds)).filter(isCrd);
    const hasSecrets = objects.some(({ kind }) => kind === "Secret");
    const again = hasSecrets ? parse(filesOf().filter((file) => !files.includes(file))) : [];
    putWorkFile(project, `${place}.crds.json`, JSON.stringify(crds));
    const misspellings = findMisspellings(
      JSON.parse(input) as Fields,
      defaultValues(resolve(project, source.path)),
      (variant) => {
        const { status, stdout } = run(JSON.stringify(variant));
        return status === 0 ? stdout : undefined;
      },
    );
    const secretsAgain = again.filter(({ kind }) => kind === "Secret");
    const found = {
      ...factsOf(objects, secretsAgain, crds),
      ...(misspellings.length > 0 && { misspellings }),
    };
    putWorkFile(project, `${place}.json`, JSON.stringify(found));
  }
  const facts = JSON.parse(readFileSync(file, "utf8")) as ChartFacts;
  return { source, facts, crdsFile: `${workFolder}/${place}.crds.json` };
}
