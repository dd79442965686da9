/** Receives one line about what is being done; the caller decides where it is shown. */
export type Progress = (line: string) => void;

/**
 * Writes to standard error, with the seconds since the start. Standard output is for a command's
 * result.
 */
export function stderrProgress(): Progress {
  const started = Date.now();
  return (line) => {
    const seconds = ((Date.now() - started) / 1000).toFixed(1).padStart(7);
    process.stderr.write(`${seconds} s  ${line}\n`);
  };
}
