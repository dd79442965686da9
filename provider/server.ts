import { AddressBook } from "./address-book";
import { checkInputs, withKeptInputs } from "./check";
import { changedInputs, differences } from "./difference";
import { appliedDigest, DriftOrigins, originTexts } from "./drift-origin";
import type { DiffAnswer, OperationCall, ResourceHandlers } from "./grpc/handlers";
import { containsUnknown } from "./grpc/sentinels";
import { withoutOffline } from "./host-parts";
import type { Live, Properties, Reader, Session } from "./kind";
import type { AnyKind } from "./kinds/registry";
import { OfflineHosts } from "./offline-hosts";
import { Operations } from "./operations";
import { keepingPart, withFormer } from "./partial-state";
import { checkStep, type PreviewCheck } from "./preview-check";
import { refusalsOf, requireNone, type Step, warningsOf } from "./refusal";
import { RenamedHosts } from "./renamed-hosts";
import { SilentError } from "./silence";
import { AlreadyReportedError, OfflineError } from "./ssh/errors";

/** One resource reports which hosts are unreachable and fails the run. Others on these hosts would only repeat the error. */
const unlessReported =
  <T>(instead: T) =>
  (error: unknown): T => {
    if (error instanceof AlreadyReportedError) return instead;
    throw error;
  };

/**
 * The provider as the engine sees it: finds the kind of a resource and does what all kinds have in common. Check and Diff
 * run one at a time and contact no host, except for an announcement and a Diff after an unfinished run. Read returns live inputs, so that
 * drift is an ordinary difference; every answer asks the engine to read again before the next preview or update.
 */
