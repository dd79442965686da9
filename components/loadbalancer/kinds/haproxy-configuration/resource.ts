import type { HostAccess } from "#provider/access";
import type { NotedFiles } from "#provider/noted-files";
import { kindResource } from "#provider/resource";

export interface HaproxyConfigurationInputs {
  readonly access: HostAccess;
  /**
   * haproxy.cfg without its servers. The global section has the line " description croft @DIGEST@",
   * and each backend ends with " # servers of <backend>", after which the host inserts them.
   */
  readonly text: string;
  /** Declared servers, "BACKEND/SERVER"; each is created by a HaproxyServer. */
  readonly servers: readonly string[];
  /** Files of servers, as the last read saw them. Always declared empty. */
  readonly serverFiles: NotedFiles;
  /**
   * Undeclared servers: paths of their files, and "BACKEND/SERVER ADDRESS:PORT" of those in the
   * running process.
   */
  readonly strangers: readonly string[];
  /** Whether the running process uses the configuration on disk. Always declared true. */
  readonly loaded: boolean;
  /** Frontends of the running process that accept no connections. Always declared empty. */
  readonly stopped: readonly string[];
}

/**
 * The balancer's configuration without its servers; undeclared servers are removed. haproxy checks
 * the new file before it replaces the old one, and a reload applies it without breaking
 * connections. Delete restores the previous configuration.
 */
export class HaproxyConfiguration extends kindResource<
  HaproxyConfigurationInputs,
  "serverFiles" | "strangers" | "loaded" | "stopped"
>("croft:loadbalancer:Configuration", {
  serverFiles: {},
  strangers: [],
  loaded: true,
  stopped: [],
}) {}
