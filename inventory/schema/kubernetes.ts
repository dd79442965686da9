import { z } from "zod";
import { quoted, shown } from "../one-line";
import { text } from "./texts";

/** The examples in messages and in the reference. */
export const exampleVersion = "v1.36.8";
export const exampleContainerd = "2.3.9";

/**
 * Syntax of Kubernetes labels and taints (the manual's "Labels and Selectors", "Taints and
 * Tolerations").
 */
const namePart = /^[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$/;
const prefixPart = /^(?=.{1,253}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/;
const effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

/** "name" or "example.org/name". */
export function isQualifiedName(key: string): boolean {
  const [first = "", second, ...rest] = key.split("/");
  if (rest.length > 0) return false;
  return second === undefined
    ? namePart.test(first)
    : prefixPart.test(first) && namePart.test(second);
}

export const labelValue = text((value) =>
  value === "" || namePart.test(value)
    ? undefined
    : `${quoted(value)} is invalid; use up to 63 letters, digits and . _ - (not at the ends)`,
);

export const labels = z
  .record(z.string(), labelValue)
  .describe("Kubernetes node labels, in addition to those that the roles set.")
  .meta({ examples: [{ "topology.kubernetes.io/zone": "cellar" }] });

export const taint = text((value) => {
  const [key = "", effect, ...rest] = value.split(":");
  const [name = "", taintValue = "", ...more] = key.split("=");
  const isValid =
    rest.length + more.length === 0 &&
    isQualifiedName(name) &&
    (taintValue === "" || namePart.test(taintValue)) &&
    effects.includes(effect ?? "");
  // Every run would add it, and Kubernetes would remove it in between.
  if (isValid && /^node\.(cloudprovider\.)?kubernetes\.io\//.test(name))
    return `${value} is a taint that Kubernetes itself sets; write a key of your own`;
  return isValid
    ? undefined
    : `${shown(value)} is not a taint; write key=value:Effect or key:Effect (effects: ${effects.join(", ")})`;
});
