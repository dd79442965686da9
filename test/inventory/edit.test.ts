import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type Edit, withValues } from "../../inventory/edit";
import { isMapping } from "../../inventory/is-mapping";
import { inventoryData } from "../../inventory/parse";
import { valueAt } from "../../inventory/source";

const withHostKey = (text: string, host: string, value: string) =>
  withValues(text, [["hosts", host, "hostKey"], value]);

const key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMW+HOcFruZGPnp6EXsgzmIdUYuJGKP+wuxX2z4KGtHH";
const old = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/** The lines that differ, as `git diff` shows them. */
function diff(before: string, after: string): string[] {
  const [olds, news] = [before.split("\n"), after.split("\n")];
  return [
    ...olds.filter((line) => !news.includes(line)).map((line) => `-${line}`),
    ...news.filter((line) => !olds.includes(line)).map((line) => `+${line}`),
  ];
}

const block = `# The house.
site: home   # odd   spacing
hosts:

    nas:   # in the cellar
        class:   "node"
        address: 192.168.1.11
        mesh: 10.66.0.11   # never changes

        disks: [ /dev/disk/by-id/one,   /dev/disk/by-id/two ]
    den: {class: node,   address: 192.168.1.12, mesh: 10.66.0.12}   # flow
mesh: { kind: wireguard }
# The end.`;

test("a new key is written below the addresses, and nothing else changes", () => {
  const after = withHostKey(block, "nas", key);
  expect(diff(block, after)).toEqual([`+        hostKey: ${key}`]);
  expect(after).toContain(
    `mesh: 10.66.0.11   # never changes\n        hostKey: ${key}\n\n        disks: [ /dev`,
  );
});

test("in braces, a new key is written inside them", () => {
  expect(diff(block, withHostKey(block, "den", key))).toEqual([
    "-    den: {class: node,   address: 192.168.1.12, mesh: 10.66.0.12}   # flow",
    `+    den: {class: node,   address: 192.168.1.12, mesh: 10.66.0.12, hostKey: ${key}}   # flow`,
  ]);
});

test.each([
  ["plain", `hostKey: ${old}  # since 2024`, `hostKey: ${key}  # since 2024`],
  ["quoted", `hostKey: "${old} root@nas"`, `hostKey: "${key}"`],
  ["empty", "hostKey:", `hostKey: ${key}`],
  ["empty with a comment", "hostKey:   # to be learned", `hostKey: ${key}   # to be learned`],
  ["empty quotes", 'hostKey: ""  # to be learned', `hostKey: ${key}  # to be learned`],
  ["null", "hostKey: ~", `hostKey: ${key}`],
])("an old value that is %s is replaced in place", (_, before, after) => {
  const text = (line: string) => `hosts:\n  nas:\n    ${line}\n    address: 192.168.1.11\n`;
  expect(withHostKey(text(before), "nas", key)).toBe(text(after));
});

test("line endings stay as they are", () => {
  const text = "hosts:\r\n  nas:\r\n    address: 192.168.1.11\r\n    class: node\r\n";
  expect(withHostKey(text, "nas", key)).toBe(
    `hosts:\r\n  nas:\r\n    address: 192.168.1.11\r\n    hostKey: ${key}\r\n    class: node\r\n`,
  );
  const last = "hosts:\n  nas:\n    address: 192.168.1.11";
  expect(withHostKey(last, "nas", key)).toBe(`${last}\n    hostKey: ${key}\n`);
});

test("a second host's key leaves the first one alone", () => {
  const twice = withHostKey(withHostKey(block, "nas", key), "den", old);
  expect(diff(block, twice)).toHaveLength(3);
});

test("what cannot be edited is an error that has the value to write", () => {
  expect(() => withHostKey("hosts:\n  nas: { hostKey }\n", "nas", key)).toThrow(
    `hosts.nas.hostKey cannot be edited safely; write there by hand: ${key}`,
  );
});

describe("with a new release, the layout", () => {
  const added = "  new:\n    image: a:1\n";
  test.each([
    ["releases: { a: 1 }\n", "releases: { a: 1, new: { image: a:1 } }\n"],
    ["site:   x # mine", `site:   x # mine\n\nreleases:\n${added}`],
    ["releases: {} # none\nweb: 1\n", `releases: # none\n${added}web: 1\n`],
    [
      "releases:\n  a: {x: 1}\n# off\n\n  b: 2\n  # c: 3\n\n# Web\nweb: 1\n",
      `releases:\n  a: {x: 1}\n# off\n\n  b: 2\n  # c: 3\n${added}\n# Web\nweb: 1\n`,
    ],
    ["releases:\r\n    a: 1\r\n", "releases:\r\n    a: 1\r\n    new:\r\n        image: a:1\r\n"],
  ])("%j stays", (before, after) =>
    expect(withValues(before, [["releases", "new"], { image: "a:1" }])).toBe(after),
  );
});

test.each([
  [
    "backups:\n  to: a # far\n\n# next\nweb: {}\n",
    "backups:\n  to: a # far\n  releases: { shop: {} }\n\n# next\nweb: {}\n",
  ],
  ["backups:\n  to: a", "backups:\n  to: a\n  releases: { shop: {} }\n"],
  ["backups: { to: a }\n", "backups: { to: a, releases: { shop: {} } }\n"],
  ["backups:\n  releases: {}\n", "backups:\n  releases: { shop: {} }\n"],
  [
    "backups:\n  releases: { wiki: {} } # one\n",
    "backups:\n  releases: { wiki: {}, shop: {} } # one\n",
  ],
  [
    "backups:\r\n  releases:\r\n    wiki:\r\n      before: { db: x }\r\n  to: a\r\n",
    "backups:\r\n  releases:\r\n    wiki:\r\n      before: { db: x }\r\n    shop: {}\r\n  to: a\r\n",
  ],
])("%j becomes %j", (text, edited) =>
  expect(withValues(text, [["backups", "releases", "shop"], {}])).toBe(edited),
);

describe("anchors", () => {
  const text = "a: &app\n  image: &image x:1\nb:\n  <<: *app\nc:\n  image: *image\nd: *app\n";
  const edited = (...names: string[]) =>
    withValues(text, ...names.map((name): Edit => [[name, "image"], "x:2"]));

  test("stay if all their users change", () =>
    expect(edited("d", "c", "b", "a")).toBe(text.replace("x:1", "x:2")));

  // Broken by: editing the anchor alone, which would upgrade or roll back other releases too.
  test.each(["a", "b", "c", "d"])("an edit of %s changes no other", (name) =>
    expect(inventoryData(edited(name))).toEqual({
      ...(inventoryData(text) as object),
      [name]: { image: "x:2" },
    }),
  );
});

test("every value of an example can be replaced, and every mapping gets a key", () => {
  const text = readFileSync("stacks/trio.yaml", "utf8");
  const pathsIn = (value: unknown): string[][] =>
    isMapping(value)
      ? [
          ["added"],
          ...Object.entries(value).flatMap(([key, inner]) =>
            pathsIn(inner).map((rest) => [key, ...rest]),
          ),
        ]
      : [[]];
  for (const path of pathsIn(inventoryData(text)))
    for (const value of ["1.10, #a", { image: "a:1", ports: [80] }])
      expect(valueAt(inventoryData(withValues(text, [path, value])), path)).toEqual(value);
});
