import { Published } from "#artifacts/published";
import { renderReport } from "#commands/outdated/command";
import { survey } from "#commands/outdated/survey";
import { pinsOf } from "./pins";

/** The pins that are behind, and those that could not be checked. */
export async function reportPins(
  project: string,
  progress: (line: string) => void,
): Promise<string> {
  const sources = { catalogue: [], lock: [] };
  const versions = await survey(
    pinsOf(project),
    sources,
    new Published(async () => undefined),
    progress,
  );
  return renderReport({ versions, ownCharts: [] });
}
