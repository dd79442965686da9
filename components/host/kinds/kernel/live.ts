import type { KernelInputs } from "./resource";

/**
 * Declared modules that are loaded now or at the next boot. A note marks a module for which only one of these is true,
 * and one that is in the file without being declared.
 */
export function liveModules(
  declared: readonly string[],
  unloaded = "",
  file = "",
): KernelInputs["modules"] {
  const lines = (text: string) => text.split("\n").filter((line) => /^[^#;]/.test(line));
  const missing = lines(unloaded);
  const atBoot = lines(file).map((name) => name.replaceAll("-", "_"));
  const known = declared.flatMap((name) => {
    if (missing.includes(name)) return atBoot.includes(name) ? [`${name} (not loaded)`] : [];
    return [atBoot.includes(name) ? name : `${name} (until the next boot)`];
  });
  const foreign = atBoot.filter((name) => !declared.includes(name));
  return [...known, ...foreign.map((name) => `${name} (only in the file)`)];
}

/**
 * Live values, with a note where the file sets a different value at the next boot. Undeclared parameters in the file are
 * shown as well. Other files are not checked: this one sorts last, and any effect that they had at boot shows in the live
 * values.
 */
export function liveParameters(
  names: readonly string[],
  live = "",
  file = "",
): KernelInputs["parameters"] {
  const running = assignments(live);
  const atBoot = assignments(file);
  const parameters: Record<string, string> = {};
  for (const name of new Set([...names, ...atBoot.keys()])) {
    const [now, next] = [running.get(name), atBoot.get(name)];
    if (!names.includes(name)) {
      parameters[name] = `${next} (only in the file)`;
    } else if (now === undefined) {
      continue;
    } else {
      parameters[name] = now === next ? now : `${now} (${next ?? "unset"} from the next boot)`;
    }
  }
  return parameters;
}

function assignments(text: string): Map<string, string> {
  const pairs = new Map<string, string>();
  for (const line of text.split("\n")) {
    const at = line.indexOf("=");
    if (at > 0 && !/^\s*[#;]/.test(line)) {
      pairs.set(line.slice(0, at).trim(), plainValue(line.slice(at + 1)));
    }
  }
  return pairs;
}

/** The kernel separates several numbers with tabs, files separate them with spaces. */
function plainValue(value: string): string {
  return value.trim().replace(/\s+/g, " ");
}
