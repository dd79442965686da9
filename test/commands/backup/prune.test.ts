/**
 * What `backup prune` spares. test/components/data/lifecycle/repository-faults.test.ts runs it with
 * the real Borg.
 */
import { expect, test } from "vitest";
import { parseBackup } from "#commands/backup/command";
import { patternsOf, planPrune, type SurveyedRepository } from "#commands/backup/prune-plan";

const [first, second, last] = ["release@wiki@1Z", "release@wiki@2Z", "release@wiki@3Z"];
const part = (key: string, time: string, id = "0123abcd") => `release@wiki_${key}@${time}@${id}`;

/** @param archives each a name, and perhaps "|" and a comment */
const repository = (archives: readonly string[], more = {}): SurveyedRepository => ({
  ...{ host: "nuc", id: "0123abcdef", expired: [first, second], shrunk: [], lastSnapshot: "" },
  archives: archives
    .map((archive) => archive.split("|"))
    .map(([name = "", comment = ""]) => ({ name, time: "", comment })),
  ...more,
});

test.each<[string, string[], object, string[]]>([
  ["is clean", [`${last}|version db 1`], {}, [first, second]],
  ["has killed a container", [`${last}|db was killed`], {}, [first]],
  ["is incomplete", [last, part("_incomplete", "3Z")], {}, [first]],
  ["lacks its dump", [last, part("_unclean", "3Z")], {}, [first]],
  ["is marked as shrunk", [last, part("_shrunk", "3Z")], {}, []],
  ["has shrunk by its host's note", [last], { shrunk: ["release@wiki"] }, []],
])("if the last backup %s", (_, newest, more, backups) =>
  expect(planPrune([repository([first, second, ...newest], more)])).toMatchObject([
    { backups, leftovers: [] },
  ]),
);

test("a host keeps its last snapshot of the cluster", () => {
  const more = { expired: ["nuc-1", "nuc-2"], lastSnapshot: "nuc-2" };
  expect(planPrune([repository(["nuc-1", "nuc-2", "nuc-3"], more)])[0]!.backups).toEqual(["nuc-1"]);
});

test("a part in another repository goes only with its backup, and stays if that is unknown", () => {
  const going = [
    part("db", "1Z"),
    part("db", "0Z"),
    "release@_wiki@running@4Z",
    "nas-1.checkpoint",
  ];
  const staying = [part("db", "2Z"), part("db", "3Z"), part("db", "1Z", "99999999"), "state@1"];
  const node = repository([...going, ...staying], { id: "fedcba9876" });
  const main = repository([first, `${second}@upgrade`, last, "nuc-1"]);
  expect(planPrune([node, main])[0]).toEqual({ lines: [], backups: [], leftovers: going });
  expect([node, main].map(({ archives }) => patternsOf(archives))).toEqual([
    [],
    ["release@wiki@*Z", "{hostname}-*"],
  ]);
});

test("the command line", () =>
  expect(parseBackup(["prune", "--stack", "home", "--yes"])).toEqual({
    stack: "home",
    prune: { yes: true },
  }));
