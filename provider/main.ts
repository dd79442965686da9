import { lateHandlers } from "./grpc/late-handlers";
import { serve } from "./grpc/serve";

const handlers = lateHandlers("0.1.0", async () => {
  const [{ croftHandlers }, { loadKinds }, { withEffectWarnings }, { describersOf }] =
    await Promise.all([
      import("./server.js"),
      import("./kinds/registry.js"),
      import("./effect-warnings.js"),
      import("../components/site/describers.js"),
    ]);
  const kinds = await loadKinds();
  return withEffectWarnings(croftHandlers(kinds), kinds, describersOf(kinds));
});

serve(handlers).catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
});
