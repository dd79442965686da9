import type { Draft } from "../draft";
import type { Finding } from "../fault";
import { canonical, isLoopback, specialRangeOf } from "../network";
import { hostOf } from "../schema/texts";
import type { InventoryLayer } from "./contract";
import { networkAround } from "./networks";
import { nowhereReason } from "./places";

/** Servers that all hosts use must be reachable by all of them. */
export function serverFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  return [...mirrorFindings(draft, layers), ...timeServerFindings(draft, layers)];
}

function mirrorFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  const { mirror } = draft.inventory.artifacts ?? {};
  return (["http", "registry"] as const).flatMap((field): Finding[] => {
    const reason = mirrorReason(hostOf(mirror?.[field] ?? ""), draft, layers);
    return reason === undefined ? [] : [{ path: ["artifacts", "mirror", field], reason }];
  });
}

function mirrorReason(
  place: string,
  draft: Draft,
  layers: readonly InventoryLayer[],
): string | undefined {
  const { hosts } = draft;
  const instead = "write the mirror's address on the local network";
  if (isLoopback(place)) {
    // A single host may be its own mirror.
    return hosts.length < 2 ? undefined : `${place} points every host to itself; ${instead}`;
  }
  const around = networkAround(draft, layers, place);
  return around === undefined
    ? nowhereReason(place, hosts)
    : `${place} is in ${around.label} ${around.text}, which does not exist yet when hosts download; ${instead}`;
}

function timeServerFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  return (draft.inventory.timeServers ?? []).flatMap((server, index): Finding[] => {
    const reason = server === undefined ? undefined : timeServerReason(server, draft, layers);
    return reason === undefined ? [] : [{ path: ["timeServers", index], reason }];
  });
}

function timeServerReason(
  server: string,
  draft: Draft,
  layers: readonly InventoryLayer[],
): string | undefined {
  const place = canonical(server);
  const host = draft.hosts.find(({ name, address = "", mesh = "" }) =>
    [name, canonical(address), canonical(mesh)].includes(place),
  );
  const instead = "write another server";
  if (isLoopback(server)) return `${server} is not a time server; ${instead}`;
  if (host !== undefined)
    return `${server} is hosts.${host.name}, which is only a client of these servers; write one that is not a managed host`;
  const range = specialRangeOf(server);
  if (range !== undefined) return `${server} is not a time server: it is in ${range}; ${instead}`;
  const around = networkAround(draft, layers, server);
  return around === undefined || around.path[0] === "mesh"
    ? undefined
    : `${server} is not a time server: it is in ${around.label} ${around.text}; ${instead}`;
}
