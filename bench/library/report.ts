import { median, spread } from "../figures";
import { fileBytes, newFiles } from "./plan";

/** What one operation has cost. */
export interface Observed {
  readonly seconds: number;
  /** The most seconds between two answers of the web app. */
  readonly downtime: number;
  /** Peak bytes on the node. */
  readonly memory: number;
  /** For each observed volume, the peak bytes beside its data. */
  readonly space: readonly number[];
}

/** Two backups of the same files. */
export interface Night {
  readonly croft: Observed;
  readonly hand: Observed;
}

/** The figures for one size of the library. */
export interface Size {
  readonly files: number;
  /** The backups after it has grown to this size. */
  readonly first: Night;
  readonly nights: readonly Night[];
  readonly walk: Observed;
  readonly status: Observed;
  readonly upgrade: Observed;
  /** Its volumes are the library and the database. */
  readonly rollback: Observed;
  /** The bytes that the rollback has written to each. */
  readonly written: readonly number[];
}

export interface Figures {
  readonly restarts: readonly Observed[];
  /** Without a backup. */
  readonly upgrades: readonly Observed[];
  readonly sizes: readonly Size[];
}

const downtimes = (all: readonly Observed[]) => all.map(({ downtime }) => downtime);
const mebibytes = (...all: readonly number[]) =>
  all.map((bytes) => (bytes / 2 ** 20).toFixed(1)).join(" / ");
const ratio = (value: number, base: number) => `**${(value / base).toFixed(2)}**`;
const seconds = (...all: readonly number[]) => (all.length > 1 ? spread(all) : all[0]!.toFixed(1));

/** The report on a library. */
export function renderLibrary(
  machine: string,
  part: string,
  { restarts, upgrades, sizes }: Figures,
): string {
  const row = (title: string, cell: (size: Size) => string) =>
    `| ${title} | ${sizes.map(cell).join(" | ")} |`;
  const head = (title: string) =>
    `${row(title, ({ files }) => `${files.toLocaleString("en-US")} files`)}\n${row("---", () => "---")}`;
  const nightly = ({ nights }: Size, way: keyof Night, field: "seconds" | "downtime" | "memory") =>
    nights.map((night) => night[way][field]);
  const added = ({ upgrade }: Size) => upgrade.downtime - median(downtimes(upgrades));
  return `Measured by \`npm run bench -- library ${part}\` on ${machine}.

A web app has MariaDB on a local volume, and a \`live\` library of distinct files of ${fileBytes} bytes. The site's only host also has
the repository. A client there requests the app's Service five times a second, and downtime is the longest time between two answers
from the database. With an empty library, it is ${spread(downtimes(restarts))} seconds for a plain restart with \`kubectl scale\`, and
${spread(downtimes(upgrades))} for an upgrade without a backup.

A night has ${newFiles} new files. It includes the release's stop, but not the backup of the host's own files, and no backup is old
enough to be pruned. \`borg create\`
by hand copies both volumes without a stop, with the same compression and encryption, into a repository of its own. A walk is that
command on the unchanged library. Memory is that of Borg, Python and rsync on the node. It is sampled twice a second, as is the space
beside a volume's data. Figures with a range are medians, and the others are from one run.

${head("ratio")}
${row("downtime of a night, to a plain restart", (size) => ratio(median(nightly(size, "croft", "downtime")), median(downtimes(restarts))))}
${row("downtime that the backup adds to an upgrade, to a walk", (size) => ratio(added(size), size.walk.seconds))}
${row("a night, to `borg create` by hand", (size) => ratio(median(nightly(size, "croft", "seconds")), median(nightly(size, "hand", "seconds"))))}
${row("bytes that a rollback writes in the unchanged library, to its size", ({ written, files }) => ratio(written[0]!, files * fileBytes))}
${row("space that a rollback needs for the library, to its size", ({ rollback, files }) => ratio(rollback.space[0]!, files * fileBytes))}

${head("seconds")}
${row("downtime of a night", (size) => seconds(...nightly(size, "croft", "downtime")))}
${row("downtime of an upgrade", ({ upgrade }) => seconds(upgrade.downtime))}
${row("downtime of a rollback", ({ rollback }) => seconds(rollback.downtime))}
${row("a night", (size) => seconds(...nightly(size, "croft", "seconds")))}
${row("`borg create` by hand", (size) => seconds(...nightly(size, "hand", "seconds")))}
${row("a walk", ({ walk }) => seconds(walk.seconds))}
${row("first backup at this size: Croft / by hand", ({ first }) => `${seconds(first.croft.seconds)} / ${seconds(first.hand.seconds)}`)}
${row("`croft rollback`", ({ rollback }) => seconds(rollback.seconds))}
${row("`croft status`", ({ status }) => seconds(status.seconds))}

${head("MiB")}
${row("written by a rollback: library / database", ({ written }) => mebibytes(...written))}
${row("space for a rollback: library / database", ({ rollback }) => mebibytes(...rollback.space))}
${row("peak memory of the first backup: Croft / by hand", ({ first }) => mebibytes(first.croft.memory, first.hand.memory))}
${row("peak memory of a night: Croft / by hand", (size) => mebibytes(Math.max(...nightly(size, "croft", "memory")), Math.max(...nightly(size, "hand", "memory"))))}
${row("peak memory of a rollback", ({ rollback }) => mebibytes(rollback.memory))}
`;
}
