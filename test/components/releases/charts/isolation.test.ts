import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { planPolicies } from "#components/addons/network-policies/plan";
import { planEdits } from "#components/releases/charts/plan";
import { postRender } from "#components/releases/charts/post-render";
import { deployment } from "#test/support/charts";
import { siteWith } from "./rendered-site";

const workload = deployment("wiki", "wiki:1");

function examined(release: object) {
  const site = siteWith([workload], release);
  const edits = planEdits(site, { catalogue: [], lock: [] }, site.releases[0]!);
  const edited = parse(postRender(stringify(workload), edits)) as typeof workload;
  return { policy: planPolicies(site)[0]!, spec: edited.spec };
}

test("a chart gets a namespace of its name, whose policy needs no label", () =>
  expect(examined({})).toEqual({
    policy: expect.objectContaining({ namespace: "wiki", labels: {} }),
    spec: workload.spec,
  }));

test("in a shared namespace, its pods get the label that its policy selects, and its selector stays", () => {
  const { policy, spec } = examined({ namespace: "default" });
  expect(policy.labels).toEqual({ "croft.internal/chart": "wiki" });
  expect(spec).toMatchObject({ template: { metadata: { labels: policy.labels } } });
  expect(spec.selector).toEqual(workload.spec.selector);
});
