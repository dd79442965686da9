import type { Describer } from "../../provider/description";
import type { LayerDescribers } from "../common/plugin-descriptions";
import { ownerOfRelease } from "./secrets/secrets";

/** Its ReleaseObjects say what changes and what has drifted, in the inventory's terms. */
const helmRelease: Describer<{ readonly name: string }> = {
  describe({ op, isReplacement, inputs: { name } }) {
    const subject = { release: ownerOfRelease(name) };
    if (op === "delete")
      return { subject, verb: "uninstall", object: name, isSubject: subject.release === name };
    if (isReplacement) return { subject, verb: "reinstall", object: name };
    const verb = op === "create" ? "install" : "update";
    return { subject, verb, object: `the Helm release ${name}`, isMinor: true, isComplete: true };
  },
  driftLabel: () => undefined,
};

export const releasesDescribers: LayerDescribers = { "kubernetes:helm.sh/v3:Release": helmRelease };
