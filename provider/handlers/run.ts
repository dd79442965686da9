import type { AddressBook } from "../address-book";
import { DriftOrigins } from "../drift-origin";
import type { OperationCall, ResourceHandlers } from "../grpc/handlers";
import type { Properties } from "../kind";
import type { AnyKind } from "../kinds/registry";
import { OfflineHosts } from "../offline-hosts";
import type { Operations } from "../operations";
import { RenamedHosts } from "../renamed-hosts";

/** What the handlers share during one preview or update. */
export class Run {
  readonly offline = new OfflineHosts();
  readonly origins = new DriftOrigins();
  readonly renamed: RenamedHosts;
  /** Live inputs by resource, where Diff had to read again. */
  readonly reread = new Map<string, Properties>();
  /** What a read has to say about the declaration that follows it, by resource. */
  readonly inspections = new Map<string, (declared: Properties) => Promise<void>>();
  /**
   * The URN of each object that is declared in this run and survives renaming, by its type and ID.
   */
  readonly declared = new Map<string, string>();
  private readonly warned = new Set<string>();
  private ownHosts: Promise<void> | undefined;

  constructor(
    readonly kinds: ReadonlyMap<string, AnyKind>,
    readonly operations: Operations,
    readonly book: AddressBook,
  ) {
    this.renamed = new RenamedHosts(book);
  }

  kindOf(type: string): AnyKind {
    const kind = this.kinds.get(type);
    if (kind !== undefined) return kind;
    throw new Error(
      `this provider has no ${type}; it has ${[...this.kinds.keys()].sort().join(", ")}`,
    );
  }

  /**
   * The engine checks a resource before its step, also without a preview, so one foreign host keeps
   * all others unchanged too.
   */
  requireOwnHosts(urn: string): Promise<void> {
    const ask = async () =>
      this.operations.requireOwn(urn, await this.book.beforehand(urn, await this.book.hosts(urn)));
    return (this.ownHosts ??= ask());
  }

  /** Once, since many resources may depend on the same host or cluster. */
  warn(call: OperationCall, message: string): void {
    if (!this.warned.has(message)) call.log("warning", message);
    this.warned.add(message);
  }
}

/** A method of the provider, with the run as its first parameter. */
export type Handler<Name extends keyof ResourceHandlers> = (
  run: Run,
  ...call: Parameters<Required<ResourceHandlers>[Name]>
) => ReturnType<Required<ResourceHandlers>[Name]>;
