import { withoutAccess } from "./address-book";
import { detailedDiff } from "./grpc/detailed-diff";
import type { DiffKind } from "./grpc/handlers";
import type { OnChange, Properties } from "./kind";

type OnChangeByInput = Readonly<Record<string, OnChange>>;

/**
 * The properties whose differences are shown. How a host is reached is never among them, at any
 * depth.
 */
export function shownInputs(onChange: OnChangeByInput, properties: Properties): Properties {
  const shown = (effect: OnChange = "silent") => effect === "update" || effect === "replace";
  return Object.fromEntries(
    Object.entries(properties)
      .filter(([name]) => shown(onChange[name]))
      .map(([name, value]) => [name, withoutAccess(value)]),
  );
}

/** Differences between the live and the declared inputs, by path, without the silent ones. */
export function differences(
  onChange: OnChangeByInput,
  live: Properties,
  declared: Properties,
): Map<string, DiffKind> {
  return detailedDiff(
    shownInputs(onChange, live),
    shownInputs(onChange, declared),
    (property) => onChange[property] === "replace",
  );
}

/** Names of the top-level inputs that differ. */
export function changedInputs(
  onChange: OnChangeByInput,
  live: Properties,
  declared: Properties,
): string[] {
  return Object.keys(onChange).filter(
    (name) => differences(onChange, { [name]: live[name] }, { [name]: declared[name] }).size > 0,
  );
}
