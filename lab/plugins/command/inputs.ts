import { randomBytes } from "node:crypto";
import { detailedDiff } from "#provider/grpc/detailed-diff";
import type { CheckFailure, DiffKind } from "#provider/grpc/handlers";
import type { Properties } from "#provider/grpc/wire";
import { CONNECTION_DEFAULTS } from "./connection";

const LOGGING = ["stdout", "stderr", "stdoutAndStderr", "none"];

/** The inputs, with defaults added to their connection if they have one and it is known. */
export function withDefaults(news: Properties): Properties {
  const connection = news["connection"];
  return typeof connection === "object" && connection !== null
    ? { ...news, connection: { ...CONNECTION_DEFAULTS, ...connection } }
    : news;
}

/** Every difference is an update, except that changed `triggers` replace the resource. */
export function differences(olds: Properties, news: Properties): Map<string, DiffKind> {
  return detailedDiff(olds, news, (property) => property === "triggers");
}

/** The name and eight hexadecimal digits, as in the original. */
export function newId(name: string): string {
  return `${name}${randomBytes(4).toString("hex")}`;
}

/** Inputs that are missing, unknown to this stand-in or invalid. */
export function faults(
  news: Properties,
  fields: readonly string[],
  required: readonly string[],
): CheckFailure[] {
  const missing = required.filter((field) => news[field] === undefined || news[field] === null);
  const foreign = Object.keys(news).filter(
    (field) => !fields.includes(field) && !field.startsWith("__") && news[field] !== null,
  );
  const logging = news["logging"];
  const wrongLogging =
    logging !== undefined && logging !== null && !LOGGING.includes(String(logging));
  return [
    ...missing.map((property) => ({ property, reason: "is required" })),
    ...foreign.map((property) => ({
      property,
      reason: "is not part of this stand-in for the command plugin",
    })),
    ...(wrongLogging
      ? [{ property: "logging", reason: `must be one of ${LOGGING.join(", ")}` }]
      : []),
  ];
}
