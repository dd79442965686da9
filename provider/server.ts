import { AddressBook } from "./address-book";
import type { ResourceHandlers } from "./grpc/handlers";
import { create, remove, update } from "./handlers/change";
import { check, diff } from "./handlers/compare";
import { read } from "./handlers/read";
import { Run } from "./handlers/run";
import type { AnyKind } from "./kinds/registry";
import { Operations } from "./operations";

/**
 * The provider as the engine sees it: finds the kind of a resource and does what all kinds have in
 * common. Check and Diff run one at a time and contact no host, except for the hosts' owner, an
 * inspection and a Diff after an unfinished run. Read returns live inputs, so that drift is an
 * ordinary difference; every answer asks the engine to read again before the next preview or
 * update.
 */
export function croftHandlers(
  kinds: ReadonlyMap<string, AnyKind>,
  operations = new Operations(),
  book = new AddressBook(),
): ResourceHandlers {
  const run = new Run(kinds, operations, book);
  return {
    async check(call) {
      await run.requireOwnHosts(call.urn);
      return check(run, call);
    },
    diff: (call) => diff(run, call),
    read: (call) => read(run, call),
    create: (call) => create(run, call),
    update: (call) => update(run, call),
    delete: (call) => remove(run, call),
    close: () => operations.close(),
  };
}
