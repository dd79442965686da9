/**
 * The rule for links, on the real kernel. test/lab/recovery/intruder.test.ts has the commands that
 * use it.
 */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { confining } from "#components/data/lifecycle/confine";
import { quote } from "#provider/shell-file";
import { folderWith } from "#test/support/contexts";
import { needs } from "#test/support/prerequisites";

needs("root", "python", "namespaces");

/**
 * `app`, `deep` and the claim's `data` are links of the owner's. Each `link` is an application's.
 */
function confined(path: string, command: string): string {
  const cwd = folderWith({
    "host/file": "secret",
    "disk/app/sub/file": "mine",
    "disk/other/file": "other",
    "claim/file": "row",
  });
  const links = `ln -s disk/app app; ln -s app/link deep; ln -s ../../host app/link; ln -s / app/inner
    mkdir -p local/wiki/db; ln -s "$PWD/claim" local/wiki/db/data; ln -s ../host claim/link`;
  const writable = ["app", "app/inner", "disk/other", "missing", "local/*/*/data"].map(
    (name) => `${cwd}/${name}`,
  );
  const prefix = confining({ paths: [`${cwd}/${path}`], writable: ["/", ...writable] });
  const { stdout, stderr } = spawnSync(
    "sh",
    ["-ec", `${links}; ${prefix} sh -ec ${quote(command)}`],
    { cwd, encoding: "utf8" },
  );
  return (stdout + stderr).replaceAll(`${cwd}/`, "");
}

test.each([
  ["app/sub/file", /^mine$/],
  ["local/wiki/db/data/file", /^row$/],
  ["app/link/file", /^disk\/app\/link is a symbolic link in disk\/app,/],
  ["disk/app/link/file", /^disk\/app\/link is a symbolic link/],
  ["deep/file", /^disk\/app\/link is a symbolic link/],
  ["app/inner/", /^disk\/app\/inner is a symbolic link/],
  ["claim/link/file", /^claim\/link is a symbolic link in claim,/],
])("reading %s gives %s", (path, expected) =>
  expect(confined(path, `cat ${path}`)).toMatch(expected),
);

test.each(["app/sub/file", "app/", "disk", ""])(
  "work on '%s' follows no link that appears meanwhile",
  (path) =>
    expect(confined(path, "cd disk/app; rm -r sub; mv link sub; cat sub/file")).toContain(
      "Too many levels of symbolic links",
    ),
);

test("a link itself can be replaced, and a hard link can join two volumes", () => {
  expect(confined("app/link", "rm app/link; mkdir app/link")).toBe("");
  expect(confined("disk", "ln disk/other/file disk/app/; cat app/file")).toBe("other");
});
