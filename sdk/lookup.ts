import { RunError } from "@pulumi/pulumi";
import { didYouMean } from "../inventory/suggest";
import type { HostAccess } from "../provider/access";
import type { Connection } from "./types";

/** What promises, JSON and Pulumi's SDK ask of any object. */
const probes = /^(then|toJSON|_.*)$/;

/**
 * A record that refuses unknown names. The compiler cannot know an inventory's names, and Pulumi
 * would silently accept `dependsOn: undefined`.
 */
export function byName<T>(
  noun: string,
  entries: readonly (readonly [string, T])[],
): Readonly<Record<string, T>> {
  return new Proxy(Object.fromEntries(entries), {
    get(all, name) {
      if (typeof name === "symbol" || name in all || probes.test(name))
        return Reflect.get(all, name) as unknown;
      const advice = didYouMean(name, Object.keys(all));
      throw new RunError(
        `the program asks for the ${noun} ${name}, which is not in the inventory; ${advice}`,
      );
    },
  });
}

export function connectionOf({ host, address, port, user, hostKey, jump }: HostAccess): Connection {
  if (jump?.jump !== undefined)
    throw new RunError(
      `${host} is behind two jump hosts, and @pulumi/command supports one; write the command under \`scripts\` in the inventory`,
    );
  return { host: address, port, user, hostKey, ...(jump && { proxy: connectionOf(jump) }) };
}
