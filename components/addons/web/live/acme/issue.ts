import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import { readyControlPlane } from "#components/kubernetes/live/membership/members";
import { nodeConstants } from "#components/kubernetes/live/shell";
import { certificateLabel, certificateList, renewalFolder } from "../certificates";
import { observeCertificate } from "./observe";
import type { WantedCertificate } from "./inputs";

export const script = shellScripts(__dirname, "issue.sh", {
  ...nodeConstants,
  LABEL: certificateLabel,
  LIST: certificateList,
  FOLDER: renewalFolder,
});
const LIST = script("list_certificates");
const GET = script("get_certificate");

/** The certificates of other web apps may be issued first, and each takes some ten seconds. */
const issueSeconds = 900;

/** lego waits up to an hour for slow DNS providers, and then reports what it was waiting for. */
const wildcardSeconds = 4000;

/** @returns what kubectl prints for `certificateList`; undefined if no API answers */
export async function listCertificates(
  reader: Reader,
  members: WantedCertificate["members"],
): Promise<string | undefined> {
  const results = await firstThenOthers(
    members.filter(({ offline }) => offline !== true),
    (access) => reader.probe(access, { text: LIST }).catch(() => undefined),
    (answer) => answer?.code === 0,
  );
  const answer = results.find((answer) => answer?.code === 0);
  return answer && (answer.facts["list"] ?? "");
}

/**
 * Requests a certificate, unless the cluster has it. A CA issues only a few for the same names in a
 * week.
 */
export async function ensureCertificate(
  session: Session,
  wanted: WantedCertificate,
): Promise<void> {
  const { members, secret, hostname, server } = wanted;
  const list = (await listCertificates(session, members)) ?? "";
  const live = observeCertificate({ ...wanted, standing: "" }, list);
  if (live?.hostname === hostname && live.server === server && live.standing === "in time") return;
  const through = await readyControlPlane(session, members);
  const vars = { place: secret, hostname };
  const timeoutSeconds = hostname.startsWith("*") ? wildcardSeconds : issueSeconds;
  await session.run(through, { text: GET, vars }, { timeoutSeconds });
}
