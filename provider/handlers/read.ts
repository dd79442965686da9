import { originTexts } from "../drift-origin";
import type { Live, Properties } from "../kind";
import { SilentError } from "../silence";
import { OfflineError, unlessReported } from "../ssh/errors";
import type { Handler } from "./run";

export const read: Handler<"read"> = async (run, call) => {
  const kind = run.kinds.get(call.type);
  if (kind === undefined) {
    // After a `git revert`, say. Reported as gone, so that the engine deletes nothing and the resources declared now
    // can adopt what exists.
    call.log(
      "warning",
      "from another version of Croft: dropped from the state, and adopted again if declared",
    );
    return undefined;
  }
  run.renamed.remember(call.inputs);
  run.reread.delete(call.urn);
  const declared = await run.book.beforehand(call.urn, call.inputs);
  if (Object.keys(declared).length === 0) {
    throw new Error(
      `${call.type} cannot be imported: declare it, and \`npx croft up\` adopts what exists`,
    );
  }
  const kept = {
    id: call.id,
    inputs: declared,
    outputs: call.outputs,
    refreshBeforeUpdate: true,
  };
  const reading = run.operations.read(call, declared, async (session) => {
    let live: Live<Properties> | undefined;
    try {
      live = await kind.read(session, declared);
    } catch (error) {
      if (error instanceof OfflineError) {
        run.offline.warn(error, call);
        return kept;
      }
      if (error instanceof SilentError) {
        run.warn(call, `${error.message}; showing the last known state`);
        return kept;
      }
      throw error;
    }
    for (const message of live?.warnings ?? []) run.warn(call, message);
    if (live?.inspect)
      run.inspections.set(call.urn, async (next) => {
        const { details, warnings = [], refusals = [] } = await live.inspect!(next);
        // As one message, since several may arrive in any order.
        if (details.length > 0) call.log("info", details.join("\n"));
        for (const message of warnings) run.warn(call, message);
        if (refusals.length > 0) throw new Error(refusals.join("\n"));
      });
    const former = call.outputs["applied"] as string | undefined;
    const { onChange } = kind;
    const applied = run.origins.remember(call.urn, onChange, declared, live?.inputs, former);
    if (live === undefined) {
      call.log("info", originTexts.missing);
      return undefined;
    }
    // Outputs that the read does not return keep their values.
    const outputs = { ...kept.outputs, ...live.outputs, applied };
    return { ...kept, inputs: live.inputs, outputs };
  });
  return reading.catch(unlessReported(kept));
};
