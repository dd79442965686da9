import { describeOffers, shortName } from "../release-versions";
import { table } from "../table";
import type { Finding } from "./survey";

/** What `--json` prints. */
export interface Report {
  readonly versions: readonly Finding[];
  /** Releases whose chart is in the project. */
  readonly ownCharts: readonly string[];
}

export function renderReport({ versions, ownCharts }: Report): string {
  const rows = versions.flatMap((finding) => {
    const news = newsOf(finding);
    return news === "" ? [] : [[finding.name, shortName(finding), finding.current, `-> ${news}`]];
  });
  const errors = [...new Set(versions.flatMap(({ error }) => error ?? []))].map((error) => {
    const names = versions.filter((finding) => finding.error === error).map(({ name }) => name);
    return `Could not check ${names.join(", ")}: ${error}`;
  });
  const uncompared = versions
    .filter(({ incomparable }) => incomparable)
    .map(
      ({ name, current }) =>
        `Cannot compare ${name}, since no other version has a tag like ${current}; look for newer ones in its release notes`,
    );
  return [
    ...table(rows),
    ...(rows.length + uncompared.length + errors.length === 0
      ? ["No newer versions were found."]
      : []),
    ...(ownCharts.length > 0
      ? [`Not checked, since their charts are in the project: ${ownCharts.join(", ")}`]
      : []),
    ...uncompared,
    ...errors,
  ].join("\n");
}

function newsOf({ newer, movedTo }: Finding): string {
  // `update` prefers a newer tag.
  const isMoveNews = movedTo !== undefined && newer.every(({ caveat }) => caveat !== undefined);
  return [...(isMoveNews ? ["a new image with this tag"] : []), ...describeOffers(newer)].join(
    "; ",
  );
}
