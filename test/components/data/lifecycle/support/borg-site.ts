import { appendFileSync } from "node:fs";
import { restore } from "#commands/restore/restore";
import { renderBackupScript } from "#components/data/backups/render";
import type { BackupMode } from "#components/data/backups/schema";
import type { Call } from "./simulated-host";
import { SimulatedSite } from "./simulated-site";

/** A SimulatedSite with the real Borg. Like a database, its release writes when it stops. */
export async function borgSite(
  before: Record<string, string> = {},
  modes?: (root: string) => Record<string, BackupMode>,
) {
  const site = new SimulatedSite(
    { "volumes/web/db/data/table": "row\n", "volumes/web/files/data/a b/photo": "photo" },
    before,
    modes,
  );
  const { cluster, files: host } = site;
  const user = site.actor("user");
  const sh = (text: string) => user.sh(text);
  const stops = { count: 0 };
  cluster.onStop = () => {
    stops.count += 1;
    appendFileSync(`${site.root}/volumes/web/db/data/table`, "closed\n");
  };
  host.write("night.sh", host.moved(renderBackupScript({ folders: [] }, [])));
  host.write("croft/backup-check.sh", "");
  await sh("borg init --encryption none node1");
  const context = site.context(user);
  const { lines } = user;
  return {
    ...{ site, cluster, host, sh, lines, context, stops },
    night: () => sh("sh night.sh config.yaml"),
    /** Without their times, and without drafts. */
    archives: async (repository = "node1") =>
      (await sh(`borg list --short ${repository}`)).replace(
        /^release@_.*\n|@[^@\n]*Z(@[\da-f]{8})?/gm,
        "",
      ),
    backUp: () => site.backUp(user),
    bringBack: (yes = true) => site.restore(user, { yes }),
    list: () =>
      restore({ stack: "home", cluster: false, yes: true }, context).then(() =>
        lines.slice(-2).join("\n"),
      ),
    /** From now on, intercepts the commands that match, and no others. */
    on(
      pattern: RegExp,
      act: (call: Call) => ReturnType<SimulatedSite["intercept"]> = () => undefined,
    ) {
      site.intercept = (call) => (pattern.test(call.line.join(" ")) ? act(call) : undefined);
    },
  };
}

/** Borg's copy of the stopped release. */
export const lastCopy = /^borg create.*(@still|::release@page@)/s;
