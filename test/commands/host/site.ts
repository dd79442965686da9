import { parseMachine } from "#commands/init/arguments";
import { siteFiles } from "#commands/init/files";
import { layers } from "#components/layers";
import { readSite } from "#inventory/read";
import { hostKey } from "../../inventory/support/base";

/**
 * As `init` writes it.
 * @param more further sections @param to where the backups go @param ofBackups further lines of
 * that section
 */
export function siteOf(names: readonly string[], more = "", to?: string, ofBackups = "") {
  const machines = names.map((text, n) => ({
    ...parseMachine(text.replace(/^\w+/, `$&=192.168.1.1${n}`)),
    hostKey: hostKey("ABC"[n]!),
  }));
  const files = siteFiles("home", machines, "schema.json", to === undefined ? "none" : { to });
  const text = files["stacks/home.yaml"]!.replace(/^backups:.*\n/m, `$&${ofBackups}`) + more;
  return readSite(layers, { inventory: { file: "home.yaml", text } });
}
