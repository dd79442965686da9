import type { Draft } from "../draft";
import type { Finding } from "../fault";
import { addressFindings } from "./addresses";
import {
  classFindings,
  facingFindings,
  hostFindings,
  hostKeyFindings,
  sharedKeyFindings,
} from "./hosts";
import type { ValidationContext } from "./contract";
import { jumpFindings } from "./jumps";
import { nameFindings } from "./names";
import { networkFindings } from "./networks";
import { portFindings } from "./ports";
import { powerFindings } from "./power";
import { scalarFindings } from "./scalars";
import { serverFindings } from "./servers";

/**
 * All validation that a schema cannot express: that of each layer, and one file for each subject
 * that spans layers.
 */
export function crossFindings(original: Draft, context: ValidationContext): Finding[] {
  const contradictions = classFindings(original, context.isOverlaid);
  // Either value may be the intended one, so faults that follow from the other are not reported.
  const rolesKnown = original.rolesKnown && !contradictions.some(({ path }) => path[2] === "roles");
  const draft = { ...original, rolesKnown };
  return [
    ...nameFindings(draft),
    ...hostFindings(draft),
    ...hostKeyFindings(draft),
    ...sharedKeyFindings(draft, context.isOverlaid),
    ...jumpFindings(draft),
    ...contradictions,
    ...addressFindings(draft, context.isOverlaid),
    ...facingFindings(draft),
    ...powerFindings(draft, context.isOverlaid),
    ...context.layers.flatMap((layer) => layer.findings?.(draft, context) ?? []),
    ...networkFindings(draft, context.layers),
    ...portFindings(draft, context.layers),
    ...serverFindings(draft, context.layers),
    ...scalarFindings(draft, context.written),
  ];
}
