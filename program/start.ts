/**
 * Halves the program's start-up time. It must be imported before the SDK. Everything also works without it.
 */
import { setFlagsFromString } from "node:v8";
import { loadLate } from "./late";

// The program ends before V8's optimising compiler has earned its cost.
setFlagsFromString("--no-opt");

const sdk = require.resolve("@pulumi/pulumi");
// The shim loads the compiler: the installed one, or, where a site has none, an old one that the SDK brings along.
for (const unused of [
  "./typescript-shim",
  "@npmcli/arborist",
  "normalize-package-data",
  "./automation",
  "semver",
])
  loadLate(unused, sdk);
// Its messages in sixty languages. English, which it speaks by itself, is not among them.
loadLate("zod/v4/locales", __filename);
