import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

export const git = (checkout: string, ...args: string[]): string =>
  execFileSync("git", args, { cwd: checkout, encoding: "utf8", stdio: "pipe" });

/** The files of a checkout that Git does not ignore, committed or not. */
export const filesOf = (checkout: string): string[] =>
  git(checkout, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
    .split("\0")
    .filter((file) => file !== "" && existsSync(join(checkout, file)))
    .sort();
