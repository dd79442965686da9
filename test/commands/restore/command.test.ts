import { expect, test } from "vitest";
import { parseRestore } from "#commands/restore/command";

test("a command line", () => {
  expect(parseRestore(["--stack", "home"])).toEqual({ stack: "home", cluster: false, yes: false });
  const args = "--stack home gw /etc/nginx --at 2026-11-30 --to /tmp/x --yes".split(" ");
  expect(parseRestore(args)).toEqual({
    stack: "home",
    host: "gw",
    path: "/etc/nginx",
    at: "2026-11-30",
    to: "/tmp/x",
    cluster: false,
    yes: true,
  });
});

test("a release, as it was at some time", () =>
  expect(parseRestore("--release wiki --stack home --at 2026".split(" "))).toEqual({
    stack: "home",
    release: "wiki",
    at: "2026",
    cluster: false,
    yes: false,
  }));

test.each([
  ["--stack home --release wiki gw --cluster --to /tmp", /leave out --cluster$/],
  ["--stack home --release wiki --to /tmp", /need a path/],
  ["--stack home --release wiki db --list --to /tmp", /leave out --to$/],
  ["--stack home --release wiki db/../other", /is not a plain path/],
  ["--stack home gw --list", /add --release RELEASE/],
  ["gw", /--stack is missing/],
  ["--stack home gw etc", /^etc is not an absolute path/],
  ["--stack home gw /etc/../home", /not an absolute path/],
  ["--stack home gw /etc --to x", /^x is not an absolute path/],
  ["--stack home gw /etc /home", /^\/home: name one path at a time/],
  ["--stack home gw --at 2026", /none is given/],
  ["--stack home gw --cluster", /leave out gw/],
  [
    "--stack home --force",
    /^--force is unknown; write one of --at, --cluster, --fetch-copy, --from-copy, --list, --release, --skip-repository, --stack, --to, --yes$/,
  ],
])("refused: %s", (line, reason) => {
  expect(() => parseRestore(line.split(" "))).toThrow(reason);
});
