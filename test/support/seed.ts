/**
 * The seed of a sampled test. The suite sets CROFT_TEST_SEED for each file that imports this
 * module, and chooses a new one after each pass. CI and the gate do not, so their samples stay the
 * same.
 */
export const seedOr = (fixed: number): number => Number(process.env["CROFT_TEST_SEED"] ?? fixed);
