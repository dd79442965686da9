/** Kubernetes' termination grace period for a pod that sets none. */
export const defaultStopSeconds = 30;

/**
 * The default of a container with a writable volume: a database on an SD card can need more than 30
 * seconds to flush.
 */
export const dataStopSeconds = 120;

/** The longest `stopTimeout` that an inventory may declare. */
export const longestStopSeconds = 3600;

/**
 * Outer timeout of a script that stops pods. The script has a shorter one of its own, which follows
 * from the grace periods of the pods that it finds.
 */
export const stopScriptSeconds = longestStopSeconds + 300;
