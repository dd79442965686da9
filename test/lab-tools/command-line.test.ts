import { expect, test } from "vitest";
import { UsageError } from "../../commands/command-line";
import { parseCommandLine } from "../../lab/command-line";
import { refuseArguments } from "../../lab/commands/command";
import { down } from "../../lab/commands/down";
import { shell } from "../../lab/commands/shell";

const plain = { command: "up", stack: "lab", words: [], rest: [] };

test.each([
  ["", plain],
  ["down", { ...plain, command: "down" }],
  ["--stack pi", { ...plain, stack: "pi" }],
  ["status --stack=pi", { ...plain, command: "status", stack: "pi" }],
  ["fault crash node1 node2", { ...plain, command: "fault", words: ["crash", "node1", "node2"] }],
  [
    "shell node1 -- ls --stack x",
    { ...plain, command: "shell", words: ["node1"], rest: ["ls", "--stack", "x"] },
  ],
  ["fault --help", { ...plain, command: "help", words: ["fault"] }],
])("lab %s", (line, expected) => {
  expect(parseCommandLine(line.split(" ").filter(Boolean))).toEqual(expected);
});

test.each([
  ["--wrong", "unknown option --wrong"],
  ["--stack", "--stack takes a name of lower-case letters, digits and dashes"],
  ["--stack ../x", "--stack takes a name of lower-case letters, digits and dashes"],
  ["--stack -x", "--stack takes a name of lower-case letters, digits and dashes"],
])("lab %s is refused", (line, message) => {
  const parse = () => parseCommandLine(line.split(" "));
  expect(parse).toThrow(UsageError);
  expect(parse).toThrow(message);
});

// `npm run lab down --stack home` starts the program with "down home", and with "--stack=home" with "down" alone.
test.each([["down", "home"], ["down"]])(
  "a stack that npm has taken is refused (%s)",
  (...words) => {
    const parse = () => parseCommandLine(words, "up", { npm_config_stack: "home" });
    expect(parse).toThrow(UsageError);
    expect(parse).toThrow("write `--` before `--stack`");
  },
);

test("a command that takes no words refuses them, also those after --", () => {
  expect(() => refuseArguments(down, { words: ["home"], rest: [] })).toThrow(UsageError);
  expect(() => refuseArguments(down, { words: [], rest: ["home"] })).toThrow(
    'down takes no words, but got "home"',
  );
  refuseArguments(down, { words: [], rest: [] });
  refuseArguments(shell, { words: ["node1"], rest: ["ls"] });
});
