/** The commands that replace pods refuse first if those have data outside their volumes. */
import { type Host, isNode } from "#inventory/site";
import { UsageError } from "#inventory/usage-error";
import { accessOf } from "#provider/access";
import { UnreachableError } from "#provider/ssh/errors";
import {
  acceptedLosses,
  describeRefusal,
  findUnkept,
  type UnkeptData,
  type UnkeptSearch,
} from "../../kubernetes/live/pods/unkept";
import type { Release } from "../../releases/schema";
import type { DataContext } from "../lifecycle/context";

type Context = Pick<DataContext, "site" | "session">;

/** A dead node must not keep its releases from being restored. */
async function findOn(hosts: readonly Host[], search: UnkeptSearch, { site, session }: Context) {
  const findings = hosts.filter(isNode).map((host) =>
    findUnkept(session, [accessOf(host)], acceptedLosses(site), search).catch((error: unknown) => {
      if (error instanceof UnreachableError) return [];
      throw error;
    }),
  );
  return (await Promise.all(findings)).flat();
}

function refuse(findings: readonly UnkeptData[]): void {
  if (findings.length > 0)
    throw new UsageError(
      `Nothing was stopped, since ${findings.map(describeRefusal).join(".\nAlso, ")}.`,
    );
}

/** Before these hosts are drained, restarted or switched off. @throws UsageError */
export async function refuseUnkeptOnHosts(hosts: readonly Host[], context: Context): Promise<void> {
  refuse(await findOn(hosts, {}, context));
}

/** Before a release is stopped. @throws UsageError */
export async function refuseUnkeptInRelease(
  { namespace, programs, rendering }: Release,
  context: Context,
  covered: UnkeptSearch["covered"] = {},
): Promise<void> {
  const findings = await findOn(context.site.hosts, { namespaces: [namespace], covered }, context);
  const containers = programs ?? rendering?.facts?.containers;
  refuse(
    findings.filter(({ container }) => containers?.some(({ name }) => name === container) ?? true),
  );
}
