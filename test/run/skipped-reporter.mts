import { relative } from "node:path";
import type { Reporter, TestModule } from "vitest/node";

/**
 * Ends a run with the tests that this machine could not run, by what they need. See
 * test/support/prerequisites.ts.
 */
export class SkippedReporter implements Reporter {
  /** @param withoutLinux the files that are not even loaded; see linux-only.ts */
  constructor(private readonly withoutLinux: readonly string[]) {}

  onTestRunEnd(modules: readonly TestModule[]): void {
    const byReason = new Map<string, string[]>();
    if (this.withoutLinux.length > 0) byReason.set("Linux", [...this.withoutLinux]);
    for (const module of modules) {
      const titles = [...module.children.allTests("skipped")].map(({ name }) => name);
      const needs = titles.flatMap((title) => /^needs: (.*)/.exec(title)?.[1] ?? []);
      if (needs.length === 0) continue;
      const reason = [...new Set(needs)].sort().join("; ");
      const count = titles.length - needs.length;
      byReason.set(reason, [
        ...(byReason.get(reason) ?? []),
        `${relative("", module.moduleId)} (${count})`,
      ]);
    }
    for (const [reason, files] of byReason)
      console.log([`Skipped, because they need ${reason}:`, ...files.sort()].join("\n  "));
  }
}
