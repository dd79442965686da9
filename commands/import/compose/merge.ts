import { dirname, join } from "node:path";
import { isRemoteContext } from "#components/releases/schema/build";
import { isMapping } from "#inventory/is-mapping";
import { ownValue } from "#inventory/source";
import { didYouMean } from "#inventory/suggest";
import { refusal } from "./files";
import type { Parsed } from "./parse";
import { type ComposeFile, isPath, isRelative, type Service } from "./service";

/** Resolves a path of a Compose file against a folder. */
export const below = (folder: string, path: string) =>
  isRelative(path) ? join(folder, path) : path;

/** A mount's source that does not begin like a path would name a volume. */
export const asPath = (path: string) => (isPath(path) ? path : `./${path}`);

/** The file with every `extends` resolved. @throws UsageError */
export function withExtended(top: Parsed, read: (path: string) => Parsed): ComposeFile {
  const resolved = (from: Parsed, name: string, seen: readonly string[]): Service => {
    const { extends: base, ...own } = from.file.services[name]!;
    if (base === undefined) return own;
    const other = base.file === undefined ? from : read(below(dirname(from.path), base.file));
    const refused = (reason: string) =>
      refusal([from.fault(["services", name, "extends"], reason)]);
    const [names, key] = [Object.keys(other.file.services), `${other.path} ${base.service}`];
    if (!names.includes(base.service))
      throw refused(
        `${other.path} has no service ${base.service}; ${didYouMean(base.service, names)}`,
      );
    if (seen.includes(key)) throw refused("is circular; remove it");
    return merged(
      rebased(resolved(other, base.service, [...seen, key]), dirname(base.file ?? ".")),
      own,
    );
  };
  const services = Object.keys(top.file.services).map(
    (name) => [name, resolved(top, name, [])] as const,
  );
  return { ...top.file, services: Object.fromEntries(services) };
}

/** Paths in an extended or included file are relative to that file. */
function rebased(service: Service, folder: string): Service {
  const { volumes = [], env_file = [], build } = service;
  const { context = "." } = build ?? {};
  return {
    ...service,
    ...(build &&
      !isRemoteContext(context) && { build: { ...build, context: below(folder, context) } }),
    volumes: volumes.map((volume) =>
      volume.source && (volume.type === "bind" || isPath(volume.source))
        ? { ...volume, source: asPath(below(folder, volume.source)) }
        : volume,
    ),
    env_file: env_file.map((file) => ({ ...file, path: below(folder, file.path) })),
  };
}

/** An included file, with its paths as the including file would write them. */
export function rebasedFile(file: ComposeFile, folder: string): ComposeFile {
  const each = <Entry>(
    section: Record<string, Entry> | null | undefined,
    change: (entry: Entry) => Entry,
  ) =>
    Object.fromEntries(Object.entries(section ?? {}).map(([name, entry]) => [name, change(entry)]));
  const contents = (section: ComposeFile["secrets"]) =>
    each(section, (resource) =>
      resource?.file ? { ...resource, file: below(folder, resource.file) } : resource,
    );
  return {
    services: each(file.services, (service) => rebased(service, folder)),
    networks: file.networks,
    volumes: each(file.volumes, (volume) => {
      const { device, o } = volume?.driver_opts ?? {};
      if (!device || !o?.includes("bind")) return volume;
      return { ...volume, driver_opts: { ...volume?.driver_opts, device: below(folder, device) } };
    }),
    secrets: contents(file.secrets),
    configs: contents(file.configs),
  };
}

/**
 * Mappings are merged and lists concatenated, but a command is replaced, and so is a mount with the
 * same target.
 */
export function merged<Value>(base: Value, over: Value, field = ""): Value {
  if (Array.isArray(base) && Array.isArray(over) && !/^(command|entrypoint|test)$/.test(field)) {
    const key = (entry: unknown) =>
      isMapping(entry) && typeof entry["target"] === "string"
        ? entry["target"]
        : JSON.stringify(entry);
    return [...new Map([...base, ...over].map((entry) => [key(entry), entry])).values()] as Value;
  }
  if (!isMapping(base) || !isMapping(over)) return over ?? base ?? over;
  const both = Object.entries(over).map(([key, value]) => [
    key,
    merged(ownValue(base, key), value, key),
  ]);
  return { ...base, ...Object.fromEntries(both) } as Value;
}
