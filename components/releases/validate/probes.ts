import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { isMapping } from "#inventory/is-mapping";
import { portsOf } from "../containers/containers";
import { draftPages } from "../schema/page";
import { type DraftContainer, endsBecause, found } from "./drafts";

/** Faults of `healthcheck` and `liveness`. A container that runs to completion may have neither, which is reported elsewhere. */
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
