import { probeCommandOf } from "#inventory/compose-names";
import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { isMapping } from "#inventory/is-mapping";
import { onOneLine } from "#inventory/one-line";
import { portsOf } from "../containers/containers";
import { draftPages } from "../schema/page";
import { type DraftContainer, endsBecause, found } from "./drafts";

/**
 * Faults of `healthcheck` and `liveness`. A container that runs to completion may have neither,
 * which is reported elsewhere.
 */
export function probeFindings(draft: Draft, container: DraftContainer): Finding[] {
  const { path, config } = container;
  const { healthcheck = "none", liveness } = config;
  if (endsBecause(config) || draft.isRefused([...path, "healthcheck"])) return [];
  const portPath = [...path, "healthcheck", "port"];
  return [
    ...found(
      [...path, "liveness"],
      liveness !== undefined &&
        healthcheck === "none" &&
        "needs a `healthcheck`, since the port of a process that hangs stays open; remove this, or add one like `healthcheck: { path: /health }`",
    ),
    ...found(
      portPath,
      isMapping(healthcheck) &&
        healthcheck.port === undefined &&
        !draft.isRefused(portPath) &&
        !mayHaveTcpPort(draft, container) &&
        "is missing, and the container has neither a `page` nor a TCP port; write a line like `port: 8080`",
    ),
  ];
}

/** Also true if its ports or the page were refused: that is the fault then. */
function mayHaveTcpPort(
  { inventory, isRefused }: Draft,
  { name, release, path, config }: DraftContainer,
): boolean {
  return (
    isRefused([...path, "ports"]) ||
    isRefused(["releases", release, "page"]) ||
    portsOf(config.ports ?? []).some(({ protocol }) => protocol === "TCP") ||
    draftPages(release, inventory.releases![release]!).some(
      ({ service = release }) => service === name,
    )
  );
}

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
