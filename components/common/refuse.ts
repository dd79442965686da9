import * as pulumi from "@pulumi/pulumi";

/** One thing that a component cannot work with, named by its path in the inventory. */
export interface ComponentFault {
  readonly path: string;
  readonly reason: string;
}

/** A site that a component cannot build. It is a user error, so no stack trace is printed. */
export class RefusedSiteError extends pulumi.RunError {
  constructor(
    component: string,
    readonly faults: readonly ComponentFault[],
  ) {
    super(
      [`${component} cannot be built:`, ...faults.map((f) => `  ${f.path}: ${f.reason}`)].join(
        "\n",
      ),
    );
  }
}

/**
 * Call it before `super()`, which registers the component.
 * @throws RefusedSiteError with all faults at once
 */
export function refuse(component: string, faults: readonly ComponentFault[]): void {
  if (faults.length > 0) throw new RefusedSiteError(component, faults);
}
