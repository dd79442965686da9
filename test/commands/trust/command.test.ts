import { expect, test } from "vitest";
import { parseTrust } from "#commands/trust/command";

const print = `SHA256:${"a".repeat(43)}`;

test("options and hosts may be in any order, and an option can name a host as well", () => {
  const args = ["node2", "--stack=lab", "--replace", "node1", "--fingerprint", `node3=${print}`];
  expect(parseTrust(args)).toEqual({
    stack: "lab",
    hosts: ["node2", "node1", "node3"],
    replace: ["node1"],
    fingerprints: new Map([["node3", print]]),
  });
});

test.each([
  [[], "--stack is missing"],
  [["--stack"], "--stack needs a value"],
  [["--stack", "--replace", "a"], "--stack needs a value"],
  [["--stack", "lab", "--yes"], "--yes is unknown; write one of --fingerprint, --replace, --stack"],
  [["--stak", "lab"], "--stak is unknown; did you mean --stack?"],
  [
    ["--stack", "lab", "--fingerprint", "node1"],
    "--fingerprint node1 is invalid; write HOST=SHA256:... as `ssh-keygen -l` prints it",
  ],
  [
    ["--stack", "lab", "--fingerprint", "node1=MD5:aa:bb"],
    "--fingerprint node1=MD5:aa:bb is invalid; write HOST=SHA256:... as `ssh-keygen -l` prints it",
  ],
])("%j is refused", (args, message) => {
  expect(() => parseTrust(args)).toThrow(message);
});
