/** Has the Python package and its settings, on every control plane. */
export const fencingFolder = "/usr/local/lib/croft/fencing";
/** Runs the package, in that folder. */
export const fencingCommand = "/usr/bin/python3 -BEsu -m croft_fencing";
/** The Ceph client of the control planes. No filesystem or peer has an underscore in its name. */
export const fencingClient = "croft_fencing";
/** The annotation of a fenced node; croft_fencing/fence.py lists its values. */
export const stageAnnotation = "croft.internal/fence";

/** Automatic failover pauses while `npx croft patch` holds this lock. */
export const patchLock = "/run/croft-patch.lock";
/** It also waits for a host that falls silent soon after this file is touched. */
export const pauseFile = "/run/croft-failover-pause";
