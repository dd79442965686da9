/**
 * Crosses the fate of the former machine with the state of its data and with pending edits, on the
 * planning code of `host replace`. The machines are a model, so this proves no script;
 * test/lab/recovery/running-host.test.ts runs some combinations on a real site.
 */
import { expect, test } from "vitest";
import { chooseBackups } from "#commands/host/choose";
import { chooseVersions, type VersionSources } from "#commands/host/choose-versions";
import { giveUpFormer, handOver } from "#commands/host/hand-over";
import { Journal, type Replacement } from "#commands/host/journal";
import { chooseSources } from "#commands/host/choose-sources";
import { planMoves, planTransfers, type Transfer } from "#commands/host/transfers";
import { planUndeclared } from "#commands/host/undeclared";
import { planDataPlaces } from "#components/releases/data/guard";
import type { Folders } from "#components/data/volumes/live/folders";
import { volumeNamed } from "#components/data/volumes/model";
import { taggedImage } from "#inventory/image-reference";
import type { Site } from "#inventory/site";
import { UsageError } from "#inventory/usage-error";
import { Random } from "../../lab/support/random";
import { folderWith } from "../../support/contexts";
import { seedOr } from "../../support/seed";
import { siteOf } from "./site";
import { FormerDied, World } from "./world";

const edits = ["none", "upgrade", "disk", "path", "host", "removal"] as const;
type Edit = (typeof edits)[number];

const states = ["present", "unmounted", "undeclared", "unfinished"] as const;

/**
 * The number of steps that the former machine survives. The hand-over of four folders has eleven.
 */
const fates = ["running", "dead", ...Array.from({ length: 11 }, (_, steps) => steps)] as const;

function siteWith(edit: Edit, hasPhotos = true): Site {
  const path = edit === "path" ? "/mnt/big/photos" : "/mnt/photos";
  const releases = {
    db: {
      image: `postgres:${edit === "upgrade" ? 18 : 17}`,
      volumes: { "/var/lib/postgresql/data": "1Gi" },
    },
    ...(hasPhotos && {
      photos: { image: "photos:1", host: "nuc", volumes: { "/photos": { path } } },
    }),
    ...(edit !== "removal" && {
      wiki: {
        image: "wiki:1",
        host: edit === "host" ? "nas" : "nuc",
        volumes: {
          "/files": "1Gi",
          "/index": { size: "1Gi", ...(edit === "disk" && { disk: "/mnt/big" }) },
        },
      },
    }),
  };
  const backups = hasPhotos ? `  releases: { photos: { volumes: { ${path}: live } } }\n` : "";
  return siteOf(
    ["nuc", "nas"],
    `releases: ${JSON.stringify(releases)}`,
    "nas:/srv/backups",
    backups,
  );
}

const sites = new Map<string, Site>();
function cachedSite(edit: Edit, hasPhotos: boolean): Site {
  const key = `${edit} ${hasPhotos}`;
  if (!sites.has(key)) sites.set(key, siteWith(edit, hasPhotos));
  return sites.get(key)!;
}

const versionsOf = ({ programs = [] }: Site["releases"][number]) =>
  Object.fromEntries(programs.map(({ name, image }) => [name, taggedImage(image)]));

/** Each volume of the site before any edit, with its folder on the former machine. */
const original = planTransfers(cachedSite("none", true), ["nuc"], {}).filter(
  (transfer) => transfer.kind === "volume",
);

interface Case {
  readonly fate: (typeof fates)[number];
  /** Of the photos. The other data are present. */
  readonly state: (typeof states)[number];
  edit: Edit;
  /** Whether the new machine has somebody's files in the folder of the photos. */
  readonly isOccupied: boolean;
  /** Whether the owner repairs what a question complains of, or restores it. */
  readonly repairs: boolean;
  /** Whether the owner deletes the journal after the former machine has died. */
  readonly forgets: boolean;
  /** The answer to "Restore them too?". */
  readonly wantsOneTime: boolean;
}

