import { expect, test } from "vitest";
import { makeHostKey } from "#commands/maas/host-key";

// Broken by: taking each key that ssh2 generates. One in 256 begins with a zero byte.
test("every host key has its full length", () => {
  const keys = Array.from({ length: 2000 }, () => makeHostKey().pinned.split(" ")[1]!);
  expect(new Set(keys.map((key) => Buffer.from(key, "base64").length))).toEqual(new Set([51]));
});
