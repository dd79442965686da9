import type { Describer, Description } from "#provider/description";
import { words } from "#provider/text";
import type { LayerDescribers } from "../../common/plugin-descriptions";
import type { renderErasure } from "./render";

export const describeErasure = (claim: string): Description => ({
  verb: "erase",
  object: `the data of ${claim}`,
  effect: "destroys",
  isComplete: true,
});

const erasingJob: Describer<{ readonly spec: ReturnType<typeof renderErasure> }> = {
  describe({ op, inputs }) {
    if (op === "delete")
      return { verb: "delete", object: "the Job that has erased volumes", isMinor: true };
    const { env } = inputs.spec.template.spec.containers[0]!;
    return words(env.find(({ name }) => name === "erase")!.value).map(describeErasure);
  },
};

export const volumesDescribers: LayerDescribers = { "kubernetes:batch/v1:Job": erasingJob };
