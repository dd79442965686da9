/** That the warning reaches a preview is tested in the lab, with the names. */
import { expect, test } from "vitest";
import { releasedObjects } from "#components/releases/live/manifest";
import { policyWarnings } from "#components/releases/kinds/release-objects/read";
import { CannedApi } from "../kubernetes/canned-api";

/** @param paths those of the objects that the cluster has */
function warningsOf(kinds: string[], ...paths: string[]): Promise<string[]> {
  const documents = kinds.map((kind, n) => `kind: ${kind}\nmetadata: { name: n${n} }\n`);
  const api = new CannedApi(({ path }) => (paths.includes(path) ? {} : undefined));
  const objects = releasedObjects(documents.join("---\n"), "wiki", "web");
  return policyWarnings(api, "wiki", objects);
}

test("a release gets one warning for all its policies", async () =>
  expect(await warningsOf(["NetworkPolicy", "Service", "NetworkPolicy"])).toEqual([
    expect.stringMatching(/^releases.wiki: flannel enforces no NetworkPolicy.*\(n0, n2\)/),
  ]));

test("a release without any gets none", async () =>
  expect(await warningsOf(["Service"])).toEqual([]));

test("nor does one in a cluster with the enforcer", async () => {
  const enforcer = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-network-policies";
  expect(await warningsOf(["NetworkPolicy"], enforcer)).toEqual([]);
});
