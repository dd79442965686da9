import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { didYouMean } from "../../inventory/suggest";
import { type DraftContainer, type DraftRelease, found } from "./drafts";

/** The backend of a release's ingress route must exist. */
export function pageFindings(
  { isRefused }: Draft,
  name: string,
  { page, chart }: DraftRelease,
  all: readonly DraftContainer[],
): Finding[] {
  const path = ["releases", name, "page", "service"];
  if (page === undefined || isRefused(path)) return [];
  const { service } = page;
  const missing = (example: string) => `is missing; write a line like \`service: ${example}\``;
  if (chart !== undefined) return found(path, service === undefined && missing("wiki"));
  const names = all.filter(({ release }) => release === name).map((container) => container.name);
  const meant = service ?? name;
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
      : `${service} is not a container of this release; ${didYouMean(service, names)}`,
  );
}
