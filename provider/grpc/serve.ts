import { setFlagsFromString } from "node:v8";
import { Server, ServerCredentials } from "@grpc/grpc-js";
import { ResourceProviderService } from "@pulumi/pulumi/proto/provider_grpc_pb";
import { EngineLog, GRPC_OPTIONS } from "./engine";
import type { ProviderHandlers } from "./handlers";
import { providerService } from "./service";

/** A running server; tests drive it by its port. */
export interface Serving {
  readonly port: number;
  /** The engine's log, for lines that belong to no resource. */
  readonly engine: EngineLog;
  stop(): Promise<void>;
}

/** Starts a provider on a free port of the loopback interface. */
export async function listen(handlers: ProviderHandlers): Promise<Serving> {
  const engine = new EngineLog();
  const stop = new AbortController();
  const server = new Server(GRPC_OPTIONS);
  server.addService(ResourceProviderService, providerService(handlers, { engine, stop }));
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, bound) =>
      error === null ? resolve(bound) : reject(error),
    );
  });
  return {
    port,
    engine,
    async stop() {
      stop.abort();
      await handlers.close?.();
      engine.close();
      server.forceShutdown();
    },
  };
}

/**
 * Main loop of a plugin process: prints the port on standard output, where the engine reads it,
 * serves until the engine is gone or asks it to exit, then stops what is running on hosts.
 */
export async function serve(handlers: ProviderHandlers): Promise<void> {
  // A plugin mostly waits, and V8's optimising compiler would take a quarter of its processor time.
  setFlagsFromString("--no-opt");
  const serving = await listen(handlers);
  // The engine passes its address as the first argument. Old engines do so only here, new ones also
  // in the handshake.
  const address = process.argv[2];
  if (address !== undefined && address !== "") {
    serving.engine.connect(address);
  }
  process.stdout.write(`${serving.port}\n`);

  let ending = false;
  const end = (): void => {
    if (ending) {
      return;
    }
    ending = true;
    // A host that does not answer must not keep an orphan alive.
    setTimeout(() => process.exit(1), 4_000).unref();
    void serving.stop().finally(() => process.exit(0));
  };
  // The engine stops a plugin with SIGINT and kills it five seconds later. Ctrl-C does not arrive
  // here: the engine starts plugins in a process group of their own, and sends Cancel.
  process.on("SIGINT", end);
  process.on("SIGTERM", end);
  watchParent(end);
}

const PERIOD_MILLISECONDS = 1000;

/** Recorded when this module is loaded, to notice an engine that exits while the plugin starts. */
const parent = process.ppid;

/**
 * Calls `gone` once when the parent process has exited. A killed engine sends no Cancel, and an
 * orphaned plugin would go on changing hosts that a new run is changing too.
 */
function watchParent(gone: () => void): void {
  const timer = setInterval(() => {
    // An orphan gets another parent process.
    if (process.ppid !== parent) {
      clearInterval(timer);
      gone();
    }
  }, PERIOD_MILLISECONDS);
  timer.unref();
}
