import { shellScripts } from "#provider/shell-file";
import { rows, words } from "#provider/text";
import { backupConstants } from "./places";

/** The functions of server.sh. */
export const serverScript = shellScripts(__dirname, "server.sh", {
  ...backupConstants,
  CATALOGS_FOLDER: "/run/croft-catalogs",
});

/**
 * Who has left a lock behind: "process 99 of nas". Croft never breaks it, since a machine outside
 * the inventory may be alive.
 * @param reports the output of `absent_holders` on each present host that has the repository's
 * folder; undefined for a silent one
 * @returns undefined if the holder may run on one of them
 */
export function staleHolder(reports: readonly (string | undefined)[]): string | undefined {
  const absent = rows(reports[0]).find((row) =>
    reports.every((report) => rows(report).includes(row)),
  );
  const [host, pid] = words(absent);
  return host && `process ${pid} of ${host.replace(/@\d+$/, "")}`;
}

export const breakLockAdvice = (server: string, folder: string) =>
  `If no other machine writes there, run \`borg break-lock ${folder}\` as root on ${server}.`;
