import { type Fixture, fixtureOf, type Needs, type SuiteFile } from "./files";

/** A copy of the checkout that runs one file at a time. */
export interface Lane {
  /** Whether this fixture is up with an empty preview, and the last file on it has passed. */
  has(fixture: Fixture): Promise<boolean>;
  /** @throws Error if it does not come up */
  create(fixture: Fixture): Promise<void>;
  /** Removes its labs. */
  clear(): Promise<void>;
  /** Runs a file, and records the result. */
  test(file: SuiteFile): Promise<void>;
}

/**
 * Runs the files without a site and the light sites two at a time, and then the fixtures and heavy
 * sites alone. Each file finds the machine as it expects it, whatever the one before has done. The
 * first lane has the fixtures, and keeps its last lab.
 * @param mayStart asked before each file; one that has begun runs to its end
 */
export async function runFiles(
  files: readonly SuiteFile[],
  [first, second]: readonly [Lane, Lane],
  mayStart: () => boolean = () => true,
): Promise<void> {
  const needing = (wanted: Needs) => files.filter(({ needs }) => needs === wanted);
  /** Takes files from the queues until they are empty. */
  async function drain(lane: Lane, ...queues: readonly SuiteFile[][]): Promise<void> {
    for (const queue of queues)
      while (queue.length > 0 && mayStart()) await runOn(lane, queue.shift()!);
  }
  const light = [...needing("tools"), ...needing("own")];
  const small = needing("small");
  // The fixture of an earlier call must not share the machine with the second lane.
  if (light.length === 0 && small.length > 0 && mayStart()) await first.clear();
  const lanes = await Promise.allSettled([
    drain(first, light),
    drain(second, small, light).then(() => second.clear()),
  ]);
  for (const lane of lanes) if (lane.status === "rejected") throw lane.reason;
  await drain(first, needing("cluster"), needing("ceph"), needing("alone"));
}

async function runOn(lane: Lane, file: SuiteFile): Promise<void> {
  const fixture = fixtureOf(file);
  if (fixture === undefined || !(await lane.has(fixture))) {
    await lane.clear();
    if (fixture !== undefined) await lane.create(fixture);
  }
  await lane.test(file);
}
