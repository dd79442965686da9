import { expect } from "vitest";
import type { Report } from "#commands/status/report";
import type { LabSite } from "./site";

/** The report of `npx croft status`, whose exit status must agree with it. */
export async function statusOf(
  site: LabSite,
  ...variables: readonly string[]
): Promise<Report & { readonly problems: readonly string[] }> {
  const command = ["node", "dist/program/croft.js", "status", "--stack", site.stack, "--json"];
  const { code, stdout, stderr } = await site.run("env", [...variables, ...command], 300);
  expect(stdout, stderr).toMatch(/^\{/);
  const report = JSON.parse(stdout) as Report;
  expect(code, stdout).toBe(report.attention.length === 0 ? 0 : 1);
  const problems = report.attention.map(({ subject, problem }) => `${subject}: ${problem}`);
  return { ...report, problems };
}
