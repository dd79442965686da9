import { checkInputs, withKeptInputs } from "../check";
import { differences } from "../difference";
import { topLevel } from "../grpc/detailed-diff";
import { containsUnknown } from "../grpc/sentinels";
import { withoutOffline } from "../host-parts";
import type { Properties } from "../kind";
import type { Handler } from "./run";

export const check: Handler<"check"> = (run, { type, urn, olds, news }) => {
  const kind = run.kindOf(type);
  const inputs = withoutOffline(olds, withKeptInputs(kind, olds, news));
  const failures = checkInputs(kind, news);
  if (kind.survivesRenaming && failures.length === 0)
    run.declared.set(`${type} ${kind.id(inputs)}`, urn);
  const inspect = failures.length === 0 && run.inspections.get(urn);
  run.inspections.delete(urn);
  return inspect ? inspect(inputs).then(() => ({ inputs, failures })) : { inputs, failures };
};

export const diff: Handler<"diff"> = async (run, call) => {
  const { type, urn, news } = call;
  const kind = run.kindOf(type);
  const { onChange } = kind;
  const compare = (live: Properties) =>
    run.offline.possible(news, differences(onChange, live, news), kind.standing);
  let live = call.oldInputs;
  let diffs = compare(live);
  if (run.origins.mayHaveMissed(urn, onChange, news, diffs) && !containsUnknown(news)) {
    // Caught inside, since an outage that leaves the operation counts as reported.
    const found = await run.operations.read(call, news, (session) =>
      kind.read(session, news).catch(() => undefined),
    );
    live = found?.inputs ?? live;
    run.reread.set(urn, live);
    diffs = compare(live);
  }
  const named = [...diffs.keys()].filter((path) => !kind.internal?.includes(topLevel(path))).sort();
  for (const message of run.origins.explain(urn, onChange, live, news, named))
    call.log("info", message);
  // Two objects of the same name cannot exist on a host at once, so the old one is deleted first.
  return { diffs, deleteBeforeReplace: true };
};
