import type { HostAccess } from "../../provider/access";

export interface ManagedFile {
  readonly path: string;
  readonly content: string;
}

/** The declared state of one host, from which the declarations for all tools are generated. */
export interface ManagedHost {
  readonly access: HostAccess;
  /** All owned by root:root, with mode 0644. */
  readonly files: readonly ManagedFile[];
  /** Installed, any version. */
  readonly packages: readonly string[];
  /** Units that run and start at boot. */
  readonly services: readonly string[];
}

/** Folder of the files on the hosts. It belongs to the benchmarks. */
export const FOLDER = "/srv/croft-bench";

const files = 100;
/**
 * Already installed on the hosts, so that no tool needs a package mirror to find that there is
 * nothing to do.
 */
const packages = ["dbus", "iproute2", "openssh-server", "python3", "python3-apt", "systemd"];
const services = ["ssh.service"];

/**
 * The state of one host: files of up to 400 bytes, each different from every other on every host.
 */
export function managedHost(access: HostAccess): ManagedHost {
  return {
    access,
    files: Array.from({ length: files }, (_, index) => ({
      path: `${FOLDER}/${String(index).padStart(3, "0")}.conf`,
      content: content(access.host, index),
    })),
    packages,
    services,
  };
}

/** Number of items that a tool checks on a host. */
export function itemCount(host: ManagedHost): number {
  return host.files.length + host.packages.length + host.services.length;
}

function content(host: string, index: number): string {
  const lines = Array.from({ length: 20 }, (_, line) => `setting-${line} = ${index * 1000 + line}`);
  return [`# ${host}, part ${index}`, ...lines, ""].join("\n");
}
