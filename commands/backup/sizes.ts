import { backupConstants, releaseSeries } from "../../components/data/backups/live/places";
import { planBackups } from "../../components/data/backups/plan";
import { planReleaseBackups } from "../../components/data/backups/plan-releases";
import { allArchivesOf } from "../../components/data/recovery/archives";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { rows } from "../../provider/text";
import type { SiteContext } from "../site";
import { deleteArchives, writtenRepositories } from "./deleting";

const ACCEPT = shellScripts(
  __dirname,
  "../../components/data/backups/live/sizes.sh",
  backupConstants,
)("accept_sizes");

/** Clears the warnings about backups that have shrunk. */
export async function acceptSizes(context: SiteContext): Promise<boolean> {
  const { site, session, say } = context;
  const marked = await removeMarks(context);
  const present = planBackups(site).filter(({ host }) => host.state === "present");
  const accepted = await Promise.all(
    present.map(async ({ host }) => {
      const { stdout } = await session.run(accessOf(host), { text: ACCEPT });
      return rows(stdout).map((note) =>
        note === "host" ? host.name : note.replace(releaseSeries, "release "),
      );
    }),
  );
  const names = [...new Set([...accepted.flat(), ...marked])];
  say(
    names.length === 0
      ? "No backup has shrunk."
      : `Accepted the smaller backups of ${names.join(", ")}.`,
  );
  return true;
}

/**
 * Deletes the archives that mark the backups of releases as shrunk.
 * @returns "release NAME" for each
 */
async function removeMarks(context: SiteContext): Promise<string[]> {
  const leader = planReleaseBackups(context.site)?.by.host;
  const releases = [];
  for (const by of writtenRepositories(context.site).filter(({ host }) => host === leader)) {
    const names = (await allArchivesOf(by, context)).map(({ name }) => name);
    const marks = names.filter((name) => name.includes("__shrunk@"));
    if (marks.length > 0) await deleteArchives(by, marks, context);
    releases.push(...marks.map((name) => name.split("_")[0]!.replace("@", " ")));
  }
  return releases;
}
