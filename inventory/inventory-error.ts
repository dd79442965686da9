import { type Fault, renderFault } from "./fault";
import { UsageError } from "./usage-error";

/** All faults of an inventory. */
export class InventoryError extends UsageError {
  readonly faults: readonly Fault[];

  /** @param faults at least one, in reading order */
  constructor(faults: readonly Fault[]) {
    const count = faults.length === 1 ? "1 fault" : `${faults.length} faults`;
    super(
      [`The inventory has ${count}; nothing was changed.`, ...faults.map(renderFault)].join("\n  "),
    );
    this.name = "InventoryError";
    this.faults = faults;
  }
}
