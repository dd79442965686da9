import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { didYouMean } from "#inventory/suggest";
import { type DraftContainer, type DraftRelease, endsBecause, found } from "./drafts";
import { draftPages } from "../schema/page";

const missing = (example: string) => `is missing; write a line like \`service: ${example}\``;

/** The backend of each ingress route of a release must exist. */
export function pageFindings(
  { isRefused }: Draft,
  name: string,
  release: DraftRelease,
  all: readonly DraftContainer[],
): Finding[] {
  const own = all.filter((container) => container.release === name);
  const names = own.filter(({ config }) => !endsBecause(config)).map((container) => container.name);
  return draftPages(name, release).flatMap(({ service, at }) => {
    const path = [...at, "service"];
    if (isRefused(at) || isRefused(path)) return [];
    if (release.chart !== undefined) return found(path, service === undefined && missing("wiki"));
    const meant = service ?? name;
    const ending = endsBecause(own.find((container) => container.name === meant)?.config);
    if (names.length === 0 && ending) return found(at, `${meant} ${ending}; remove this`);
    if (
      names.length === 0 ||
      names.includes(meant) ||
      isRefused(["releases", name, "programs", meant])
    )
      return [];
    return found(
      path,
      service === undefined
        ? `${missing(names[0]!)}, with the container that serves the web app`
        : `${service} ${ending ?? "is not a container of this release"}; ${didYouMean(service, names)}`,
    );
  });
}
