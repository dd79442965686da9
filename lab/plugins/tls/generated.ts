import { detailedDiff } from "#provider/grpc/detailed-diff";
import { UNKNOWN } from "#provider/grpc/sentinels";
import type { Properties } from "#provider/grpc/wire";
import type { StandInResource } from "../stand-in";
import { inputFaults, withDefaults, type InputRules } from "./inputs";

/** Something that is computed once from its inputs and then exists only in the state. */
export interface Generated {
  readonly rules: InputRules;
  readonly defaults: Properties;
  /** Outputs that are not inputs; unknown in the preview of a creation. */
  readonly computed: readonly string[];
  /** Generates it. `inputs` include their defaults. */
  make(inputs: Properties): Promise<{ id: string; outputs: Properties }>;
  /** Present if it expires, as certificates do. */
  readonly renewal?: {
    /** Inputs that may change without a replacement. */
    readonly inPlace: readonly string[];
    /** Whether it must be renewed now. `outputs` already contain the new in-place inputs. */
    due(outputs: Properties, now: number): boolean;
  };
}

/**
 * The resource around it. Changes replace it, except in-place inputs; Read returns the state;
 * Delete does nothing.
 */
export function generatedResource(generated: Generated): StandInResource {
  const { rules, defaults, computed, renewal } = generated;
  const filled = (inputs: Properties): Properties => withDefaults(inputs, defaults);
  const inPlace = renewal?.inPlace ?? [];
  return {
    check: ({ news }) => ({ inputs: news, failures: inputFaults(news, rules) }),

    diff({ oldInputs, olds, news }) {
      const diffs = detailedDiff(
        filled(oldInputs),
        filled(news),
        (property) => !inPlace.includes(property),
      );
      const outputs = { ...olds, ...pick(filled(news), inPlace) };
      const inputDiff = diffs.size > 0;
      if (renewal?.due(outputs, Date.now()) === true) {
        diffs.set("readyForRenewal", "update-replace");
      }
      return { diffs, inputDiff };
    },

    async create({ inputs, preview }) {
      const all = filled(inputs);
      if (preview) {
        const unknown = Object.fromEntries(computed.map((name) => [name, UNKNOWN]));
        return { id: "", outputs: { ...all, ...unknown } };
      }
      const made = await generated.make(all);
      return { id: made.id, outputs: { ...all, ...made.outputs } };
    },

    read({ id, inputs, outputs }) {
      if (Object.keys(outputs).length === 0) {
        throw new Error("cannot be imported: it exists only in the state");
      }
      const due = renewal?.due(outputs, Date.now()) === true;
      return { id, inputs, outputs: due ? { ...outputs, readyForRenewal: true } : outputs };
    },

    update: ({ olds, news }) => ({ outputs: { ...olds, ...pick(filled(news), inPlace) } }),

    delete: () => undefined,
  };
}

function pick(properties: Properties, names: readonly string[]): Properties {
  return Object.fromEntries(names.map((name) => [name, properties[name]]));
}
