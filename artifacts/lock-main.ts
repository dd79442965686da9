import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { projectFolder } from "../inventory/project";
import { command } from "../inventory/suggest";
import type { ArtifactRow } from "./catalogue";
import { downloadChart } from "./chart-download";
import { keepCharts } from "./charts";
import { readImage } from "./image-config";
import { lockImages } from "./images";
import { learn, learnHash } from "./learn";
import { parseLock, renderLock, rowKey } from "./lock";
import { loginsOfStacks } from "./logins";
import { Registries, registryAt, splitReference } from "./registry";
import { chartsOfStacks, isUsedBy, statedByStacks, versionsOf, wantedRows } from "./stated";
import { patientUpstream } from "./upstream";

const usage = `${command("lock", "[FILE.yaml]")}

Adds the missing hashes of the artifacts that the stacks' inventories use to a lock file (artifacts/lock.yaml by default),
and removes the rows that no inventory uses any more. Helm charts are kept in artifacts/charts/.

It also records the architectures and the VOLUME paths of each release's image, which the preview checks. For a host in
an inventory's \`registries\`, it reads the password from that stack with the Pulumi CLI.
`;

async function main(named?: string): Promise<number> {
  const project = projectFolder(process.cwd());
  const file = named ?? join(relative("", project), "artifacts/lock.yaml");
  if (!/\.ya?ml$/.test(file)) {
    process.stdout.write(usage);
    return file === "--help" || file === "-h" ? 0 : 2;
  }
  const { rows: known, faults } = existsSync(file)
    ? parseLock(readFileSync(file, "utf8"))
    : { rows: [], faults: [] };
  if (faults.length > 0) {
    for (const { path, reason } of faults) process.stderr.write(`${file} ${path}: ${reason}\n`);
    return 1;
  }
  const upstream = patientUpstream();
  const registries = new Registries(loginsOfStacks(project));
  const fetchHash = async (row: ArtifactRow) => {
    await upstream.reach(
      row.kind === "image" ? registryAt(splitReference(row.source).host) : row.source,
    );
    return learnHash(row, upstream, registries);
  };
  const sites = statedByStacks(project);
  const wanted = wantedRows(sites);
  const learned = await learn(known, fetchHash, wanted);
  const images = await lockImages(
    known,
    sites.flatMap((site) => versionsOf(site).images ?? []),
    async (repository, reference) => {
      await upstream.reach(registryAt(repository.split("/")[0]!));
      process.stderr.write(`reading ${repository}\n`);
      return readImage(registries, repository, reference);
    },
  );
  const charts = await keepCharts(project, known, chartsOfStacks(project), (chart) =>
    downloadChart(chart, registries),
  );
  const rows = [...learned.rows, ...images.rows, ...charts.rows];
  const missed = [...learned.missed, ...images.missed, ...charts.missed];
  // If there are no rows, an absent file stays absent: an empty one would look intentional.
  if (rows.length > 0) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, renderLock(rows));
  }
  const fresh = rows.filter((row) => !known.includes(row)).length;
  process.stdout.write(`${file}: ${rows.length} rows, ${fresh} new\n`);
  // These are locked in advance where possible, so that adding their layer needs no new hashes.
  const unused = wanted.filter((row) => !sites.some((site) => isUsedBy(site, row))).map(rowKey);
  const isNeeded = (line: string) => !unused.some((key) => line.startsWith(`${key}: `));
  for (const line of missed)
    process.stderr.write(
      `no hash for ${line}${isNeeded(line) ? "" : " (no inventory uses it yet)"}\n`,
    );
  for (const line of images.unread)
    process.stderr.write(`warning: the architectures and volumes stay unchecked for ${line}\n`);
  return missed.some(isNeeded) ? 1 : 0;
}

main(process.argv[2]).then(
  (code) => (process.exitCode = code),
  (error: Error) => {
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  },
);
