/** What Docker Compose calls the inventory's fields. */

/** For each name, the fields that mean the same. The one that is known at the place counts. */
export const composeNames: ReadonlyMap<string, readonly string[]> = new Map([
  ["services", ["releases", "programs"]],
  ["env_file", ["environment"]],
  ["mem_limit", ["memory"]],
  ["mem_reservation", ["memoryRequest"]],
  ["cpus", ["cpu"]],
  ["deploy", ["replicas"]],
  ["group_add", ["groups"]],
  ["network_mode", ["network"]],
  ["networks", ["networkPolicy"]],
  ["cap_add", ["capabilities"]],
  ["cap_drop", ["capabilities"]],
  ["read_only", ["readOnlyRoot", "readOnly"]],
  ["shm_size", ["tmpfs"]],
  ["configs", ["files"]],
  ["stop_grace_period", ["stopTimeout"]],
  ["depends_on", ["after", "runBefore"]],
]);

/** The `healthcheck` for a `test` of Compose. Any other command stays as it is. */
export function probeCommandOf(test: readonly string[]): readonly string[] | "none" {
  const [kind, ...rest] = test;
  if (kind === "NONE") return "none";
  return kind === "CMD" ? rest : kind === "CMD-SHELL" ? ["/bin/sh", "-c", rest.join(" ")] : test;
}
