import type { Kind } from "../../../../provider/kind";
import type { Fingerprints } from "../../fingerprints";

export const kind: Kind<Fingerprints> = {
  type: "croft:partial-runs:AppliedSite",
  onChange: { releases: "silent", site: "silent" },
  onlyChecks: true,
  id: () => "site",
  describe: ({ op }) => ({
    verb: op === "delete" ? "forget" : "record",
    object: "what has been applied",
    isMinor: true,
  }),
  read: (_reader, declared) => Promise.resolve({ inputs: declared }),
  create: () => Promise.resolve(),
  update: () => Promise.resolve(),
  delete: () => Promise.resolve(),
};
