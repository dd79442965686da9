import { afterAll } from "vitest";

const acts: (() => void | Promise<void>)[] = [];

/**
 * Must be called while the test file is collected, since an afterAll inside a hook or a test never
 * runs.
 */
export function registerCleanup(): void {
  afterAll(async () => {
    for (const act of acts.splice(0).reverse()) await act();
  });
}

registerCleanup();

/** Cleans up after the test file, the last act first. May be called anywhere. */
export function afterFile(act: () => void | Promise<void>): void {
  acts.push(act);
}
