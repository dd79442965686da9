import type { HostAccess } from "../access";
import { accessesIn, replaceAccess } from "../address-book";
import { sentenceOf } from "../description";
import { changedInputs } from "../difference";
import { appliedDigest } from "../drift-origin";
import type { OperationCall } from "../grpc/handlers";
import type { Properties } from "../kind";
import { NotOwnedError } from "../ownership/ownership";
import { releaseHost } from "../ownership/record";
import { keepingPart, withFormer } from "../partial-state";
import { checkStep, type PreviewCheck } from "../preview-check";
import { refusalsOf, requireNone, type Step, warningsOf } from "../refusal";
import { OfflineError, unlessReported } from "../ssh/errors";
import type { HostSession } from "../ssh/host-session";
import type { Handler, Run } from "./run";

export const create: Handler<"create"> = async (run, call) => {
  const kind = run.kindOf(call.type);
  const { inputs } = call;
  if (run.offline.defers(inputs, call))
    return { id: call.preview ? "" : kind.id(inputs), outputs: {}, refreshBeforeUpdate: true };
  run.offline.refuse(inputs, () => sentenceOf(kind, "create", inputs));
  await run.renamed.refuse(call.urn, inputs);
  const step = { kind, verb: "create", declared: inputs } as const;
  if (call.preview) {
    await previewStep(run, call, step);
    return { id: "", outputs: {}, refreshBeforeUpdate: true };
  }
  return applyStep(run, call, step, async (session) => {
    await claimHost(run, call, session, step);
    const outputs = await keepingPart(kind, session, inputs, () => kind.create(session, inputs));
    const applied = appliedDigest(kind.onChange, inputs);
    return { id: kind.id(inputs), outputs: { ...outputs, applied }, refreshBeforeUpdate: true };
  });
};

export const update: Handler<"update"> = async (run, call) => {
  const kind = run.kindOf(call.type);
  const { news } = call;
  const found = run.reread.get(call.urn) ?? call.oldInputs;
  const ownership = run.operations.ownershipOf(call.urn);
  const live = withOffline(found, await ownership.knownObstacles(accessesIn(found), false));
  const step = { kind, verb: "update", declared: news, live } as const;
  if (call.preview) {
    await previewStep(run, call, step);
    return { outputs: call.olds, refreshBeforeUpdate: true };
  }
  return applyStep(run, call, step, async (session) => {
    const changed = changedInputs(kind.onChange, live, news);
    const outputs = await keepingPart(kind, session, withFormer(kind, live, news), () =>
      kind.update(session, live, news, changed),
    );
    // Only now, since the update may have switched the host on.
    await claimHost(run, call, session, step);
    const applied = appliedDigest(kind.onChange, news);
    return { outputs: { ...outputs, applied }, refreshBeforeUpdate: true };
  });
};

export const remove: Handler<"delete"> = async (run, call) => {
  const kind = run.kindOf(call.type);
  const successor =
    kind.survivesRenaming && run.declared.get(`${call.type} ${kind.id(call.inputs)}`);
  if (successor && successor !== call.urn) return;
  const current = await run.book.current(call.urn, call.inputs);
  const forget = (reason: string) =>
    run.warn(call, `${reason}, so this stack only forgets what it had there`);
  const accesses = accessesIn(current);
  const lost = await run.operations.ownershipOf(call.urn).knownObstacles(accesses, true);
  for (const reason of lost.values()) forget(reason);
  if (accesses.length > 0 && lost.size === accesses.length) return;
  const inputs = withOffline(current, lost);
  await run.operations.change(call, "delete", inputs, async (session) => {
    session.progress(sentenceOf(kind, "delete", inputs));
    try {
      await kind.delete(session, inputs);
      if (kind.ownsHost) await release(session, inputs["access"] as HostAccess);
    } catch (error) {
      if (error instanceof NotOwnedError) return forget(error.message);
      if (!(error instanceof OfflineError)) throw error;
      const offline = error.hosts.filter(
        (name) => ![...lost.keys()].some(({ host }) => host === name),
      );
      for (const host of offline) {
        const sentence = () => sentenceOf(kind, "delete", inputs);
        const stopped = error.state === "stopped";
        if (await run.book.has(call.urn, host))
          throw run.offline.waiting({ host, stopped }, sentence());
      }
      run.offline.forget(offline, call);
    }
  });
};

/**
 * The other hosts let one go that is no longer this stack's, as they do with one that is offline.
 */
function withOffline(inputs: Properties, lost: ReadonlyMap<HostAccess, string>): Properties {
  const offline = [...lost.keys()].map((access) => ({ ...access, offline: true }));
  return replaceAccess(inputs, new Map(offline.map((access) => [access.host, access])));
}

/**
 * A host that is off can still be forgotten. It keeps its record, so the next stack needs a
 * consent.
 */
async function release(session: HostSession, access: HostAccess): Promise<void> {
  if (access.offline !== true) await releaseHost(session, access);
}

async function claimHost(
  run: Run,
  call: OperationCall,
  session: HostSession,
  { kind, declared }: Step,
): Promise<void> {
  const access = declared["access"] as HostAccess;
  if (kind.ownsHost && access.offline !== true)
    await run.operations.ownershipOf(call.urn).claim(session, access);
}

/**
 * Checks a step in the preview. An unreachable host fails the preview of a new resource, as it does
 * for an existing one. Drift is shown even if the run will refuse to repair it, since hiding the
 * difference helps nobody.
 */
async function previewStep(run: Run, call: OperationCall, step: Step): Promise<void> {
  const { kind, declared } = step;
  const now = { ...step, declared: await run.book.beforehand(call.urn, declared) };
  const { refusals, warnings, found } = await run.operations
    .read(call, now.declared, (session) => checkStep(session, now))
    .catch(unlessReported<PreviewCheck>({ refusals: [], warnings: [] }));
  if (!run.origins.isApplied(call.urn, kind.onChange, declared)) requireNone(refusals, step);
  for (const refusal of refusals)
    call.log("warning", `\`npx croft up\` will refuse this: ${refusal}`);
  for (const message of warnings) run.warn(call, message);
  if (found !== undefined) call.log("info", found);
}

/** @throws Error with the kind's refusals, before the work has changed anything */
function applyStep<T>(
  run: Run,
  call: OperationCall,
  step: Step,
  work: (session: HostSession) => Promise<T>,
): Promise<T> {
  const { kind, verb, declared } = step;
  return run.operations.change(call, verb, declared, async (session) => {
    requireNone(await refusalsOf(session, step), step);
    for (const message of await warningsOf(session, step)) run.warn(call, message);
    session.progress(sentenceOf(kind, verb, declared));
    return work(session);
  });
}
