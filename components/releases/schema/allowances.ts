import { z } from "zod";
import { oneOf } from "#inventory/schema/texts";

const allowances = [
  "forced-stop",
  "no-backup",
  "oom-kills",
  "secret-changes",
  "shrinking-backups",
  "unconfined-tunnel",
  "unmounted-paths",
  "upgrade-without-backup",
  "writes-outside-volumes",
] as const;

/** A risk that a release's owner has accepted. */
export type Allowance = (typeof allowances)[number];

export const allowField = z
  .array(oneOf(allowances))
  .optional()
  .describe(
    "Risks that Croft neither reports nor prevents. Each warning or refusal names the value that accepts it.",
  )
  .meta({ examples: [["forced-stop"]] });

export const allows = (release: { readonly allow?: readonly Allowance[] }, risk: Allowance) =>
  release.allow?.includes(risk) ?? false;

/** The last sentence of a warning, without its full stop. */
export const allowAdvice = (release: string, risk: Allowance): string =>
  `If this is intended, add \`allow: [${risk}]\` to releases.${release}`;
