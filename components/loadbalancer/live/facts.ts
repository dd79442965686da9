import type { Answer } from "#provider/kind";
import { type NotedFiles, parseStamps } from "#provider/noted-files";
import { shellScripts } from "#provider/shell-file";

/**
 * How a balancer's configuration is stored on its host. The parts under /etc/haproxy/croft are
 * Croft's, one file per server. /etc/haproxy/haproxy.cfg is assembled from them, so that a server
 * can leave without anyone rewriting a list.
 */

/** Folder of the servers' files: BACKEND/SERVER. */
export const serversFolder = "/etc/haproxy/croft/servers";

const script = shellScripts(__dirname, "assembly.sh");
export const READ = script("read_balancer");

/** One balancer as one probe found it. */
export interface BalancerFacts {
  /** Croft's base configuration; absent if it was never written. */
  readonly base: string | undefined;
  /** The assembled haproxy.cfg. */
  readonly config: string | undefined;
  /** The line from every server's own file, with its backend and name. */
  readonly parts: readonly ServerLine[];
  /** When each of those files last changed. */
  readonly stamps: NotedFiles;
  /** Digest of the configuration that the process was started with; undefined if none runs. */
  readonly running: string | undefined;
  /** True if haproxy should answer but does not. */
  readonly silent: boolean;
  /** Live servers; undefined when nothing runs. */
  readonly servers: readonly LiveServer[] | undefined;
  /** Frontends that accept no connections, sorted. */
  readonly stopped: readonly string[];
}

export interface ServerLine {
  readonly backend: string;
  readonly server: string;
  /** Everything after the name: "10.66.0.11:6443". */
  readonly rest: string;
}

export interface LiveServer {
  readonly backend: string;
  readonly server: string;
  readonly address: string;
  readonly port: number;
  /**
   * "ready", or what somebody set through the runtime socket: "maintenance", "drain", "weight 0 of
   * 1", "unchecked".
   */
  readonly administration: string;
}

/** Parses the answer to `READ`. */
export function balancerFacts({ facts }: Answer): BalancerFacts {
  const servers = facts["servers"];
  return {
    base: facts["base"],
    config: facts["config"],
    parts: parseParts(facts["parts"] ?? ""),
    stamps: parseStamps(facts["stamps"]),
    running: servers === undefined ? undefined : (facts["running"] ?? "").trim(),
    silent: facts["silent"] !== undefined,
    servers: servers === undefined ? undefined : parseServersState(servers),
    stopped: parseStopped(facts["frontends"] ?? ""),
  };
}

function parseParts(text: string): ServerLine[] {
  return text.split("\n").flatMap((row) => {
    const [backend = "", line = ""] = row.split("\t");
    return parseServer(backend, line) ?? [];
  });
}

function parseServer(backend: string, line: string): ServerLine | undefined {
  const match = /^\s*server\s+(\S+)\s+(.*?)\s*$/.exec(line);
  return match === null ? undefined : { backend, server: match[1]!, rest: match[2]! };
}

/** Each line of a haproxy.cfg, with the server that it declares, in any backend. */
export function linesIn(
  config: string,
): { readonly text: string; readonly server: ServerLine | undefined }[] {
  let backend = "";
  return config.split("\n").map((text) => {
    const section = /^(\w+)\s+(\S+)/.exec(text);
    if (section !== null) backend = section[1] === "backend" ? section[2]! : "";
    return { text, server: backend === "" ? undefined : parseServer(backend, text) };
  });
}

/** Every server line of a haproxy.cfg. */
export function serversIn(config: string): ServerLine[] {
  return linesIn(config).flatMap(({ server }) => server ?? []);
}

/**
 * Fields 1 and 18 of the runtime command "show stat": "api,OPEN". A frontend at its connection
 * limit is FULL, a disabled one PAUSED, one that was shut down STOP.
 * @see HAProxy 2.6 Management Guide, section 9.1
 */
function parseStopped(text: string): string[] {
  return text
    .split("\n")
    .map((row) => row.split(","))
    .filter(([name, status]) => !name!.startsWith("#") && /^(PAUSED|STOP)/.test(status ?? ""))
    .map(([name]) => name!)
    .sort();
}

/** Bits of srv_admin_state that a person sets: forced maintenance and forced drain. */
const forcedMaintenance = 0x01;
const forcedDrain = 0x08;

/** Bits of srv_check_state. */
const checkConfigured = 0x02;
const checkEnabled = 0x04;

/**
 * Parses the runtime command "show servers state" by the column names in its header, since columns
 * may be added.
 * @see HAProxy 2.6 Management Guide, section 9.3
 */
export function parseServersState(text: string): LiveServer[] {
  const rows = text.split("\n").map((row) => row.trim());
  const header =
    rows
      .find((row) => row.startsWith("# "))
      ?.slice(2)
      .split(" ") ?? [];
  return rows
    .filter((row) => row.split(" ").length > 5 && !row.startsWith("#"))
    .map((row) => {
      const cells = row.split(" ");
      const cell = (name: string) => cells[header.indexOf(name)] ?? "";
      return {
        backend: cell("be_name"),
        server: cell("srv_name"),
        address: cell("srv_addr"),
        port: Number(cell("srv_port")),
        administration: administrationOf(cell),
      };
    });
}

function administrationOf(cell: (name: string) => string): string {
  const state = Number(cell("srv_admin_state"));
  if ((state & forcedMaintenance) !== 0) return "maintenance";
  if ((state & forcedDrain) !== 0) return "drain";
  const [weight, initial] = [cell("srv_uweight"), cell("srv_iweight")];
  if (weight !== initial) return `weight ${weight} of ${initial}`;
  const checks = Number(cell("srv_check_state"));
  return (checks & checkConfigured) !== 0 && (checks & checkEnabled) === 0 ? "unchecked" : "ready";
}
