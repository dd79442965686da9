/** How long the builds of a first run will take. That the steps have these names is seen in a first run only. */
import { expect, test } from "vitest";
import { withForecast } from "../../lab/forecast";

/** The lines that are shown, with a minute between two of them. */
function shown(known: readonly string[], lines: readonly string[]): string[] {
  const said: string[] = [];
  let minutes = 0;
  const progress = withForecast(
    (line) => said.push(line),
    new Set(known),
    () => minutes * 60_000,
  );
  for (const line of lines) {
    progress(line);
    minutes++;
  }
  return said;
}

test("a first run says from its first build on how long all of them will take", () =>
  expect(shown([], ["installing docker.io", "building pulumi 3.259.0"])).toEqual([
    "installing docker.io",
    "building pulumi 3.259.0 (1 of 19, about 25 min left)",
  ]));

// Broken by: the time of the machine on which the steps were measured.
test("the forecast follows the pace of the builds before", () =>
  expect(shown([], ["building pulumi 3.259.0", "building pulumi-language-nodejs 3.68.0"])[1]).toBe(
    "building pulumi-language-nodejs 3.68.0 (2 of 19, about 3 min left)",
  ));

test("what is in the cache is not waited for, and another version of it has no forecast", () => {
  const known = ["pulumi", "pulumi-language-nodejs", "helm", "kubectl", "kubeadm", "kubelet"];
  expect(shown(known, ["building containerd 2.3.8", "building kubelet 1.36.2"])).toEqual([
    "building containerd 2.3.8 (1 of 13, about 12 min left)",
    "building kubelet 1.36.2",
  ]);
});

test("where binaries are downloaded, the few that are built have no forecast", () =>
  expect(shown([], ["building registry 3.0.0"])).toEqual(["building registry 3.0.0"]));
