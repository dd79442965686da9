/**
 * The example `maas`, unedited and with plain `pulumi`. Its twin has no MaaS: `setup/maas` covers
 * that.
 */
import { afterAll, expect, test } from "vitest";
import { ExampleSite } from "../support/example-site";

const example = new ExampleSite("maas");
afterAll(() => example.remove());

test("it comes up, and its preview is empty", { timeout: 3_600_000 }, async () => {
  expect(await example.raise()).toContain("maas.url");
  expect(await example.site.on("workstation", "kubectl get nodes -o name")).toBe(
    "node/opti1\nnode/opti2\nnode/opti3\n",
  );
  await example.expectEmptyPreview();
});
