import { expect, test } from "vitest";
import { parseRollback } from "#commands/rollback/command";
import { pathsToRestore } from "#commands/rollback/paths";
import type { OpenBackup } from "#components/data/recovery/contents";
import { planContainers } from "#components/releases/containers/containers";

const volumes = {
  "/a": { path: "/srv/a" },
  "/b": { path: "/srv/b" },
  "/c": { path: "/srv/films" },
};
const programs = planContainers({ app: { image: "x.invalid/app:1", host: "node1", volumes } });
const release = { name: "app", namespace: "app", values: {}, pages: [], programs };
const backup = {
  volumes: ["/srv/a", "/srv/b", "/srv/films", "/srv/removed", "db"].map((name) => ({
    name,
    isLive: name === "/srv/films",
  })),
} as OpenBackup;

test("a rollback asks about each `stopped` path that is still mounted, until it gets an answer", async () => {
  const [answers, questions] = [["", "no", "Y"], [] as string[]];
  const ask = (question: string) => (questions.push(question), Promise.resolve(answers.shift()!));
  expect(await pathsToRestore(release, backup, { yes: false }, { say: () => {}, ask })).toEqual([
    "/srv/b",
  ]);
  expect(questions).toEqual(["a", "a", "b"].map((name) => `Restore /srv/${name} too? [yes, no] `));
});

test("an option decides instead, and only one may be given", () => {
  const parsed = (...options: string[]) => parseRollback(["app", "--stack", "home", ...options]);
  expect(
    [[], ["--with-paths"], ["--without-paths"]].map((flags) => parsed(...flags).withPaths),
  ).toEqual([undefined, true, false]);
  expect(() => parsed("--with-paths", "--without-paths")).toThrow("leave out one");
});
