/** What the resources of other plugins do, unless the layer that declares them says it better. */
import type { Change, Describer, Description } from "../../provider/description";
import type { Properties } from "../../provider/kind";

/** Those of one component, by the type of its child. */
export type LayerDescribers = Readonly<Record<string, Describer<never>>>;

/** The plugins replace a resource as one step, so its deletion needs no description. */
export function describeAs(
  { op, isReplacement }: Pick<Change<unknown>, "op" | "isReplacement">,
  description: Omit<Description, "verb">,
): Description[] {
  if (isReplacement) return op === "delete" ? [] : [{ ...description, verb: "replace" }];
  return [{ ...description, verb: op === "create" ? "add" : op }];
}

export const restartsPods = ({ op, paths }: Pick<Change<unknown>, "op" | "paths">) =>
  op === "update" && paths.some((path) => path.startsWith("spec.template"));

/** It works for any type, by the names of the type and of the object. */
export function pluginDescriber(type: string): Describer<Properties> {
  return {
    describe(change) {
      const { op, isReplacement, name, inputs } = change;
      if (type.startsWith("tls:") && op === "create" && !isReplacement)
        return { verb: "generate", object: "keys and certificates" };
      const ownName = (inputs["metadata"] as Properties | undefined)?.["name"];
      const object = `${type.split(":").at(-1)} ${typeof ownName === "string" ? ownName : name}`;
      const isMinor = type.startsWith("pulumi:providers:") && !isReplacement;
      return [
        ...describeAs(change, { object, isMinor }),
        ...(restartsPods(change) ? [{ verb: "restart", object: `the pods of ${object}` }] : []),
      ];
    },
  };
}
