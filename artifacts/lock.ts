import { parseDocument, stringify } from "yaml";
import { z } from "zod";
import { architectures } from "../inventory/schema/host";
import type { Architecture } from "../inventory/site";
import { command } from "../inventory/suggest";
import { firstYamlFault } from "../inventory/syntax-faults";
import { allAliases } from "../inventory/yaml-limits";

/** One line of a lock file: the hash one artifact must have. */
export interface LockRow {
  readonly name: string;
  readonly version: string;
  /** "all" for a Helm chart. */
  readonly architecture: Architecture | "all";
  /**
   * Where the bytes came from: an upstream URL or reference, or "built from <module>@<version>".
   */
  readonly source: string;
  /** 64 hexadecimal digits: hash of the file, or digest of the image's manifest. */
  readonly sha256: string;
  /**
   * The VOLUME paths of a release's image. An image with this field in any row has rows for exactly
   * the architectures that it is built for.
   * @default absent: only the digest is known
   */
  readonly volumes?: readonly string[] | undefined;
  /** The command of that image's HEALTHCHECK. @default absent: none */
  readonly healthcheck?: readonly string[] | undefined;
  /** Whether a chart renders this image, which no inventory shows. @default absent: none does */
  readonly ofChart?: true | undefined;
}

/** Why a lock file or an artifact is refused. */
export interface ArtifactFault {
  /** Row or place, "artifacts.kubelet/1.36.2/arm64". */
  readonly path: string;
  readonly reason: string;
}

const schema = z.strictObject({
  artifacts: z.array(
    z.strictObject({
      name: z.string().min(1),
      version: z.string().min(1),
      architecture: z.enum([...architectures, "all"]),
      source: z.string().min(1),
      sha256: z.string().regex(/^[0-9a-f]{64}$/, "must be 64 lower-case hexadecimal digits"),
      volumes: z.array(z.string()).optional(),
      healthcheck: z.array(z.string()).optional(),
      ofChart: z.literal(true).optional(),
    }),
  ),
});

/** "kubelet/1.36.2/arm64": how rows are named in messages. */
export function rowKey(row: Pick<LockRow, "name" | "version" | "architecture">): string {
  return `${row.name}/${row.version}/${row.architecture}`;
}

/** Parses a lock file. Returns all faults at once, and no rows if there is any fault. */
export function parseLock(text: string): { rows: readonly LockRow[]; faults: ArtifactFault[] } {
  const document = parseDocument(text, { prettyErrors: false });
  const { reason } = firstYamlFault([document], text) ?? {};
  if (reason !== undefined) return { rows: [], faults: [{ path: "lock", reason }] };
  const parsed = schema.safeParse(document.toJS(allAliases), { reportInput: true });
  if (!parsed.success)
    return {
      rows: [],
      faults: parsed.error.issues.map((i) => ({
        path: ["lock", ...i.path].join("."),
        reason: `${describeIssue(i)}; correct it, or delete the file and run "${command("lock")}"`,
      })),
    };
  const rows = parsed.data.artifacts;
  const seen = new Set<string>();
  const faults = rows.flatMap((row) => {
    const key = rowKey(row);
    if (!seen.has(key)) return (seen.add(key), []);
    return [{ path: `lock.${key}`, reason: "is listed twice; remove one row" }];
  });
  return faults.length > 0 ? { rows: [], faults } : { rows, faults };
}

function describeIssue(issue: z.core.$ZodIssue): string {
  if (issue.code === "unrecognized_keys") return `has unknown keys: ${issue.keys.join(", ")}`;
  if (issue.code === "invalid_format") return issue.message;
  if (issue.input === undefined || issue.input === null || issue.input === "") return "is missing";
  if (issue.code === "invalid_value")
    return `must be one of ${issue.values.map(String).join(", ")}`;
  if (issue.code !== "invalid_type") return issue.message;
  const wanted = { array: "a list", object: "a mapping", string: "a string" }[
    issue.expected as string
  ];
  return `must be ${wanted ?? issue.expected}`;
}

/** Text of a lock file. Rows are in key order, so that updating a hash changes one line. */
export function renderLock(rows: readonly LockRow[]): string {
  const sorted = [...rows].sort((a, b) => (rowKey(a) < rowKey(b) ? -1 : 1));
  const artifacts = sorted.map((row) => {
    const { name, version, architecture, source, sha256, volumes, healthcheck, ofChart } = row;
    return { name, version, architecture, source, sha256, volumes, healthcheck, ofChart };
  });
  return `# Hashes of artifacts, written by a program; one row each.\n${stringify({ artifacts }, { lineWidth: 0, aliasDuplicateObjects: false })}`;
}
