import { expect, test } from "vitest";
import { copyOf } from "#components/data/backups/health/copy";
import type { Answer } from "#provider/kind";
import { siteOf, stackDocument } from "../../support/stacks";
import { ago, answer, DAY, now } from "./answers";

/** @param facts absent if the host that copies is offline */
function judged(facts?: Answer["facts"]): string[] {
  const document = stackDocument("lab");
  if (facts === undefined) document.hosts["node3"]!["state"] = "offline";
  const copyTo = { endpoint: "https://s3.example.com", bucket: "vault" };
  const site = siteOf({ ...document, backups: { to: "node3:/srv/kept", copyTo } });
  const host = site.hosts.find(({ name }) => name === "node3")!;
  const answered = facts
    ? [{ host, answers: { backupCopy: answer(facts) }, between: [now, now] as const }]
    : [];
  const survey = { stack: "lab", site, now: new Date(now * 1000), answered, unreachable: [] };
  const { summary, problems } = copyOf(survey);
  return [summary, ...problems.map(({ subject, problem }) => `${subject}: ${problem}`)];
}

const since = ago(30 * DAY);
const none = "; not copied to the bucket yet";
test.each<[Answer["facts"] | undefined, ...string[]]>([
  [{ since, newest: ago(47 * 3600) }, "; copied to the bucket 47 hours ago"],
  [
    { since, newest: ago(3 * DAY), failed: "error: the bucket refuses the keys." },
    "; copied to the bucket 3 days ago",
    "node3: the backups have not been copied to the bucket for 3 days; the last copy to the bucket has failed: the bucket refuses the keys.",
  ],
  [{ since: ago(60) }, none, "node3: the backups have no copy in the bucket yet"],
  [{}, none, "node3: the bucket is not set up"],
  [
    undefined,
    "; the age of their copy is unknown",
    "node3: the backups are not copied to the bucket while it is offline",
  ],
])("the status has the age of the copy: %j", (facts, ...lines) =>
  expect(judged(facts)).toEqual(lines),
);
