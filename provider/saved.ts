import * as pulumi from "@pulumi/pulumi";

/**
 * Has the provider call `saved` of a resource's kind. Only the program learns when the engine has saved a resource that needed no step.
 */
export function reportSaved(resource: pulumi.CustomResource): void {
  // A unit test has no stack, and need not mock this.
  if (pulumi.runtime.isDryRun() || pulumi.runtime.getStackResource() === undefined) return;
  pulumi.all([resource.urn, resource.id]).apply(async ([urn, id]) => {
    // Its creation was refused or skipped.
    if (!id) return;
    const answer: unknown = await pulumi.runtime.invoke(
      "croft:index:saved",
      { urn },
      { parent: resource },
    );
    const { warning } = (answer ?? {}) as { warning?: string };
    if (warning !== undefined) await pulumi.log.warn(warning, resource);
  });
}
