import { afterEach, expect, test, vi } from "vitest";
import { describeFailure } from "../../provider/ssh/errors";
import { access } from "./support/world";

afterEach(() => void vi.restoreAllMocks());

test.each([
  ["darwin", "connect EHOSTUNREACH 192.168.1.11:22", true],
  ["darwin", "connect ECONNREFUSED 192.168.1.11:22", false],
  ["linux", "connect EHOSTUNREACH 192.168.1.11:22", false],
] as const)("on %s, `%s` names the permission Local Network: %s", (platform, reason, isNamed) => {
  vi.spyOn(process, "platform", "get").mockReturnValue(platform);
  const message = describeFailure({ access, step: "connecting", reason });
  expect(message.includes('"Local Network"')).toBe(isNamed);
});
