import type { Draft } from "../draft";
import type { Finding } from "../fault";
import { addressFindings } from "./addresses";
import { classFindings } from "./classes";
import type { ValidationContext } from "./contract";
import { facingFindings } from "./facing";
import { hostFindings, hostKeyFindings, sharedKeyFindings } from "./hosts";
import { jumpFindings } from "./jumps";
import { nameFindings } from "./names";
import { networkFindings } from "./networks";
import { portFindings } from "./ports";
import { powerFindings } from "./power";
import { scalarFindings } from "./scalars";
import { serverFindings } from "./servers";

/** All checks that a schema cannot express: those of the layers, and one file for each subject that concerns them all. */
export function crossFindings(whole: Draft, around: ValidationContext): Finding[] {
  const contradictions = classFindings(whole, around.isOverlaid);
  // Either value may be the intended one, so faults that follow from the other are not reported.
  const rolesKnown = whole.rolesKnown && !contradictions.some(({ path }) => path[2] === "roles");
  const draft = { ...whole, rolesKnown };
  return [
    ...nameFindings(draft),
    ...hostFindings(draft),
    ...hostKeyFindings(draft),
    ...sharedKeyFindings(draft, around.isOverlaid),
    ...jumpFindings(draft),
    ...contradictions,
    ...addressFindings(draft, around.isOverlaid),
    ...facingFindings(draft),
    ...powerFindings(draft, around.isOverlaid),
    ...around.layers.flatMap((layer) => layer.findings?.(draft, around) ?? []),
    ...networkFindings(draft, around.layers),
    ...portFindings(draft, around.layers),
    ...serverFindings(draft, around.layers),
    ...scalarFindings(draft, around.written),
  ];
}
