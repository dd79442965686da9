/**
 * Everything that Croft changes in Pulumi's SDK, or in how Node.js loads and runs it. This module
 * must not load the SDK.
 */
import Module, { createRequire } from "node:module";
import { setFlagsFromString } from "node:v8";

/**
 * The SDK sends the engine a debug message for every step of every resource, with outputs in plain
 * text, including keys, and the engine's event log keeps them.
 */
export function dropDebugMessages(): void {
  const requireInSdk = createRequire(require.resolve("@pulumi/pulumi"));
  const log = requireInSdk("./log") as { debug: () => Promise<void> };
  log.debug = () => Promise.resolve();
}

/** The part of the SDK's client for the engine's resource monitor that ends a program. */
interface Monitor {
  signalAndWaitForShutdown(request: unknown, answer: (error: Error | null) => void): unknown;
}

/**
 * The SDK's last request says that everything is declared. The engine answers it only after its
 * last deletion, and only if the run has succeeded. It then waits for the program, whose exit code
 * still counts. The SDK itself takes the engine's death for an answer too.
 * @see SignalAndWaitForShutdown in pkg/resource/deploy/source_eval.go of Pulumi
 */
export function whenSucceeded(work: () => Promise<void>): void {
  // The project's SDK runs the program, and may be another copy than Croft's.
  const requireInProject = createRequire(`${process.cwd()}/`);
  const { getMonitor } = requireInProject("@pulumi/pulumi/runtime/settings") as {
    getMonitor: () => Monitor;
  };
  const monitor = getMonitor();
  const signal = monitor.signalAndWaitForShutdown.bind(monitor);
  monitor.signalAndWaitForShutdown = (request, answer) =>
    signal(request, (error) => {
      answer(error);
      if (!error) void work();
    });
}

/**
 * Has V8 format stack traces itself. The SDK records a stack for each property of each resource,
 * and would translate each through source maps. An error then names lines of the build.
 * @returns what undoes it
 * @see https://v8.dev/docs/stack-trace-api
 */
export function usePlainStacks(): () => void {
  const { prepareStackTrace } = Error;
  Object.assign(Error, { prepareStackTrace: undefined });
  return () => void Object.assign(Error, { prepareStackTrace });
}

/**
 * For a process that runs no code but Croft's, before it loads the SDK. Everything also works
 * without it. docs/developers/benchmarks.md has what the larger parts save.
 */
export function speedUpProgram(): void {
  // The program ends before V8's optimising compiler has earned its cost.
  setFlagsFromString("--no-opt");
  const sdk = require.resolve("@pulumi/pulumi");
  // The shim loads the compiler: the installed one, or, where a site has none, an old one that the
  // SDK brings along.
  for (const unused of ["./typescript-shim", "@npmcli/arborist"]) loadLate(unused, sdk);
  usePlainStacks();
  dropPromiseStacks(sdk);
}

/** The SDK records the stack of each of its promises, to report those of a program that hang. */
function dropPromiseStacks(sdk: string): void {
  const debuggable = createRequire(sdk)("./runtime/debuggable") as {
    debuggablePromise: (...given: unknown[]) => unknown;
  };
  const { debuggablePromise } = debuggable;
  debuggable.debuggablePromise = (...given) => {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    const promise = debuggablePromise(...given);
    Error.stackTraceLimit = stackTraceLimit;
    return promise;
  };
}

/**
 * Delays loading a module until it is used. At every start, the SDK loads the TypeScript compiler
 * and npm's dependency solver, which it needs to serialise closures. A program without dynamic
 * providers never uses them.
 *
 * @param name of the package, or relative path of a neighbouring module
 * @param from path of the module that requires it
 */
export function loadLate(name: string, from: string): void {
  const requireThere = createRequire(from);
  const path = requireThere.resolve(name);
  if (require.cache[path] !== undefined) {
    return;
  }
  const placeholder = new Module(path);
  placeholder.loaded = true;
  placeholder.exports = new Proxy(
    {},
    {
      get(_, property) {
        // The SDK's import helper checks this for every module, and would copy all members of one
        // that is not an ES module.
        if (property === "__esModule") {
          return true;
        }
        if (require.cache[path] === placeholder) {
          Reflect.deleteProperty(require.cache, path);
        }
        return (requireThere(path) as Record<PropertyKey, unknown>)[property];
      },
    },
  );
  require.cache[path] = placeholder;
}
