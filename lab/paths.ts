import { homedir } from "node:os";
import { join } from "node:path";
import { packageRoot, projectFolder } from "../inventory/project";

/** The project's folder: a clone, or a site's own folder in which Croft is installed. */
export const projectRoot = (): string => projectFolder(process.cwd());

export { packageRoot };

/** Cache that all labs share and that can be rebuilt from scratch: toolchain, mirror, images. */
export function cacheFolder(): string {
  return process.env["CROFT_CACHE"] ?? join(homedir(), ".cache", "croft");
}

/**
 * The workstation's kernel limits from before the first lab. They belong to no stack or checkout,
 * so the cache has them.
 */
export function limitsRecord(): string {
  return join(cacheFolder(), "limits.json");
}

/** Held while hosts are created or removed, with the daemon and the mirror that they need. */
export const hostsLock = (): string => join(cacheFolder(), "hosts.lock");

/** Paths of everything that belongs to one lab stack; `down` removes the whole folder. */
export interface StackPaths {
  readonly folder: string;
  readonly overlay: string;
  /** Private key of the workstation; the public key lies beside it as `.pub`. */
  readonly sshKey: string;
  readonly knownHosts: string;
  /** Folder with every host's key pair, kept so that a recreated host has the same identity. */
  readonly hostKeys: string;
  readonly disks: string;
  /** Pulumi's own files: selected stack, plugins. */
  readonly pulumiHome: string;
  /** Pulumi's file backend. */
  readonly state: string;
  /** The lab's copy of the stack's configuration. */
  readonly config: string;
  readonly passphrase: string;
  readonly kubeconfig: string;
}

/** @param root the project's folder @param stack a stack's name */
export function stackPaths(root: string, stack: string): StackPaths {
  const folder = join(root, ".lab", stack);
  return {
    folder,
    overlay: join(folder, "overlay.yaml"),
    sshKey: join(folder, "ssh", "id_ed25519"),
    knownHosts: join(folder, "ssh", "known_hosts"),
    hostKeys: join(folder, "ssh", "hosts"),
    disks: join(folder, "disks"),
    pulumiHome: join(folder, "pulumi"),
    state: join(folder, "state"),
    config: join(folder, "config", `Pulumi.${stack}.yaml`),
    passphrase: join(folder, "passphrase"),
    kubeconfig: join(folder, "kubeconfig"),
  };
}
