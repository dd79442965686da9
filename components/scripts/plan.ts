import type { Host, Site } from "../../inventory/site";
import type { OwnScript } from "./schema";

/** The scripts of one host, in the order in which they run. */
export function planScripts({ scripts = [] }: Site, host: Host): OwnScript[] {
  return scripts.filter(
    ({ hosts, classes }) =>
      hosts.length + classes.length === 0 ||
      hosts.includes(host.name) ||
      classes.includes(host.className),
  );
}

/**
 * The environment in which the plugin starts main.ts. A change of it is an update, so it has no
 * address and no path.
 */
export type ScriptEnvironment = {
  readonly CROFT_STACK: string;
  readonly CROFT_HOST: string;
  /**
   * A host with another key may have been reinstalled, so Croft checks whether it has run the
   * script.
   */
  readonly CROFT_HOST_KEY: string;
  readonly CROFT_SCRIPT: string;
  readonly CROFT_CREATE: string;
  readonly CROFT_UPDATE: string;
};
