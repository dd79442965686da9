import { defineConfig } from "vitest/config";
import { SkippedReporter } from "./test/run/skipped-reporter.mjs";

export default defineConfig({
  test: {
    reporters: ["default", new SkippedReporter()],
    projects: [
      {
        test: {
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: ["test/lab/**", "test/kernel/**"],
          pool: "forks",
          // Half of the files wait for an engine or an sshd: a worker for each core, where the default leaves one free.
          // Two engines at a time take longer each.
          maxWorkers: "100%",
          testTimeout: 120_000,
          hookTimeout: 120_000,
        },
      },
      {
        // One file after another on the same hosts: each leaves the site as it found it.
        test: {
          name: "lab",
          include: ["test/lab/**/*.test.ts"],
          pool: "forks",
          fileParallelism: false,
          testTimeout: 1_200_000,
          hookTimeout: 2_400_000,
        },
      },
      {
        // An emulated machine takes minutes for what others do in seconds.
        test: {
          name: "kernel",
          include: ["test/kernel/**/*.test.ts"],
          pool: "forks",
          fileParallelism: false,
          testTimeout: 7_200_000,
          hookTimeout: 7_200_000,
        },
      },
    ],
  },
});
