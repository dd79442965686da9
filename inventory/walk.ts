import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
  visit,
  type YAMLMap,
} from "yaml";
import { type Fault, type Path, pathText } from "./fault";
import { type Position, positionKey } from "./source";

export const noTags = "tags (!name) are not supported; write a plain value";

/**
 * Turns YAML nodes into plain data, and notes the position of each part and everything that an
 * inventory may not use. The document must have no `expansionFault`.
 */
export class Walk {
  readonly faults: Fault[] = [];
  private readonly targets = new Map<Alias, Node | undefined>();

  constructor(
    private readonly document: Document.Parsed,
    private readonly at: (offset: number) => Position,
    private readonly positions: Map<string, Position>,
  ) {
    // An alias means the last anchor of its name before it.
    const anchors = new Map<string, Node>();
    visit(document, {
      Alias: (_, alias) => void this.targets.set(alias, anchors.get(alias.source)),
      Value: (_, node) => void (node.anchor && anchors.set(node.anchor, node)),
    });
  }

  node(node: Node | null, path: Path): unknown {
    if (node === null) return null;
    if (isAlias(node)) return this.node(this.targets.get(node)!, path);
    if (node.tag !== undefined) this.fault(node, path, noTags);
    if (isMap(node)) return this.mapping(node, path);
    if (isSeq(node)) {
      return node.items.map((item, index) => {
        const inner = [...path, index];
        this.place(inner, offsetOf(item as Node | null, node), item as Node | null);
        return this.node(item as Node | null, inner);
      });
    }
    return isScalar(node) ? node.value : undefined;
  }

  /** The entries that one source of a merge key adds. @see yaml.org/type/merge.html */
  private merged(node: Node, path: Path, taken: readonly string[]): [string, unknown][] {
    if (isAlias(node)) return this.merged(this.targets.get(node)!, path, taken);
    if (isMap(node)) return Object.entries(this.mapping(node, path, taken));
    this.fault(
      node,
      [...path, "<<"],
      "must be a mapping; write an alias of one, like `<<: *common`",
    );
    return [];
  }

  /** @param taken keys to leave out, since the mapping that this one is merged into has them */
  private mapping(
    map: YAMLMap,
    path: Path,
    taken: readonly string[] = [],
  ): Record<string, unknown> {
    const entries = new Map<string, unknown>();
    for (const { key, value } of map.items) {
      const keyNode = key as Node;
      if (!isScalar(keyNode) || keyNode.value === null || keyNode.value === "") {
        this.fault(keyNode ?? map, path, "a key must be a plain scalar; write `name: value`");
        continue;
      }
      // 1 and true are names too if they are left of the colon.
      const name = typeof keyNode.value === "string" ? keyNode.value : String(keyNode.source);
      const inner = [...path, name];
      // As in a Compose file, such a section only holds anchors.
      if (path.length === 0 && name.startsWith("x-")) continue;
      if (name === "<<" && keyNode.type === "PLAIN") {
        const own = map.items.map((pair) => String(pair.key));
        for (const source of isSeq(value) ? value.items : [value])
          for (const [field, its] of this.merged((source ?? keyNode) as Node, path, [
            ...taken,
            ...own,
            ...entries.keys(),
          ]))
            entries.set(field, its);
      } else if (taken.includes(name)) {
        continue;
      } else if (name === "__proto__") {
        this.fault(keyNode, inner, "this name is not supported; choose another");
      } else if (entries.has(name)) {
        const first = this.positions.get(positionKey(inner))?.line;
        this.fault(keyNode, inner, `is already defined on line ${first}; keep one of the two`);
      } else {
        this.place(inner, offsetOf(keyNode, map), value as Node | null);
        entries.set(name, this.node(value as Node | null, inner));
      }
    }
    return Object.fromEntries(entries);
  }

  private place(path: Path, offset: number, value: Node | null): void {
    const target = isAlias(value) ? (this.targets.get(value) ?? null) : value;
    const written = deceptive(target);
    const isRemoval = isScalar(target) && target.value === null && Boolean(target.source);
    this.positions.set(positionKey(path), {
      ...this.at(offset),
      ...(written !== undefined && { written }),
      ...(isRemoval && { isRemoval }),
    });
  }

  private fault(node: Node, path: Path, reason: string): void {
    const position = this.at(offsetOf(node, this.document.contents as Node));
    this.faults.push({ ...position, path: pathText(path), reason });
  }
}

/**
 * 1.10, 0644 and 1e3 are not the numbers they look like. "no" is a string here, but false to Helm
 * and others with YAML 1.1.
 */
function deceptive(node: Node | null): string | undefined {
  if (!isScalar(node) || node.type !== "PLAIN" || node.source === undefined) return undefined;
  const { value, source } = node;
  if (typeof value === "string") return /^(yes|no|on|off)$/i.test(value) ? source : undefined;
  if (typeof value === "boolean") return String(value) === source ? undefined : source;
  if (/^0[ox]/.test(source)) return source;
  // A number that is too large to be exact, or not finite, is refused for that reason.
  const exact = typeof value === "number" && (Number.isSafeInteger(value) || value % 1 !== 0);
  return exact && Number.isFinite(value) && String(value) !== source ? source : undefined;
}

function offsetOf(node: Node | null, around: Node): number {
  return node?.range?.[0] ?? around.range?.[0] ?? 0;
}
