import { probeCommandOf } from "#inventory/compose-names";
import type { Finding, Path } from "#inventory/fault";
import { onOneLine } from "#inventory/one-line";
import type { DraftContainer } from "./drafts";

/** Warnings of what is valid, but means something else than in a Compose file. */
export function composeHabitFindings({ path, config }: DraftContainer): Finding[] {
  const { environment = {}, healthcheck, command = [], entrypoint } = config;
  const findings: Finding[] = [];
  const warn = (at: Path, reason: string) =>
    findings.push({ path: [...path, ...at], reason, warning: true });
  for (const [name, value] of Object.entries(environment)) {
    const [variable] = /\$\{[A-Z_][A-Z0-9_]*(?=\}|:?[-?])/.exec(String(value)) ?? [];
    if (variable !== undefined)
      warn(
        ["environment", name],
        `${variable}} is not substituted, so the container gets it as it is; write the value, or $(secret:NAME) for one of the release's \`secrets\``,
      );
  }
  const test = Array.isArray(healthcheck) ? healthcheck.map(String) : [];
  if (probeCommandOf(test) !== test)
    warn(
      ["healthcheck"],
      `would run a binary named ${test[0]}, so the container would never be ready; write ${onOneLine(probeCommandOf(test))}`,
    );
  const [only = "", second] = command;
  if (entrypoint === undefined && second === undefined && /^[^"'\\]+ -[^"'\\]+$/.test(only))
    warn(
      ["command"],
      `is a single argument with spaces in it; write ${onOneLine(only.split(/\s+/))}`,
    );
  return findings;
}
