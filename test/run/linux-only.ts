/** Which unit tests `npm test` skips on other systems than Linux. */
import { readFileSync } from "node:fs";
import { withHelpers } from "./helpers";

/**
 * The hosts' scripts are written for Linux and its tools, so a test that starts a process or reads
 * /proc counts. One that does so only through the code under test says "Needs Linux" in a comment.
 */
const sign = /"node:child_process"|"\/proc\/|Needs Linux/;

/** Whether a test file needs Linux, by itself or by the helpers in test/ that it imports. */
export const needsLinux = (file: string): boolean =>
  withHelpers(file).some((path) => sign.test(readFileSync(path, "utf8")));
