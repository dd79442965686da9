import { didYouMean } from "../../inventory/suggest";
import { UsageError } from "../command-line";

export interface PeerArgs {
  readonly stack: string;
  readonly name: string;
  readonly qr: boolean;
  /** Whether the WireGuard configuration names the site's DNS servers. */
  readonly dns: boolean;
  /** Folders to write to. */
  readonly tinc: string | undefined;
  readonly ceph: string | undefined;
}

/** Texts by relative path. */
export type Files = Readonly<Record<string, string>>;

/** The stack outputs that concern peers, each by the peer's name. */
export interface Outputs {
  readonly roaming?: Readonly<Record<string, string>>;
  readonly roamingDns?: Readonly<Record<string, readonly string[]>>;
  readonly roamingTinc?: Readonly<Record<string, Files>>;
  readonly roamingCeph?: Readonly<Record<string, Files>>;
}

export interface PeerPlan {
  /** For WireGuard. @default absent: files are written instead */
  readonly configuration?: string;
  readonly folders: readonly { readonly folder: string; readonly files: Files }[];
  readonly notes: readonly string[];
}

/** @throws UsageError if the stack lacks any of what is asked for, so that nothing is written */
export function planPeer(args: PeerArgs, outputs: Outputs): PeerPlan {
  const { stack, name, tinc, ceph } = args;
  const up = `run \`npx croft up --stack ${stack}\``;
  const known = Object.keys({ ...outputs.roaming, ...outputs.roamingTinc });
  if (!known.includes(name))
    throw new UsageError(
      `the stack ${stack} has no peer ${name}; ${known.length > 0 ? `${didYouMean(name, known)}\nFor a new one, add` : "add"} it to \`peers\`, and ${up}`,
    );
  const its = <Value>(all: Readonly<Record<string, Value>> = {}) =>
    new Map(Object.entries(all)).get(name);
  const needed = <Value>(value: Value | undefined, problem: string): Value => {
    if (value === undefined) throw new UsageError(problem);
    return value;
  };
  const resolver = its(outputs.roamingDns);

  if (tinc === undefined && ceph === undefined) {
    const text = needed(its(outputs.roaming), "the mesh has no WireGuard; add --tinc FOLDER");
    if (!args.dns) return { configuration: text, folders: [], notes: [] };
    if (resolver !== undefined)
      return { configuration: withDns(text, resolver), folders: [], notes: [] };
    const note = `${name} gets no DNS server from the mesh, since the site has no \`dns\` section or the peer has \`behind\`.`;
    return { configuration: text, folders: [], notes: [note] };
  }

  const written = (folder: string | undefined, files: Files | undefined, problem: string) =>
    folder === undefined ? [] : [{ folder, files: needed(files, problem) }];
  const noCeph = `${name} may not mount the CephFS; add it to \`storage.filesystem.peers\`, and ${up}`;
  return {
    folders: [
      ...written(tinc, its(outputs.roamingTinc), "the mesh has no tinc; leave out --tinc"),
      ...written(ceph, its(outputs.roamingCeph), noCeph),
    ],
    notes:
      tinc !== undefined && resolver !== undefined
        ? [`For the site's names, ${name} must use ${resolver.slice(0, -1).join(" and ")} for DNS.`]
        : [],
  };
}

/**
 * The stack output lacks the line, since `wg-quick` fails with it on a machine without resolvconf.
 */
function withDns(configuration: string, resolver: readonly string[]): string {
  return configuration.replace(/^Address = .*\n/m, `$&DNS = ${resolver.join(", ")}\n`);
}
