import type { HostAccess } from "../access";
import { originTexts } from "../drift-origin";
import type { OperationCall } from "../grpc/handlers";
import type { Live, Properties, Reader } from "../kind";
import { describeMissedRun, missedRun, missedRunInput } from "../ownership/older-state";
import { NotOwnedError } from "../ownership/ownership";
import { SilentError } from "../silence";
import { OfflineError, unlessReported } from "../ssh/errors";
import type { Handler, Run } from "./run";

export const read: Handler<"read"> = async (run, call) => {
  const kind = run.kinds.get(call.type);
  if (kind === undefined) {
    // After a `git revert`, say. Reported as gone, so that the engine deletes nothing and the
    // resources declared now can adopt what exists.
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
    let ofState: Properties = {};
    try {
      [live, ofState] = await Promise.all([
        kind.read(session, declared),
        kind.ownsHost ? noteMissedRun(run, call, session, declared["access"] as HostAccess) : {},
      ]);
    } catch (error) {
      if (error instanceof NotOwnedError) {
        run.warn(call, `${error.message}, so it is not read`);
        // With the inventory's address, the state would recognise a host that has no record as its
        // own.
        return { ...kept, inputs: call.inputs };
      }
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
    return { ...kept, inputs: { ...live.inputs, ...ofState }, outputs };
  });
  return reading.catch(unlessReported(kept));
};

/**
 * Warns if the state is older than the host's last run.
 * @returns the inputs that keep this in the state
 */
async function noteMissedRun(
  run: Run,
  call: OperationCall,
  reader: Reader,
  access: HostAccess,
): Promise<Properties> {
  if (access.offline === true) return {};
  const ownership = run.operations.ownershipOf(call.urn);
  const [host, state] = await Promise.all([ownership.ask(reader, access), ownership.state()]);
  const missed = missedRun(state, host);
  if (missed === undefined) return {};
  run.warn(call, describeMissedRun(missed, state));
  return { [missedRunInput]: missed.startedAt };
}
