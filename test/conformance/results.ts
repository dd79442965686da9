import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";

export interface Result {
  readonly passed: boolean;
  /** Why it has not passed. */
  readonly cause?: string;
  readonly seconds: number;
}

/** By the test's full name. */
export type Results = Readonly<Record<string, Result>>;

export const readResults = (path: string): Results =>
  existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as Results) : {};

export function writeResults(path: string, results: Results): void {
  writeFileSync(`${path}.new`, `${JSON.stringify(results, undefined, 2)}\n`);
  renameSync(`${path}.new`, path);
}

/** What is used of an entry in the JSON report of Ginkgo, Kubernetes' test framework. */
export interface SpecReport {
  readonly LeafNodeType: string;
  readonly ContainerHierarchyTexts: readonly string[] | null;
  readonly LeafNodeText: string;
  readonly State: string;
  /** In nanoseconds. */
  readonly RunTime: number;
  readonly Failure?: { readonly Message: string };
}

/**
 * The tests that have ended by themselves. Ginkgo also lists those that were not selected, as
 * skipped without a reason. A test that skips itself has not passed.
 */
export function resultsOf(specs: readonly SpecReport[]): Results {
  const hasEnded = ({ LeafNodeType, State, Failure }: SpecReport) =>
    LeafNodeType === "It" && State !== "interrupted" && (State === "passed" || Failure?.Message);
  const entries = specs.filter(hasEnded).map((spec) => {
    const name = [...(spec.ContainerHierarchyTexts ?? []), spec.LeafNodeText].join(" ");
    const seconds = Math.round(spec.RunTime / 1e9);
    const cause = `${spec.State}: ${spec.Failure?.Message.replace(/\s+/g, " ").slice(0, 300)}`;
    const passed = spec.State === "passed";
    return [name, { passed, seconds, ...(!passed && { cause }) }] as const;
  });
  return Object.fromEntries(entries);
}

export function renderCounts(tests: readonly string[], results: Results): string {
  const count = (passed?: boolean) =>
    tests.filter((test) => results[test]?.passed === passed).length;
  return `${count(true)} passed, ${count(false)} failed, ${count()} not run`;
}

/** Each failed test with its cause, and the counts. */
export function renderReport(tests: readonly string[], results: Results): string {
  const failed = tests.filter((name) => results[name]?.passed === false);
  const lines = failed.map((name) => `${name}\n  ${results[name]?.cause}`);
  return [...lines, renderCounts(tests, results)].join("\n");
}