export function croftHandlers(
  kinds: ReadonlyMap<string, AnyKind>,
  operations = new Operations(),
  book = new AddressBook(),
): ResourceHandlers {
  const offline = new OfflineHosts();
  const origins = new DriftOrigins();
  const renamed = new RenamedHosts(book);
  const kindOf = (type: string): AnyKind => {
    const kind = kinds.get(type);
    if (kind === undefined) {
      throw new Error(
        `this provider has no ${type}; it has ${[...kinds.keys()].sort().join(", ")}`,
      );
    }
    return kind;
  };

  const warned = new Set<string>();
  /** Once, since many resources may depend on the same host or cluster. */
  const warn = (call: OperationCall, message: string): void => {
    if (!warned.has(message)) call.log("warning", message);
    warned.add(message);
  };

  /**
   * Checks a step in the preview. An unreachable host fails the preview of a new resource, as it does for an existing
   * one. Drift is shown even if the run will refuse to repair it, since hiding the difference helps nobody.
   */
  const previewStep = async (call: OperationCall, step: Step): Promise<void> => {
    const { kind, declared } = step;
    const now = { ...step, declared: await book.beforehand(call.urn, declared) };
    const { refusals, warnings, found } = await operations
      .read(call, now.declared, (session) => checkStep(session, now))
      .catch(unlessReported<PreviewCheck>({ refusals: [], warnings: [] }));
    if (!origins.isApplied(call.urn, kind.onChange, declared)) requireNone(refusals, step);
    for (const refusal of refusals)
      call.log("warning", `\`npx croft up\` will refuse this: ${refusal}`);
    for (const message of warnings) warn(call, message);
    if (found !== undefined) call.log("info", found);
  };

  /** Before the run changes anything. @throws Error with the kind's refusals */
  const admit = async (call: OperationCall, reader: Reader, step: Step): Promise<void> => {
    requireNone(await refusalsOf(reader, step), step);
    for (const message of await warningsOf(reader, step)) warn(call, message);
  };

  /** Live inputs by resource, where Diff had to read again. */
  const reread = new Map<string, Properties>();
  /** What a read has to say about the declaration that follows it, by resource. */
  const announcements = new Map<string, (declared: Properties) => Promise<void>>();
  /** What follows once the state has a resource's checked inputs. The engine does not check what `--target` leaves out. */
  const whenSaved = new Map<string, (session: Session) => Promise<void>>();
  /** The state may keep the former inputs of a failed step, and with `--continue-on-error` the program cannot tell. */
  const change: Operations["change"] = (call, ...rest) =>
    operations.change(call, ...rest).catch((error: unknown) => {
      whenSaved.delete(call.urn);
      throw error;
    });

  return {
    check({ type, urn, olds, news }) {
      const kind = kindOf(type);
      const inputs = withoutOffline(olds, withKeptInputs(kind, olds, news));
      const failures = checkInputs(kind, news);
      if (kind.saved) whenSaved.set(urn, (session) => kind.saved!(session, olds, inputs));
      const announce = failures.length === 0 && announcements.get(urn);
      announcements.delete(urn);
      return announce ? announce(inputs).then(() => ({ inputs, failures })) : { inputs, failures };
    },

    async diff(call): Promise<DiffAnswer> {
      const { type, urn, news } = call;
      const kind = kindOf(type);
      const { onChange } = kind;
      const compare = (live: Properties) =>
        offline.possible(news, differences(onChange, live, news), kind.standing);
      let live = call.oldInputs;
      let diffs = compare(live);
      if (origins.mayHaveMissed(urn, onChange, news, diffs) && !containsUnknown(news)) {
        const found = await operations
          .read(call, news, (session) => kind.read(session, news))
          .catch(() => undefined);
        live = found?.inputs ?? live;
        reread.set(urn, live);
        diffs = compare(live);
      }
      for (const message of origins.explain(urn, onChange, live, news, [...diffs.keys()].sort())) {
        call.log("info", message);
      }
      // Two objects of the same name cannot exist on a host at once, so the old one is deleted first.
      return { diffs, deleteBeforeReplace: true };
    },

    async create(call) {
      const kind = kindOf(call.type);
      const { inputs } = call;
      if (offline.defers(inputs, call))
        return { id: call.preview ? "" : kind.id(inputs), outputs: {}, refreshBeforeUpdate: true };
      offline.refuse(inputs, () => kind.sentence("create", inputs));
      await renamed.refuse(call.urn, inputs);
      const step = { kind, verb: "create", declared: inputs } as const;
      if (call.preview) {
        await previewStep(call, step);
        return { id: "", outputs: {}, refreshBeforeUpdate: true };
      }
      return change(call, "create", inputs, async (session) => {
        await admit(call, session, step);
        session.progress(kind.sentence("create", inputs));
        const outputs = await keepingPart(kind, session, inputs, () =>
          kind.create(session, inputs),
        );
        const applied = appliedDigest(kind.onChange, inputs);
        return { id: kind.id(inputs), outputs: { ...outputs, applied }, refreshBeforeUpdate: true };
      });
    },

    async read(call) {
      const kind = kinds.get(call.type);
      if (kind === undefined) {
        // After a `git revert`, say. Reported as gone, so that the engine deletes nothing and the resources declared now
        // can adopt what exists.
        call.log(
          "warning",
          "from another version of Croft: dropped from the state, and adopted again if declared",
        );
        return undefined;
      }
      renamed.remember(call.inputs);
      reread.delete(call.urn);
      const declared = await book.beforehand(call.urn, call.inputs);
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
      const reading = operations.read(call, declared, async (session) => {
        let live: Live<Properties> | undefined;
        try {
          live = await kind.read(session, declared);
        } catch (error) {
          if (error instanceof OfflineError) {
            offline.warn(error, call);
            return kept;
          }
          if (error instanceof SilentError) {
            warn(call, `${error.message}; showing the last known state`);
            return kept;
          }
          throw error;
        }
        for (const message of live?.warnings ?? []) warn(call, message);
        if (live?.announce)
          announcements.set(call.urn, async (next) => {
            const { lines, warnings = [], refusals = [] } = await live.announce!(next);
            // As one message, since several may arrive in any order.
            if (lines.length > 0) call.log("info", lines.join("\n"));
            for (const message of warnings) warn(call, message);
            if (refusals.length > 0) throw new Error(refusals.join("\n"));
          });
        const former = call.outputs["applied"] as string | undefined;
        const { onChange } = kind;
        const applied = origins.remember(call.urn, onChange, declared, live?.inputs, former);
        if (live === undefined) {
          call.log("info", originTexts.missing);
          return undefined;
        }
        // Outputs that the read does not return keep their values.
        const outputs = { ...kept.outputs, ...live.outputs, applied };
        return { ...kept, inputs: live.inputs, outputs };
      });
      return reading.catch(unlessReported(kept));
    },

    async update(call) {
      const kind = kindOf(call.type);
      const { news } = call;
      const live = reread.get(call.urn) ?? call.oldInputs;
      const step = { kind, verb: "update", declared: news, live } as const;
      if (call.preview) {
        await previewStep(call, step);
        return { outputs: call.olds, refreshBeforeUpdate: true };
      }
      return change(call, "update", news, async (session) => {
        await admit(call, session, step);
        session.progress(kind.sentence("update", news));
        const changed = changedInputs(kind.onChange, live, news);
        const outputs = await keepingPart(kind, session, withFormer(kind, live, news), () =>
          kind.update(session, live, news, changed),
        );
        const applied = appliedDigest(kind.onChange, news);
        return { outputs: { ...outputs, applied }, refreshBeforeUpdate: true };
      });
    },

    async delete(call) {
      const kind = kindOf(call.type);
      const inputs = await book.current(call.urn, call.inputs);
      await operations.change(call, "delete", inputs, async (session) => {
        session.progress(kind.sentence("delete", inputs));
        try {
          await kind.delete(session, inputs);
        } catch (error) {
          if (!(error instanceof OfflineError)) throw error;
          for (const host of error.hosts) {
            const sentence = () => kind.sentence("delete", inputs);
            const stopped = error.state === "stopped";
            if (await book.has(call.urn, host))
              throw offline.waiting({ host, stopped }, sentence());
          }
          offline.forget(error.hosts, call);
        }
      });
    },

    /** The provider's only function, which `reportSaved` calls. */
    async invoke({ args }) {
      const work = whenSaved.get(String(args["urn"]));
      try {
        if (work !== undefined) await operations.unattended(work);
        return {};
      } catch (error) {
        return { result: { warning: (error as Error).message } };
      }
    },

    close: () => operations.close(),
  };
}
