import { parse, stringify } from "yaml";
import { isMapping } from "#inventory/is-mapping";
import { differingFields } from "../../live/api/differences";
import type { Fields } from "../../live/api/fields";
import type { Metadata } from "../../live/api/types";
import { contractNodePeers, expandNodePeers } from "../../node-peers";

/**
 * The live objects: the declared text if the API finds no difference, and no entry for a missing
 * object. An object that differs is shown as the declared text with its live values, so that a
 * preview shows only the lines that differ.
 *
 * @param live from `kubectl get -o json`: a List, one object, or "" for none
 * @param applied likewise, as an apply would leave them; "" if it would change nothing
 * @param outlived pods that are older than their service account, by "NAMESPACE/ACCOUNT"
 */
export function liveObjects(
  declared: Readonly<Record<string, string>>,
  live: string,
  applied: string,
  outlived: Readonly<Record<string, readonly string[]>>,
): Record<string, string> {
  const [objects, results] = [objectsOf(live), objectsOf(applied)];
  return Object.fromEntries(
    Object.entries(declared).flatMap(([key, stated]) => {
      // The state of an interrupted run holds the result of its read, comments included.
      const text = stated.replace(/^# .*\n/gm, "");
      const [object, result] = [objects.get(key), results.get(key)];
      if (result && !object) return [];
      const differences = Object.entries(
        result ? differingFields(object!, result, "declared") : {},
      );
      const stalePods = outlived[key.replace("ServiceAccount ", "")];
      if (differences.length === 0)
        return [
          [key, stalePods ? `${text}# Older than this account: ${stalePods.join(", ")}\n` : text],
        ];
      const projected = project(parse(expandNodePeers(text)), object);
      const shown = stringify(contractNodePeers(projected, text), {
        lineWidth: 0,
        aliasDuplicateObjects: false,
      });
      // The declared fields are as declared, so the difference is outside them: it follows as a
      // comment.
      const comments = differences.map(([path, difference]) => `# ${path}: ${difference}\n`);
      return [[key, shown === text ? text + comments.join("") : shown]];
    }),
  );
}

interface Live extends Fields {
  readonly kind: string;
  readonly metadata: Metadata;
  readonly items?: readonly Live[];
}

function objectsOf(json: string): Map<string, Live> {
  if (json.trim() === "") return new Map();
  const top = JSON.parse(json) as Live;
  return new Map(
    (top.items ?? [top]).map((object) => {
      const { name, namespace } = object.metadata;
      return [`${object.kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`, object];
    }),
  );
}

/**
 * The live value reduced to what is declared: maps keep only their declared keys, in the declared
 * order.
 */
function project(declared: unknown, live: unknown): unknown {
  if (Array.isArray(declared) && Array.isArray(live))
    return live.map((item, i) => (i < declared.length ? project(declared[i], item) : item));
  if (!isMapping(declared) || !isMapping(live)) return live;
  return Object.fromEntries(
    Object.keys(declared).flatMap((key) =>
      key in live ? [[key, project(declared[key], live[key])]] : [],
    ),
  );
}
