import { withOwnSite } from "./files";
import type { Result } from "./results";

/** What a run of the suite does to the machine. */
export interface Workbench {
  /** Whether the lab is up, with an empty preview. */
  isLabConverged(): Promise<boolean>;
  /** @throws Error if it does not come up */
  createLab(): Promise<void>;
  /** Removes the labs of this checkout and of its tests, and undoes the tests' edits of inventories. */
  cleanUp(options: { readonly keepLab: boolean }): Promise<void>;
  test(file: string): Promise<Result>;
  record(file: string, result: Result): void;
}

/** Runs the files one after the other. Each finds the machine as it expects it, whatever the one before has done. */
export async function runFiles(files: readonly string[], bench: Workbench): Promise<void> {
  for (const file of files) {
    const needsLab = !withOwnSite.has(file);
    if (!needsLab) await bench.cleanUp({ keepLab: false });
    else if (!(await bench.isLabConverged())) {
      await bench.cleanUp({ keepLab: false });
      await bench.createLab();
    }
    const result = await bench.test(file);
    bench.record(file, result);
    // A failed test may leave what no preview shows, such as a blocked link or a namespace.
    await bench.cleanUp({ keepLab: needsLab && result.passed });
  }
  await bench.cleanUp({ keepLab: false });
}
