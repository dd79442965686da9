import { writePart } from "../../../bench/page";

export { machine } from "../../../bench/page";

/** Prints what a test has measured. With the suite's `--record`, it also becomes a section of docs/benchmarks.md. */
export async function reportFigures(title: string, text: string): Promise<void> {
  console.log(`## ${title}\n\n${text}`);
  const page = process.env["CROFT_TEST_BENCHMARKS"];
  if (page) await writePart(title, text, page);
}
