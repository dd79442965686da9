import { isMapping } from "../inventory/is-mapping";
import type { HostAccess } from "./access";
import { withoutAccess } from "./address-book";
import { sameValue } from "./grpc/detailed-diff";
import type { Properties } from "./kind";
import { OfflineError } from "./ssh/errors";

/**
 * The parts of one object that several hosts hold, by host name:
 * `{ node1: { access, ... }, node2: { access, ... } }`. This makes an object that every host knows
 * a single resource, and a difference still names the host.
 */
export type HostParts<Part> = Readonly<Record<string, OnHost<Part>>>;

export type OnHost<Part> = Part & { readonly access: HostAccess };

/**
 * Reads the parts from their hosts. Hosts without a part are left out; an offline host keeps its
 * last known part.
 * @param read reads one host; returns undefined if it has no part
 */
export async function readParts<Part>(
  parts: HostParts<Part>,
  read: (part: OnHost<Part>) => Promise<OnHost<Part> | undefined>,
): Promise<HostParts<Part>> {
  const found = await Promise.all(
    Object.entries(parts).map(async ([host, part]) => {
      return [host, part.access.offline === true ? part : await read(part)] as const;
    }),
  );
  return Object.fromEntries(
    found.flatMap(([host, part]) => (part === undefined ? [] : [[host, part] as const])),
  );
}

/**
 * Does the same on all parts in parallel, and continues if one fails.
 * @throws OfflineError if nothing failed except on hosts that are declared offline; else an Error
 * with all other failures
 */
export async function onEachPart<Part>(
  parts: HostParts<Part>,
  act: (part: OnHost<Part>, host: string) => Promise<unknown>,
): Promise<void> {
  const done = await Promise.allSettled(
    Object.entries(parts).map(([host, part]) => act(part, host)),
  );
  const failures = done.flatMap((result) =>
    result.status === "rejected" ? [result.reason as Error] : [],
  );
  const offline = failures.filter((failure) => failure instanceof OfflineError);
  const [first, ...others] = failures.filter((failure) => !(failure instanceof OfflineError));
  if (first !== undefined && others.length === 0) throw first;
  if (first !== undefined)
    throw new Error([first, ...others].map(({ message }) => message).join("\n"));
  const [away] = offline;
  if (away !== undefined)
    throw new OfflineError(
      offline.flatMap(({ hosts }) => hosts),
      away.state,
    );
}

/**
 * The declared parts that differ from the live ones. All of them if none differs: a failed step is
 * being repeated.
 * @param live as read from the hosts
 */
export function differing<Part>(live: HostParts<Part>, declared: HostParts<Part>): HostParts<Part> {
  const different = Object.entries(declared).filter(
    ([host, part]) => !sameValue(withoutAccess(live[host]), withoutAccess(part)),
  );
  return different.length === 0 ? declared : Object.fromEntries(different);
}

/**
 * The new inputs, but with the last known part for every offline host, since nothing can be changed
 * there. Its new part shows as a difference once the host is back.
 */
export function withoutOffline(olds: Properties, news: Properties): Properties {
  return Object.fromEntries(
    Object.entries(news).map(([name, value]) => [
      name,
      isMapping(value) ? lastKnown(isMapping(olds[name]) ? olds[name] : {}, value) : value,
    ]),
  );
}

function lastKnown(olds: Properties, news: Properties): Properties {
  return Object.fromEntries(
    Object.entries(news).flatMap(([host, part]) => {
      if (!isMapping(part) || !isMapping(part["access"]) || part["access"]["offline"] !== true)
        return [[host, part]];
      const old = olds[host];
      return isMapping(old) ? [[host, { ...old, access: part["access"] }]] : [];
    }),
  );
}
