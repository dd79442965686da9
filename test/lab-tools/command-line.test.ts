import { expect, test } from "vitest";
import { UsageError } from "../../commands/command-line";
import { parseCommandLine } from "../../lab/command-line";
import { refuseArguments } from "../../lab/commands/command";
import { down } from "../../lab/commands/down";
import { shell } from "../../lab/commands/shell";

const plain = { command: "up", stack: "lab", positionals: [], rest: [] };

test.each([
  ["", plain],
  ["down", { ...plain, command: "down" }],
  ["--stack pi", { ...plain, stack: "pi" }],
  ["status --stack=pi", { ...plain, command: "status", stack: "pi" }],
  [
    "fault crash node1 node2",
    { ...plain, command: "fault", positionals: ["crash", "node1", "node2"] },
  ],
  [
    "shell node1 -- ls --stack x",
    { ...plain, command: "shell", positionals: ["node1"], rest: ["ls", "--stack", "x"] },
  ],
  ["fault --help", { ...plain, command: "help", positionals: ["fault"] }],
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

// `npm run lab down --stack home` starts the script with "down home", and with "--stack=home" with
// "down" alone.
test.each([["down", "home"], ["down"]])(
  "a stack that npm has taken is refused (%s)",
  (...positionals) => {
    const parse = () => parseCommandLine(positionals, "up", { npm_config_stack: "home" });
    expect(parse).toThrow(UsageError);
    expect(parse).toThrow("write `--` before `--stack`");
  },
);

test("a command that takes no arguments refuses them, also those after --", () => {
  expect(() => refuseArguments(down, { positionals: ["home"], rest: [] })).toThrow(UsageError);
  expect(() => refuseArguments(down, { positionals: [], rest: ["home"] })).toThrow(
    'down takes no arguments, but got "home"',
  );
  refuseArguments(down, { positionals: [], rest: [] });
  refuseArguments(shell, { positionals: ["node1"], rest: ["ls"] });
});