function worldOf({ fate, state, isOccupied }: Case): World {
  const world = new World();
  for (const { folder } of original) world.former.set(folder, { content: "files", data: "live" });
  if (state === "unmounted") world.former.get("/mnt/photos")!.content = "unmounted";
  if (state === "unfinished")
    world.former.set("/mnt/photos", { content: "unfinished", data: "half" });
  for (const release of cachedSite("none", true).releases) {
    const volumes = original
      .filter((volume) => volume.release === release.name)
      .map(({ name }) => name);
    world.archives.set(release.name, { volumes, versions: versionsOf(release) });
  }
  for (const folder of isOccupied ? ["/mnt/photos", "/mnt/big/photos"] : [])
    world.successor.set(folder, { content: "files", data: "foreign" });
  world.isRunning = fate !== "dead";
  if (typeof fate === "number") world.stepsToLive = fate;
  return world;
}

/** One run of the command, in the order of `propose`, `takeOver` and `restoreLost`. */
async function run(given: Case, world: World, journal: Journal, transcript: string[]) {
  const hasPhotos = given.state !== "undeclared";
  const [before, site] = [cachedSite("none", hasPhotos), cachedSite(given.edit, hasPhotos)];
  const answers = {
    "Restore it from its backup?": !given.repairs,
    "Restore them too?": given.wantsOneTime,
    "Is it off, and will it stay off?": true,
  } as Record<string, boolean>;
  const say = (line: string) => void transcript.push(line);
  const ask = (question: string) => (
    say(question),
    Promise.resolve(answers[question.split(" [")[0]!] ? "yes" : "no")
  );
  const context = { site, say, ask };
  const stored = planDataPlaces(before, "home").volumes;
  const transfers = planTransfers(site, ["nuc"], stored);
  if (!journal.exists) {
    const { faults } = planMoves(stored, planDataPlaces(site, "home").volumes, ["nuc"]);
    if (faults.length > 0) throw new UsageError(faults.join("\n"));
    const formers = site.hosts.filter(({ name }) => name === "nuc");
    const running = world.isRunning ? formers : [];
    const paths = [{ release: "photos", path: "/mnt/photos" }];
    const undeclared = planUndeclared(site, transfers, running, claimsOn(running), paths);
    // The model has no folders within folders.
    const optional = undeclared.flatMap(({ folder }) =>
      original
        .filter((volume) => volume.folder.startsWith(folder))
        .map((volume): Transfer => ({ kind: "optional", host: "nuc", folder: volume.folder })),
    );
    const plan = await chooseSources([...transfers, ...optional], world.findings, context);
    journal.write({
      ...plan,
      formers,
      running: running.map(({ name }) => name),
      dead: [],
      installed: {},
      halfWritten: [],
      leftBehind: {},
      damaged: [],
      done: [],
    });
  }
  if (journal.read().running.length > 0 && !world.isRunning)
    journal.write(await giveUpFormer("nuc", journal.read(), transfers, context));
  const sources: VersionSources = {
    stored: new Map(
      before.releases.map((release) => [
        release.name,
        { versions: versionsOf(release), changedAt: 0 },
      ]),
    ),
    declared: versionsOf,
    obstacle: () => Promise.resolve(undefined),
  };
  journal.write({ choices: await chooseBackups(journal.read(), world.backups, context) });
  journal.write({
    versions: await chooseVersions(journal.read(), world.backups, sources, context),
  });
  await handOver(journal, world.steps);
  world.restore(
    journal.read(),
    (release, name) => volumeNamed(site, { name: release }, name)!.folder,
  );
  return transfers;
}

function claimsOn(running: readonly { name: string }[]): Folders {
  const claims = original
    .filter(({ claim }) => claim)
    .map(
      ({ release, name }) => [`${release}/${name}`, { content: "files", restored: false }] as const,
    );
  return new Map(running.map(({ name }) => [name, new Map(claims)]));
}

