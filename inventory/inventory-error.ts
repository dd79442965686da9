import { RunError } from "@pulumi/pulumi/errors";
import { type Fault, renderFault } from "./fault";

/**
 * All faults of an inventory. It is a `RunError`, so that Pulumi prints the message without a stack
 * trace: the user has to correct a YAML file, not the Pulumi program.
 */
export class InventoryError extends RunError {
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
