import { backupConstants, releaseSeries } from "../../components/backups/live/places";
import { planBackups } from "../../components/backups/plan";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { rows } from "../../provider/text";
import type { SiteContext } from "../site";

const ACCEPT = shellScripts(
  __dirname,
  "../../components/backups/live/sizes.sh",
  backupConstants,
)("accept_sizes");

/** Clears the warnings about backups that have shrunk. */
export async function acceptSizes({ site, session, say }: SiteContext): Promise<boolean> {
  const present = planBackups(site).filter(({ host }) => host.state === "present");
  const accepted = await Promise.all(
    present.map(async ({ host }) => {
      const { stdout } = await session.run(accessOf(host), { text: ACCEPT });
      return rows(stdout).map((note) =>
        note === "host" ? host.name : note.replace(releaseSeries, "release "),
      );
    }),
  );
  const names = accepted.flat();
  say(
    names.length === 0
      ? "No backup has shrunk."
      : `Accepted the smaller backups of ${names.join(", ")}.`,
  );
  return true;
}