/** Does what a refusal says. @returns false if it has no advice that this owner knows */
function followAdvice(text: string, given: Case, world: World): boolean {
  if (text.includes("Undo that edit")) given.edit = "none";
  else if (/mount it on either machine|finish the restore/.test(text))
    world.former.set("/mnt/photos", { content: "files", data: "live" });
  else return false;
  return true;
}

async function replace(given: Case) {
  const world = worldOf(given);
  const journal = new Journal(folderWith({}), "home");
  const asked: string[] = [];
  for (let attempt = 0; attempt < 5; attempt++) {
    const transcript: string[] = [];
    try {
      const transfers = await run(given, world, journal, transcript);
      return { world, transfers, replacement: journal.read(), asked: [...asked, ...transcript] };
    } catch (error) {
      asked.push(...transcript);
      if (error instanceof FormerDied) {
        if (given.forgets) journal.remove();
        continue;
      }
      if (!(error instanceof UsageError)) throw error;
      const text = [...transcript, error.message].join("\n");
      expect([world.isStopped, world.isRetired], text).toEqual([false, false]);
      expect(followAdvice(text, given, world), text).toBe(true);
    }
  }
  throw new Error(`the advice leads in a circle:\n${asked.join("\n")}`);
}

const finalCopies = ({ copies }: Replacement) => copies.map(({ folder }) => folder);

const seed = seedOr(124);
const random = new Random(seed);
const flip = () => random.pick([true, false]);
const cases = fates.flatMap((fate) =>
  states.flatMap((state) =>
    edits.map((edit): Case => ({
      fate,
      state,
      edit,
      isOccupied: flip(),
      repairs: flip(),
      forgets: flip(),
      wantsOneTime: flip(),
    })),
  ),
);

test.each(fates)(
  `a former machine that is %s, or survives so many steps (seed ${seed})`,
  async (fate) => {
    for (const given of cases.filter((example) => example.fate === fate)) {
      const title = JSON.stringify(given);
      const { world, transfers, replacement, asked } = await replace(given);
      const dataIn = (folder: string) => world.successor.get(folder)?.data;
      const wasAsked = (question: string) => asked.some((line) => line.startsWith(question));
      for (const { folder } of transfers) {
        expect(["live", "backup"], `${title} ${folder}`).toContain(dataIn(folder));
        expect(world.successor.get(folder)!.content, title).toBe("files");
        // Sound data go back only if the owner has said so.
        const isSound = world.isRunning
          ? !folder.endsWith("photos") || !wasAsked("Restore it") || given.repairs
          : finalCopies(replacement).includes(folder);
        if (isSound && !(given.wantsOneTime && wasAsked("Restore them too?")))
          expect(dataIn(folder), `${title} ${folder}`).toBe("live");
      }
      // Data without a release are copied, or else the occupied folder is left alone.
      const undeclared = original.filter(
        ({ release }) =>
          (release === "wiki" && given.edit === "removal") ||
          (release === "photos" && given.state === "undeclared"),
      );
      for (const { folder, release } of world.isRunning ? undeclared : [])
        expect(dataIn(folder), title).toBe(
          release === "photos" && given.isOccupied ? "foreign" : "live",
        );
      const foreign = [
        ...world.setAside,
        ...[...world.successor].map(([folder, { data }]) => [folder, data]),
      ];
      expect(
        foreign.filter(([, data]) => data === "foreign"),
        title,
      ).toHaveLength(given.isOccupied ? 2 : 0);
      // Croft's own unfinished copy is never offered as data.
      if (!given.isOccupied) expect(wasAsked("The new machine has data"), title).toBe(false);
      expect(replacement.versions, title).toEqual(
        given.edit === "upgrade" ? { db: { db: "docker.io/library/postgres:17" } } : {},
      );
    }
  },
);
