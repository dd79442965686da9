import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { chartImagesOfStacks } from "../../components/releases/charts/lock";
import type { Workspace } from "../pulumi-cli";
import { UsageError } from "../../inventory/usage-error";
import type { ArtifactRow } from "../../artifacts/catalogue";
import { downloadChart } from "../../artifacts/chart-download";
import { withChartImages } from "../../artifacts/chart-images";
import { keepCharts } from "../../artifacts/charts";
import { readImage } from "../../artifacts/image-config";
import { type ImageReader, lockImages } from "../../artifacts/images";
import { learn, learnHash } from "../../artifacts/learn";
import { parseLock, renderLock, rowKey } from "../../artifacts/lock";
import { loginsOfStacks } from "../registry-logins";
import { Registries, registryAt, splitReference } from "../../artifacts/registry";
import {
  chartsOfStacks,
  imagesOfStacks,
  inventoriesOf,
  neededRows,
  statedByStacks,
  wantedRows,
} from "../../artifacts/stated";
import { patientUpstream } from "../../artifacts/upstream";
import { readText } from "../../inventory/text-file";

export interface Locked {
  /** "artifacts/lock.yaml: 50 rows, 2 new" */
  readonly summary: string;
  /** A line for each artifact that could not be read. */
  readonly problems: readonly string[];
  /** Whether everything that an inventory uses has its hash. */
  readonly isComplete: boolean;
}

/**
 * Brings a lock file and the project's charts in line with the inventories of all stacks.
 * @throws UsageError if that file has faults
 */
export async function lockProject(
  file: string,
  workspace: Workspace,
  progress: (line: string) => void,
): Promise<Locked> {
  const { project } = workspace;
  const { rows: known, faults } = existsSync(file)
    ? parseLock(readText(file))
    : { rows: [], faults: [] };
  if (faults.length > 0)
    throw new UsageError(faults.map(({ path, reason }) => `${file} ${path}: ${reason}`).join("\n"));
  const upstream = patientUpstream();
  const registries = new Registries(loginsOfStacks(workspace));
  const fetchHash = async (row: ArtifactRow) => {
    await upstream.reach(
      row.kind === "image" ? registryAt(splitReference(row.source).host) : row.source,
    );
    return learnHash(row, upstream, registries);
  };
  const wanted = wantedRows(statedByStacks(project));
  const learned = await learn(known, fetchHash, wanted);
  const charts = await keepCharts(project, known, chartsOfStacks(project), (chart) =>
    downloadChart(chart, registries),
  );
  const read: ImageReader = async (repository, reference, architectures) => {
    await upstream.reach(registryAt(repository.split("/")[0]!));
    progress(`reading ${repository}`);
    return readImage(registries, repository, reference, architectures);
  };
  const images = await lockImages(known, imagesOfStacks(project), read);
  const ofCharts = await withChartImages(
    images.rows,
    known,
    await chartImagesOfStacks(project, workspace.env, progress),
    read,
  );
  const rows = [...learned.rows, ...ofCharts.rows, ...charts.rows];
  const missed = [...learned.missed, ...images.missed, ...charts.missed];
  // If there are no rows, an absent file stays absent: an empty one would look intentional.
  if (rows.length > 0) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, renderLock(rows));
  }
  const fresh = rows.filter((row) => !known.includes(row)).length;
  const needed = inventoriesOf(project).flatMap(({ inventory }) =>
    neededRows(inventory).map(rowKey),
  );
  // These are locked in advance where possible, so that another layer or architecture needs no new
  // hashes.
  const unused = wanted.map(rowKey).filter((key) => !needed.includes(key));
  const isNeeded = (line: string) => !unused.some((key) => line.startsWith(`${key}: `));
  return {
    summary: `${file}: ${rows.length} rows, ${fresh} new`,
    problems: [
      ...missed.map(
        (line) => `no hash for ${line}${isNeeded(line) ? "" : " (no inventory uses it yet)"}`,
      ),
      ...ofCharts.warnings.map((line) => `warning: ${line}`),
      ...images.unread.map(
        (line) => `warning: the architectures and volumes stay unchecked for ${line}`,
      ),
    ],
    isComplete: !missed.some(isNeeded),
  };
}
