/**
 * What a host needs to know about a change that may lock us out, so that it can restore the old
 * state by itself.
 */
export interface Guard {
  /** Files and folders to restore. */
  readonly paths: readonly string[];
  /** Units to restore: enabled as before, restarted if they ran, stopped if they did not. */
  readonly units: readonly string[];
  /** Whether live links, addresses and routes are restored, and new firewall tables deleted. */
  readonly network: boolean;
}

/** Always restarted, since an sshd that has lost its address still looks healthy. */
const SSH = "ssh.service";

/**
 * The guard for a unit that sets addresses, routes or a firewall, where one wrong entry can lock us
 * out. Of all that a login depends on, Croft changes only such units and root's authorized keys: a
 * kind that changes more of it needs a guard too.
 * @param paths what changes besides the unit
 */
export function guardOfNetwork(unit: string, ...paths: readonly string[]): Guard {
  const file = `/etc/systemd/system/${unit}`;
  return { paths: [file, `${file}.d`, ...paths], units: [unit, SSH], network: true };
}

/** The guard for a file that is read again at every login. */
export function guardOfLogin(path: string): Guard {
  return { paths: [path], units: [SSH], network: false };
}
