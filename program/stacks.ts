/**
 * Runs a function without capturing stack traces. The SDK captures and formats one for every promise that it tracks, in
 * case the promise leaks. That is a third of the time a program takes to declare its resources.
 */
export function withoutStacks<Args extends unknown[], Result>(
  run: (...args: Args) => Result,
): (...args: Args) => Result {
  return (...args) => {
    const { stackTraceLimit } = Error;
    // With a limit that is no number, V8 does not call the formatter either.
    Object.assign(Error, { stackTraceLimit: undefined });
    try {
      return run(...args);
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
  };
}
