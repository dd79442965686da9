import { isDeepStrictEqual } from "node:util";
import { isMap, isScalar, type Node, parseDocument, type YAMLMap } from "yaml";
import { withString } from "../../inventory/edit";
import { type Path, pathText } from "../../inventory/fault";
import { onOneLine } from "../../inventory/one-line";

/**
 * An inventory's text with a `pin` in the `build` at a path. Everything around it stays.
 * @throws Error when the build is written in a way that cannot be edited safely
 */
export function withPin(text: string, path: Path, pin: string): string {
  const document = parseDocument(text);
  if (document.hasIn([...path, "pin"])) return withString(text, [...path, "pin"], pin);
  const build = document.getIn(path, true) as Node;
  const [start, end] = build.range!;
  const fields = isScalar(build) ? { context: build.value, pin } : { ...build.toJSON(), pin };
  const edited = isMap(build)
    ? withFirstField(text, build, `pin: ${pin}`)
    : text.slice(0, start) + onOneLine(fields) + text.slice(end);
  document.setIn(path, fields);
  const after = parseDocument(edited);
  if (after.errors.length === 0 && isDeepStrictEqual(after.toJS(), document.toJS())) return edited;
  throw new Error(
    `${pathText(path)} cannot be edited safely; write there by hand: ${onOneLine(fields)}`,
  );
}

function withFirstField(text: string, map: YAMLMap, field: string): string {
  const [at] = (map.items[0]!.key as Node).range!;
  const indent = text.slice(text.lastIndexOf("\n", at) + 1, at);
  const separator = map.flow ? ", " : `${text.includes("\r\n") ? "\r\n" : "\n"}${indent}`;
  return text.slice(0, at) + field + separator + text.slice(at);
}
