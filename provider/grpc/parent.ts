const PERIOD_MILLISECONDS = 1000;

/** Recorded when this module is loaded, to notice an engine that exits while the plugin starts. */
const parent = process.ppid;

/**
 * Calls `gone` once when the parent process has exited. A killed engine sends no Cancel, and an orphaned plugin would go
 * on changing hosts that a new run is changing too.
 */
export function watchParent(gone: () => void): void {
  const timer = setInterval(() => {
    // An orphan gets another parent process.
    if (process.ppid !== parent) {
      clearInterval(timer);
      gone();
    }
  }, PERIOD_MILLISECONDS);
  timer.unref();
}
