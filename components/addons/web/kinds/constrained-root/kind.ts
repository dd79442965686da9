import type { Kind } from "#provider/kind";
import { issueRoot } from "./issue";
import type { ConstrainedRootInputs } from "./resource";

const issue = async (inputs: ConstrainedRootInputs) => ({
  certificate: inputs.domain && (await issueRoot(inputs)),
});

export const kind: Kind<ConstrainedRootInputs> = {
  type: "croft:web:ConstrainedRoot",
  // Neither of the other two changes without the template.
  onChange: { template: "replace", key: "silent", domain: "silent" },
  onlyChecks: true,
  id: () => "root",

  describe({ op, inputs: { domain } }) {
    const object = "the root certificate of the web apps";
    if (op === "delete") return { verb: "forget", object };
    return { verb: domain ? "issue" : "keep", object };
  },

  read: async (_reader, inputs) => ({ inputs }),
  create: (_session, inputs) => issue(inputs),
  update: (_session, _olds, news) => issue(news),
  async delete() {},
};
