import { isDeepStrictEqual } from "node:util";
import { withApi } from "#components/kubernetes/live/api/https";
import type { Inspection, Kind } from "#provider/kind";
import type { AppliedSiteInputs } from "./resource";

export const kind: Kind<AppliedSiteInputs> = {
  type: "croft:partial-runs:AppliedSite",
  onChange: { releases: "silent", site: "silent", kubeconfig: "silent" },
  optional: ["kubeconfig"],
  onlyChecks: true,
  id: () => "site",
  describe: ({ op }) => ({
    verb: op === "delete" ? "forget" : "record",
    object: "what has been applied",
    isMinor: true,
  }),
  async read(_reader, applied) {
    const { kubeconfig } = applied;
    if (kubeconfig === undefined || (await answers(kubeconfig))) return { inputs: applied };
    return { inputs: applied, inspect: (declared) => afterOutage(applied, declared) };
  },
  create: () => Promise.resolve(),
  update: () => Promise.resolve(),
  delete: () => Promise.resolve(),
};

const answers = (kubeconfig: string) =>
  withApi(kubeconfig, (api) => api.get("/api")).then(
    () => true,
    () => false,
  );

/**
 * Pulumi's kubernetes plugin skips its objects if the API was unavailable when the run began,
 * unless it gets another kubeconfig. This resource is checked after the repair. In a preview the
 * API is still down, so that passes.
 */
async function afterOutage(
  applied: AppliedSiteInputs,
  declared: AppliedSiteInputs,
): Promise<Inspection> {
  const isEdited = !isDeepStrictEqual(
    [applied.site, applied.releases],
    [declared.site, declared.releases],
  );
  const isSkipped =
    isEdited && declared.kubeconfig === applied.kubeconfig && (await answers(applied.kubeconfig!));
  const refusal =
    "The Kubernetes API is back, but it was unavailable when this run began, so Pulumi has skipped the edits of its objects; " +
    "run `pulumi up` again";
  return { details: [], refusals: isSkipped ? [refusal] : [] };
}
