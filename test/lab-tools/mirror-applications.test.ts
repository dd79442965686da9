/** Which applications the lab builds, and from what. That they run is shown in test/lab. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { recipeFile } from "../../lab/mirror/images/applications/recipe";
import { applicationRecipes, chartImagesIn } from "../../lab/mirror/images/applications/recipes";
import { stackDocument } from "../support/stacks";

const { homeAssistant, kafka, mariadb, mosquitto } = applicationRecipes;

// Broken by: a newer tag in an example alone, which a lab without the internet cannot get.
test("the examples name the images that the lab builds", () => {
  expect(stackDocument("optiplex")["releases"]).toMatchObject({
    mosquitto: { image: mosquitto.image },
    "home-assistant": { image: homeAssistant.image },
  });
  expect(stackDocument("pi")).toHaveProperty("releases.drupal.programs.db.image", mariadb.image);
});

test.each([null, { releases: { empty: null, bare: { values: null } } }])(
  "faulty inventories get none for their charts (%#)",
  (inventory) => expect(chartImagesIn(inventory, ".")).toEqual([]),
);

test("a jar with other bytes than the listed ones is refused", async () => {
  const tree = mkdtempSync(join(tmpdir(), "croft-jars-"));
  const served = vi.spyOn(globalThis, "fetch").mockResolvedValue(new Response("other bytes"));
  onTestFinished(() => {
    served.mockRestore();
    rmSync(tree, { recursive: true });
  });
  await expect(kafka.downloads.fetch(recipeFile(kafka.downloads.list), tree)).rejects.toThrow(
    /\.jar has the SHA-256 \w{64}, but kafka-jars\.txt says \w{64}$/,
  );
});
