import { readFileSync, writeFileSync } from "node:fs";
import { parseDocument } from "yaml";
import { backupConstants } from "../components/data/backups/live/places";
import { shellScripts } from "../provider/shell-file";
import { LabSite } from "../test/lab/support/site";
import { printFigures, say } from "./figures";

const borgScript = shellScripts(
  __dirname,
  "../components/data/backups/live/borg.sh",
  backupConstants,
);

const inventory = "stacks/lab.yaml";
const host = "node2";
const folder = "/srv/bench";
const kept = { host: "gate", folder: "/srv/bench-backups" };
const files = 20_000;
const changed = 100;
const rounds = 3;

/** Each backs up the same folders into the same repository, whose caches both use. */
const ways = {
  croft: "systemctl start croft-backup",
  borg: borgScript(
    `use_borg; borg create --compression auto,zstd "$(cat "$HOME/repository")::hand-{now}" /etc ${folder}`,
  ),
};

/**
 * `npm run bench -- backups`: backups of a host of the lab, and a restore of its cluster. The lab
 * must be up.
 */
export async function backups(): Promise<void> {
  const site = await LabSite.open();
  const before = readFileSync(inventory, "utf8");
  try {
    say(`creating ${files} files on ${host}`);
    await site.on(host, `mkdir -p ${folder} && ${write(files)}`);
    const document = parseDocument(before);
    document.set("backups", { to: `${kept.host}:${kept.folder}`, folders: ["/etc", folder] });
    writeFileSync(inventory, document.toString());
    await site.up();
    const first = await secondsOn(site, ways.croft);
    say(`first backup: ${first.toFixed(1)} s`);

    const nightly: Record<keyof typeof ways, number[]> = { croft: [], borg: [] };
    for (let round = 1; round <= rounds; round++)
      for (const way of ["croft", "borg"] as const) {
        await site.on(host, write(changed));
        nightly[way].push(await secondsOn(site, ways[way]));
        say(`round ${round}: ${way} ${nightly[way].at(-1)!.toFixed(1)} s`);
      }

    say("restoring the cluster");
    const { restore, up } = await restoreCluster(site);
    printFigures(`Backups of ${files} files, in seconds`, [
      ["the first", first],
      [`with ${changed} changed files, against borg create`, nightly.croft, nightly.borg],
      ["croft restore --cluster", restore],
      ["rejoining the other control planes", up],
    ]);
  } finally {
    writeFileSync(inventory, before);
    await site.up();
    await site.on(host, `rm -rf ${folder}`);
    await site.on(kept.host, `rm -rf ${kept.folder}`);
  }
}

async function restoreCluster(site: LabSite) {
  await site.on("node1", "systemctl start croft-backup");
  const started = performance.now();
  const args = ["dist/program/croft.js", "restore", "--stack", "lab", "--cluster", "--yes"];
  const done = await site.run("node", args, 1200);
  if (done.code !== 0) throw new Error(`restore: exit ${done.code}\n${done.stdout}${done.stderr}`);
  const restored = performance.now();
  await site.up();
  return { restore: (restored - started) / 1000, up: (performance.now() - restored) / 1000 };
}

/** Writes new content into the first files, 10 kB each, which does not compress. */
const write = (count: number) =>
  `python3 -c 'import os
for n in range(${count}): open(f"${folder}/{n}", "wb").write(os.urandom(10000))'`;

/** How many seconds a shell script takes, by the host's own clock. */
async function secondsOn(site: LabSite, text: string): Promise<number> {
  const clock = "date +%s.%N";
  const output = await site.on(host, `${clock}; ( ${text}\n) >/dev/null || exit; ${clock}`);
  const [begin, end] = output.trim().split("\n").map(Number);
  return end! - begin!;
}
