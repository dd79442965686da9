import { parse, stringify } from "yaml";
import { isMapping } from "#inventory/is-mapping";
import type { Metadata } from "../../live/api/types";
import { contractNodePeers, expandNodePeers } from "../../node-peers";

/**
 * The live objects: the declared text if the API finds no difference, and no entry for a missing object. An object that
 * differs is shown as the declared text with its live values, so that a preview shows only the lines that differ.
 *
 * @param diff from `kubectl diff`: sections "diff -u -N .../LIVE-123/GROUP.VERSION.KIND.NAMESPACE.NAME .../MERGED-..."
 * @param live from `kubectl get -o json`: a List, one object, or "" for none
 * @param outlived pods that are older than their service account, by "NAMESPACE/ACCOUNT"
 */
export function liveObjects(
  declared: Readonly<Record<string, string>>,
  diff: string,
  live: string,
  outlived: Readonly<Record<string, readonly string[]>>,
): Record<string, string> {
  const sections = diff.split(/^(?=diff -)/m).filter((section) => section.startsWith("diff -"));
  const objects = objectsOf(live);
  return Object.fromEntries(
    Object.entries(declared).flatMap(([key, stated]) => {
      // The state of an interrupted run holds the result of its read, comments included.
      const text = stated.replace(/^# .*\n/gm, "");
      const lines = changedLines(sections.find((section) => isOf(fileOf(section), key)) ?? "");
      const stalePods = outlived[key.replace("ServiceAccount ", "")];
      if (lines === "")
        return [
          [key, stalePods ? `${text}# Older than this account: ${stalePods.join(", ")}\n` : text],
        ];
      const object = objects.get(key);
      if (object === undefined) return [];
      const projected = project(parse(expandNodePeers(text)), object);
      const shown = stringify(contractNodePeers(projected, text), {
        lineWidth: 0,
        aliasDuplicateObjects: false,
      });
      // The declared fields are as declared, so the difference is outside them: it follows as a comment.
      return [[key, shown === text ? `${text}# The API would change:\n${comment(lines)}` : shown]];
    }),
  );
}

interface Live {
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

/** The live value reduced to what is declared: maps keep only their declared keys, in the declared order. */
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

function fileOf(section: string): string {
  const path = section.slice(0, section.indexOf("\n")).split(" ").at(-1) ?? "";
  return path.slice(path.lastIndexOf("/") + 1);
}

/** @param file "apps.v1.DaemonSet.kube-flannel.kube-flannel", "v1.Namespace..kube-flannel" */
function isOf(file: string, key: string): boolean {
  const [kind, path] = key.split(" ") as [string, string];
  const [namespace, name] = path.includes("/") ? path.split("/") : ["", path];
  return file.endsWith(`.${kind}.${namespace}.${name}`);
}

/** The changed lines of a section, without `generation` and `resourceVersion`, which the server maintains. */
function changedLines(section: string): string {
  return section
    .split("\n")
    .filter((line) => /^[-+]/.test(line) && !/^(---|\+\+\+) /.test(line))
    .filter((line) => !/^[-+]\s+(generation|resourceVersion): /.test(line))
    .join("\n");
}

function comment(lines: string): string {
  return lines
    .split("\n")
    .map((line) => `# ${line}\n`)
    .join("");
}
