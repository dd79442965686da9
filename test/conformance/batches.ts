/**
 * Starting the tests' program takes seconds, and an interruption loses the results of the batches
 * that are running.
 */
const batchSize = 8;

/** Most tests wait for the cluster most of the time. */
const atOnce = 4;

/**
 * Runs tests in batches, several at a time, and then those alone that need the whole cluster.
 * @throws the first error of a batch, when the others that were running have ended
 */
export async function runInBatches(
  tests: readonly string[],
  runBatch: (tests: readonly string[]) => Promise<void>,
): Promise<void> {
  const drain = async (queue: string[], workers: number) => {
    const work = async () => {
      try {
        while (queue.length > 0) await runBatch(queue.splice(0, batchSize));
      } finally {
        queue.length = 0;
      }
    };
    for (const worker of await Promise.allSettled(Array.from({ length: workers }, work)))
      if (worker.status === "rejected") throw worker.reason;
  };
  const isSerial = (name: string) => name.includes("[Serial]");
  await drain(
    tests.filter((name) => !isSerial(name)),
    atOnce,
  );
  await drain(tests.filter(isSerial), 1);
}
