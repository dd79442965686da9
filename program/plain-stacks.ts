/**
 * Runs synchronous work with V8's own format of stack traces. The SDK records a stack for each property of each resource, and
 * translating those through source maps would take half of the program's time. An error in the work names lines of the build.
 * @see https://v8.dev/docs/stack-trace-api
 */
export function withPlainStacks<T>(work: () => T): T {
  const { prepareStackTrace } = Error;
  Object.assign(Error, { prepareStackTrace: undefined });
  try {
    return work();
  } finally {
    Object.assign(Error, { prepareStackTrace });
  }
}
