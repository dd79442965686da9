import { shellFile } from "../../shell-file";

/**
 * State of the packages in $names (one per line):
 * - "NAME VERSION": installed. dpkg itself always is, unless its record of all packages is unreadable.
 * - "unfinished NAME": another package, whose set-up has failed.
 * - "hold NAME": on hold.
 * - "lost NAME PATH": a program or unit file of the package is missing, or unusable: " (empty)", " (not executable)" or
 *   " (open to others)" follows, as after a damaged disk or a chmod in the wrong folder. What is in it is not compared.
 * - "lost NAME user USER": the package's user in $users ("NAME USER" per line) or the user's group does not exist.
 */
export const READ = shellFile(__dirname, "read.sh");

const INSTALL_OPTIONS = "--no-install-recommends --allow-downgrades --allow-change-held-packages";

/**
 * Prints the packages that apt would remove to install $wanted, such as Docker's own, which do not tolerate Debian's runc.
 * Another time daemon does not count: chrony is there to take its place. Nor does what the host's own settings remove as
 * no longer needed.
 */
export const REMOVED = shellFile(__dirname, "removed.sh", { INSTALL_OPTIONS });

/**
 * Restores dpkg's record of all packages if it is unreadable, as after a power cut, from the newest readable copy: dpkg's own
 * from before its last change, or one that Debian makes every day.
 */
const RESTORE_RECORD = shellFile(__dirname, "restore-record.sh");

/**
 * Installs $wanted ("NAME" or "NAME=VERSION", separated by spaces), reinstalls $torn, and releases the holds on $held.
 * Facts `unfinished` and `said`: other packages whose set-up fails, and its last words.
 *
 * One run at a time per host: dpkg's own lock makes others fail, or wait silently. Services that packages start are
 * allowed to: preventing it takes a policy file, and one left behind by a killed run would silently keep every service
 * of the host from starting. What Croft installs is harmless until it is configured.
 */
export const INSTALL = RESTORE_RECORD + shellFile(__dirname, "install.sh", { INSTALL_OPTIONS });
