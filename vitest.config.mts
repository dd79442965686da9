import { readdirSync, readFileSync } from "node:fs";
import { defineConfig } from "vitest/config";
import { needsLinux } from "./test/run/linux-only";
import { slowIntegrationTests } from "./test/run/suite/slow-integration";
import { SkippedReporter } from "./test/run/skipped-reporter.mjs";

const files = readdirSync("test", { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".test.ts") && !/^(lab|kernel)\//.test(file))
  .map((file) => `test/${file}`);

const containing = (pattern: RegExp) =>
  files.filter((file) => pattern.test(readFileSync(file, "utf8")));

/** An integration test is one that asks for a prerequisite with `has(...)` or `needs(...)`. */
const integration = containing(/support\/prerequisites"/);
const slow = Object.keys(slowIntegrationTests).map((name) => `test/${name}.test.ts`);
/**
 * These need nothing but time, and run with the integration tests: they try every case of a kind,
 * or compile and run a user's project.
 */
const sweeps = [
  "inventory/mutations",
  "inventory/properties",
  "components/any-site",
  "sdk/library",
].map((name) => `test/${name}.test.ts`);
const units = files.filter((file) => !integration.includes(file) && !sweeps.includes(file));
const withoutLinux = process.platform === "linux" ? [] : units.filter(needsLinux);
const runnable = units.filter((file) => !withoutLinux.includes(file));
/** These replace modules, so they cannot share them with other files. */
const mocking = containing(/\bvi\.mock\(/).filter((file) => runnable.includes(file));

/** A worker for each core, where the default leaves one free. */
const onWorkstation = {
  pool: "forks" as const,
  maxWorkers: "100%",
  // Pulumi's mocks make so many short-lived objects that collecting them took a fifth of the time.
  execArgv: ["--max-semi-space-size=64"],
  testTimeout: 120_000,
  hookTimeout: 120_000,
};

/** package.json maps these imports to the build, and tests run the sources. */
const resolve = { alias: [{ find: /^#(.*)/, replacement: `${import.meta.dirname}/$1.ts` }] };

/** A line for each of the unit tests' files would bury the result. */
const reporter = process.env["npm_lifecycle_event"] === "test:unit" ? "dot" : "default";

export default defineConfig({
  test: {
    reporters: [reporter, new SkippedReporter(withoutLinux)],
    projects: [
      {
        resolve,
        test: {
          name: "unit",
          include: runnable.filter((file) => !mocking.includes(file)),
          setupFiles: ["test/run/each-file.ts"],
          ...onWorkstation,
          // Loading the modules anew for each file takes longer than the tests.
          isolate: false,
        },
      },
      { resolve, test: { name: "unit-isolated", include: mocking, ...onWorkstation } },
      {
        resolve,
        test: {
          name: "integration",
          include: [...integration.filter((file) => !slow.includes(file)), ...sweeps],
          ...onWorkstation,
        },
      },
      { resolve, test: { name: "slow-integration", include: slow, ...onWorkstation } },
      {
        // One file after another on the same hosts: each leaves the site as it found it.
        resolve,
        test: {
          name: "lab",
          include: ["test/lab/**/*.test.ts"],
          setupFiles: ["test/run/suite/on-failure.mts"],
          pool: "forks",
          fileParallelism: false,
          testTimeout: 2_400_000,
          hookTimeout: 2_400_000,
        },
      },
      {
        // An emulated machine takes minutes for what others do in seconds.
        resolve,
        test: {
          name: "kernel",
          include: ["test/kernel/**/*.test.ts"],
          setupFiles: ["test/run/suite/on-failure.mts"],
          pool: "forks",
          fileParallelism: false,
          testTimeout: 7_200_000,
          hookTimeout: 7_200_000,
        },
      },
    ],
  },
});
