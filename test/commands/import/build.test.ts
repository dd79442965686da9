import { relative } from "node:path";
import { stringify } from "yaml";
import { expect, test } from "vitest";
import { convert } from "#commands/import/import-file";
import { alone, imported, plain } from "../../support/compose";
import { stackDocument } from "../../support/stacks";

const files = { Dockerfile: "", "web/Dockerfile": "", "web/docker/Prod": "" };
const shop = (fields: string, more: object = {}) =>
  imported(`shop: { ${fields} }`, { ...files, ...more });

test.each([
  ["./web/", "web"],
  [".", "."],
  ["{ dockerfile: Dockerfile }", "."],
  [
    "{ context: web, dockerfile: docker/Prod, target: run, args: [A=1.10, B, C] }",
    { context: "web", dockerfile: "docker/Prod", args: { A: "1.10", B: "two" }, target: "run" },
  ],
])("`build: %s` becomes a build", (written, build) => {
  const { release, breaking, different } = shop(`build: ${written}`, { ".env": "B=two" });
  expect(release).toEqual({ build, memory: "unlimited" });
  expect([...breaking, ...different].join()).not.toMatch(/build/);
});

test("the context is relative to the Pulumi project", () => {
  const file = relative("", "/home/me/shop/compose.yml");
  const { plan } = convert(
    { stack: "home", file },
    { inventory: { file: "home.yaml", text: stringify(stackDocument("pi")) } },
    (path) =>
      path === file ? { isFolder: false, text: "services: { shop: { build: web } }" } : undefined,
    "/home/me/site",
  );
  expect(plan.programs["shop"]!.build).toBe("../shop/web");
});

test("that of an extended service is relative to its own file", () => {
  const base = { "web/base.yml": "services: { base: { build: { target: run } } }" };
  expect(shop("extends: { file: web/base.yml, service: base }", base).release["build"]).toEqual({
    context: "web",
    target: "run",
  });
});

test("beside an image, it is built only if its Dockerfile is here", () => {
  const built = alone("build: web", files);
  expect(built.release).toEqual({ build: "web", memory: "unlimited" });
  expect(built.said).toContain("is built from web, instead of pulling a:1");
  const pulled = alone("build: web");
  expect(pulled.release).toEqual(plain);
  expect(pulled.said).toContain("without build: its Dockerfile is not here");
});

test.each([
  ["build: other", "other/Dockerfile does not exist; copy the folder there"],
  ["build: { context: web, ssh: [default] }", "without build.ssh"],
  ["build: web, volumes: [./web:/app]", "its volume at /app hides the code in the image"],
])("with `%s`, the report warns", (fields, text) =>
  expect(shop(fields).breaking.join()).toContain(text),
);

test("a secret among the arguments reaches neither the inventory nor the report", () => {
  const { release, said } = shop("build: { context: web, args: { NPM_TOKEN: hunter2x, A: b } }");
  expect(release["build"]).toEqual({ context: "web", args: { A: "b" } });
  expect(said).toContain("without the build argument NPM_TOKEN");
  expect(said).not.toContain("hunter2x");
});

test.each([
  ["https://git.example.org/shop.git", "its build context is a URL"],
  ["~/shop", "has a path of the old machine"],
  ["{ dockerfile_inline: FROM a }", "it has `dockerfile_inline`"],
])("`build: %s` cannot be imported", (build, text) =>
  expect(() => shop(`build: ${build}`)).toThrow(text),
);
