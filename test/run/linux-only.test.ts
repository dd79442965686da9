import { expect, test } from "vitest";
import { needsLinux } from "./linux-only";

test.each([
  ["reads /proc itself", "test/provider/guard.test.ts", true],
  ["runs a host's script through a helper", "test/components/kubernetes/cni.test.ts", true],
  ["says so", "test/lab-tools/toolchain.test.ts", true],
  ["is pure", "test/commands/init/plan.test.ts", false],
])("whether a file needs Linux that %s", (_, file, expected) =>
  expect(needsLinux(file)).toBe(expected),
);
