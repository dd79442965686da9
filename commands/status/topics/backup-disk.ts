import {
  askedFor,
  type Problem,
  type Questions,
  type Survey,
} from "../../../components/health/topic";
import { mountCheck, parseUnmounted } from "../../../components/volumes/live/mount-check";
import type { Host, Site } from "../../../inventory/site";

export function diskQuestions({ backups }: Site, { name }: Host): Questions {
  const to = backups?.to;
  return to && "folder" in to && to.host === name ? { backupDisk: mountCheck([to.folder]) } : {};
}

/** Whether the backup server lacks the disk with the repositories. */
export const diskProblems = (survey: Survey): Problem[] =>
  askedFor(survey, "backupDisk").flatMap(({ host: { name }, answer }) =>
    parseUnmounted(answer?.stdout).map(({ mountPoint, folder }) => ({
      subject: name,
      problem: `no backup can be made or restored, since ${mountPoint} holds ${folder} and is in /etc/fstab, but is not mounted`,
      advice: `Connect the disk, and run \`mount ${mountPoint}\` on ${name}.`,
    })),
  );
