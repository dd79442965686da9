import { passphrase, releasesScriptPath } from "../../components/data/backups/live/places";
import { libraryBook, sumBytes, writeFiles } from "../../test/lab/support/library";
import { inventoryOf, kubernetes } from "../../test/lab/support/own-site";
import { LabSite } from "../../test/lab/support/site";
import { newImage, oldImage } from "../../test/lab/support/versioned-book";
import { printFigures, say } from "../figures";
import { kubectl, observe } from "./observe";
import { fileBytes, newFiles, type Part, planParts } from "./plan";
import { figuresOf, type Night, type Observed } from "./report";

const stack = "bench-library";
const database = "/srv/croft-local/book/rows";
const rounds = 3;
/** No further night begins after this time. Long measurements are less noisy. */
const REPEAT_SECONDS = 180;

/** With a repository and a cache of its own, on the same disks as Croft's. */
const borg = `BORG_BASE_DIR=/var/lib/hand BORG_REPO=/srv/hand BORG_PASSCOMMAND='cat ${passphrase}' borg`;
/** Exit code 1 is about files of the running database that change meanwhile. */
const createByHand = (...volumes: readonly string[]) =>
  `${borg} create --compression auto,zstd ::$(date +%s%N) ${volumes.map((volume) => `${volume}/data`).join(" ")} || [ $? = 1 ]`;
const nightlyBackup = `sh ${releasesScriptPath}`;
const restart = `set -e; ${kubectl} scale deployment --all --replicas=0
  ${kubectl} wait --for=delete pod --all --timeout=300s
  ${kubectl} scale deployment --all --replicas=1`;

/**
 * `npm run bench -- library [node|cephfs] [FILES...]`: backups of a database beside a growing
 * library, on a node of its own.
 */
export async function library(args: readonly string[]): Promise<void> {
  for (const part of planParts(args)) {
    try {
      await measure(part);
    } finally {
      await LabSite.remove(stack);
    }
  }
}

function declare({ name }: Part, image: string, fields: object = {}): void {
  const hasCeph = name === "cephfs";
  const storage = { version: "20.2.4", replicas: 1, filesystem: { mountPoint: "/srv/home" } };
  const book = libraryBook(image, { volumes: { "/library": { size: "2Gi", name: "library" } } });
  const releases = { book: { volumes: { library: "live" } } };
  const sections = {
    kubernetes,
    ...(hasCeph && { storage }),
    backups: { to: "one:/srv/backups", folders: ["/etc/ssh"], releases },
    releases: { book: { ...book, ...fields } },
  };
  const allRoles = ["control-plane", "worker", ...(hasCeph ? ["storage"] : [])];
  LabSite.declare(stack, inventoryOf(stack, { one: allRoles }, sections));
}

async function measure(part: Part): Promise<void> {
  const withoutBackup = { allow: ["upgrade-without-backup"] };
  say(`creating the site for "${part.title}"`);
  declare(part, oldImage, withoutBackup);
  const site = await LabSite.raise(stack);
  const onNode = (title: string, text: string) => observe(site, title, () => site.on("one", text));

  const restarts: Observed[] = [];
  for (let round = 0; round < rounds; round++) restarts.push(await onNode("restart", restart));
  const upgrades: Observed[] = [];
  for (const image of [newImage, oldImage]) {
    declare(part, image, withoutBackup);
    upgrades.push(await observe(site, "upgrade without a backup", () => site.up()));
  }
  declare(part, oldImage);
  await site.up();
  await site.on("one", `test -d ${part.library}/data && ${borg} init --encryption repokey-blake2`);

  let present = 0;
  async function add(count: number): Promise<void> {
    await site.on("one", writeFiles(`${part.library}/data`, count, fileBytes, present));
    present += count;
  }
  const backUp = async (title: string): Promise<Night> => ({
    croft: await onNode(`${title}, Croft`, nightlyBackup),
    hand: await onNode(`${title}, by hand`, createByHand(database, part.library)),
  });

  for (const files of part.sizes) {
    say(`growing the library to ${files} files`);
    await add(Math.max(0, files - present));
    const first = await backUp("first backup");
    const nights: Night[] = [];
    const end = Date.now() + REPEAT_SECONDS * 1000;
    while (nights.length < rounds && Date.now() < end) {
      await add(newFiles);
      nights.push(await backUp("night"));
    }
    const walk = await onNode("walk", createByHand(part.library));
    // Exit code 1 is a report with advice: the host's own files have no backup.
    const status = await observe(site, "status", () => croft(site, ["status"], /backups/));
    declare(part, newImage);
    const upgrade = await observe(site, "upgrade", () => site.up());
    const size = { files, first, nights, walk, status, upgrade, ...(await rollBack(site, part)) };
    printFigures(`${part.title}, ${files} files, in seconds`, figuresOf(size, restarts, upgrades));
  }
}

async function rollBack(site: LabSite, part: Part) {
  const volumes = [part.library, database];
  const bytes = async (selection: string) => Number(await site.on("one", sumBytes(selection)));
  const leftovers = volumes.map((volume) => `${volume}/before-restore-*`);
  await site.on("one", `rm -rf ${leftovers.join(" ")}; touch /run/rollback`);
  declare(part, oldImage);
  const work = () => croft(site, ["rollback", "book", "--yes"], /book: rolled back/);
  const rollback = await observe(site, "rollback", work, volumes);
  // A restore sets a file's mtime, but cannot set its ctime.
  const written = await Promise.all(
    volumes.map((volume) => bytes(`${volume}/data -cnewer /run/rollback`)),
  );
  say(`bytes of library and database: ${JSON.stringify({ written, space: rollback.space })}`);
  return { rollback, written };
}

/** @param expected what the command prints when it has done its work */
async function croft(site: LabSite, args: readonly string[], expected: RegExp): Promise<void> {
  const line = ["dist/program/croft.js", ...args, "--stack", stack];
  const { code, stdout, stderr } = await site.run("node", line, 1800);
  if (!expected.test(stdout))
    throw new Error(`${args.join(" ")}: exit ${code}\n${stdout}${stderr}`);
}
