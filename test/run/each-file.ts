/**
 * Runs before each file of unit tests. They share a process and its modules, so nothing of one may
 * be left for the next.
 */
import { afterAll, vi } from "vitest";
import { registerCleanup } from "../support/cleanup";

registerCleanup();

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});
