/** Has Pulumi's own output warn of each step of a kind that destroys data or exposes something. */
import { isDeepStrictEqual } from "node:util";
import type { HostAccess } from "./access";
import {
  type Describers,
  type Description,
  describeEarly,
  type EarlyStep,
  effectWarnings,
} from "./description";
import { differences } from "./difference";
import type { CheckCall, ReadCall, ResourceHandlers } from "./grpc/handlers";
import type { Properties } from "./kind";
import type { AnyKind } from "./kinds/registry";
import { savedState } from "./stack-state";

/** The provider's only function, which the program calls once the engine has all its resources. */
export const declaredFunction = "croft:index:declared";

export interface DeclaredArgs {
  readonly stack: string;
  readonly urns: readonly string[];
}

export interface DeclaredResult {
  /** The URNs of the kinds' resources that `--target` and `--exclude` have left in the run. */
  readonly included: readonly string[];
}

interface Found {
  readonly call: ReadCall;
  readonly live: Properties;
}

/**
 * The engine reads and checks only the resources that a run includes. Check is the one request that
 * also shows a changed `silent` input. A preview makes no request for a deletion, so that is
 * whatever has been read and is no longer declared.
 */
export function withEffectWarnings(
  handlers: ResourceHandlers,
  kinds: ReadonlyMap<string, AnyKind>,
  describers: Describers,
): ResourceHandlers {
  const found = new Map<string, Found>();
  const checked = new Set<string>();
  return {
    ...handlers,

    async read(call) {
      const answer = await handlers.read(call);
      if (answer !== undefined) found.set(call.urn, { call, live: answer.inputs });
      return answer;
    },

    async check(call) {
      const answer = await handlers.check(call);
      const { urn, type, olds } = call;
      const { inputs, failures = [] } = answer;
      // The engine checks a replacement a second time, as if it were new.
      if (failures.length > 0 || checked.has(urn)) return answer;
      checked.add(urn);
      const live = found.get(urn)?.live;
      const op = operationOf(kinds.get(type)!, olds, inputs, live);
      const warn = warnerOf(call);
      if (op !== undefined)
        effectWarnings(describeEarly({ op, urn, inputs, live }, describers, warn)).forEach(warn);
      return answer;
    },

    async invoke({ args }) {
      const { stack, urns } = args as unknown as DeclaredArgs;
      const undeclared = [...found.values()].filter(({ call: { urn } }) => !urns.includes(urn));
      await warnOfDeletions(undeclared, stack, describers);
      return { result: { included: [...checked] } satisfies DeclaredResult };
    },
  };
}

const warnerOf = (call: CheckCall | ReadCall) => (text: string) => call.log("warning", text);

/**
 * @param live undefined if the read has found nothing
 * @returns undefined if nothing changes
 */
function operationOf(
  { onChange }: AnyKind,
  olds: Properties,
  inputs: Properties,
  live: Properties | undefined,
): EarlyStep["op"] | undefined {
  const isOffline = (inputs["access"] as HostAccess | undefined)?.offline === true;
  if (isOffline || isDeepStrictEqual(olds, inputs)) return undefined;
  if (live === undefined) return "create";
  // The engine leaves out the former inputs of a resource that `--replace` or a dependency
  // replaces.
  if (Object.keys(olds).length === 0) return "replace";
  const diffs = [...differences(onChange, live, inputs).values()];
  return diffs.some((diff) => diff.endsWith("replace")) ? "replace" : "update";
}

async function warnOfDeletions(
  undeclared: readonly Found[],
  stack: string,
  describers: Describers,
): Promise<void> {
  const deletions = undeclared.map(({ call, live }) => ({
    call,
    descriptions: describeEarly(
      { op: "delete", urn: call.urn, inputs: live, live },
      describers,
      warnerOf(call),
    ),
  }));
  const removed = deletions.flatMap(({ descriptions: [first] }) =>
    first?.isSubject && first.subject && "release" in first.subject ? first.subject : [],
  );
  // A release that is gone needs no protection.
  const matters = ({ effect, subject }: Description) =>
    effect !== "exposes" || !removed.some((release) => isDeepStrictEqual(release, subject));
  for (const { call, descriptions } of deletions) {
    const warnings = effectWarnings(descriptions.filter(matters));
    if (warnings.length === 0 || (await isRetained(stack, call.urn))) continue;
    warnings.forEach(warnerOf(call));
  }
}

async function isRetained(stack: string, urn: string): Promise<boolean> {
  const { resources } = await savedState(stack);
  return resources.some((resource) => resource.urn === urn && resource.retainOnDelete === true);
}
