import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findKinds, loadKinds } from "../../provider/kinds/registry";

test("every resource class has a kind with the same type", async () => {
  const tokens = findKinds().flatMap((folder) => {
    const file = join(folder, "resource.ts");
    const source = existsSync(file) ? readFileSync(file, "utf8") : "";
    return (
      source.match(/(?<=static readonly type = "|kindResource<[^(]+\(\s*")[^"]+/) ?? [
        `${folder} has no type`,
      ]
    );
  });
  expect([...(await loadKinds()).keys()].sort()).toEqual(tokens.sort());
});

test("in every kind, another access is no difference", async () => {
  const differing = [...(await loadKinds()).values()].filter(
    ({ onChange }) => (onChange["access"] ?? "silent") !== "silent",
  );
  expect(differing.map(({ type }) => type)).toEqual([]);
});

// Broken by: importing a resource class into a kind, instead of only its type. The SDK costs 0.4 s
// at each start, and the provider needs none of it but the protocol's messages.
test("the provider starts without the SDK", () => {
  const source = `
    require("./dist/provider/kinds/registry.js").loadKinds().then(() =>
      console.log(Object.keys(require.cache).filter((file) => file.includes("@pulumi/pulumi/runtime/")).length))`;
  const said = execFileSync("node", ["-e", source], {
    cwd: join(__dirname, "../.."),
    encoding: "utf8",
  });
  expect(said.trim()).toBe("0");
});
