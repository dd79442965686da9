import { describe, expect, test } from "vitest";
import { catalogue, type ArtifactRow } from "../../artifacts/catalogue";
import { parseLock, renderLock, type LockRow } from "../../artifacts/lock";
import { artifactFaults, mirrorImage, mirrorPath, resolveArtifact } from "../../artifacts/resolve";

const hash = (digit: string) => digit.repeat(64);

const rows: readonly ArtifactRow[] = [
  {
    name: "tool",
    version: "1.2.3",
    architecture: "amd64",
    kind: "binary",
    source: "https://up.example/v1.2.3/tool-x64",
  },
  {
    name: "picture",
    version: "4.5.6",
    architecture: "amd64",
    kind: "image",
    source: "reg.example/a/picture:v4.5.6",
  },
];
const lock: readonly LockRow[] = [
  { name: "tool", version: "1.2.3", architecture: "amd64", source: "here", sha256: hash("a") },
  { name: "picture", version: "4.5.6", architecture: "amd64", source: "there", sha256: hash("b") },
];
const mirror = { http: "http://10.9.8.7:1111/", registry: "http://10.9.8.7:2222" };

describe("resolving an artifact", () => {
  const tool = { version: "1.2.3", sha256: hash("a") };
  test("without a mirror, a file comes from upstream", () =>
    expect(resolveArtifact({ catalogue: rows, lock }, "tool", "amd64")).toEqual({
      artifact: { ...tool, url: "https://up.example/v1.2.3/tool-x64" },
    }));
  test("with a mirror, a file comes from its HTTP base, under name, version and architecture", () =>
    expect(resolveArtifact({ catalogue: rows, lock, mirror }, "tool", "amd64")).toEqual({
      artifact: { ...tool, url: "http://10.9.8.7:1111/tool/1.2.3/amd64/tool-x64" },
    }));
  test("an image keeps its upstream reference, even with a mirror", () =>
    expect(resolveArtifact({ catalogue: rows, lock, mirror }, "picture", "amd64")).toEqual({
      artifact: { version: "4.5.6", url: "reg.example/a/picture:v4.5.6", sha256: hash("b") },
    }));

  const faults: [string, string, "amd64" | "arm64", readonly LockRow[], string, string][] = [
    [
      "an unknown name",
      "spoon",
      "amd64",
      lock,
      "artifacts.spoon",
      "is not in the catalogue; add a row",
    ],
    [
      "an architecture that upstream lacks",
      "tool",
      "arm64",
      lock,
      "artifacts.tool",
      "has no arm64 row in the catalogue, only amd64",
    ],
    [
      "an artifact without a locked hash",
      "tool",
      "amd64",
      [],
      "artifacts.tool/1.2.3/amd64",
      'has no hash in the lock file; add it with "npx croft lock"',
    ],
    [
      "an artifact with only another version's hash",
      "tool",
      "amd64",
      [{ ...lock[0]!, version: "1.2.2" }],
      "artifacts.tool/1.2.3/amd64",
      'has no hash in the lock file, which has only tool/1.2.2/amd64; add it with "npx croft lock"',
    ],
    [
      "an artifact with only another architecture's hash",
      "tool",
      "amd64",
      [{ ...lock[0]!, architecture: "arm64" }],
      "artifacts.tool/1.2.3/amd64",
      'has no hash in the lock file, which has only tool/1.2.3/arm64; add it with "npx croft lock"',
    ],
  ];
  test.each(faults)("refuses %s", (_title, name, architecture, locked, path, reason) =>
    expect(resolveArtifact({ catalogue: rows, lock: locked }, name, architecture)).toEqual({
      fault: { path, reason },
    }),
  );
  test("all faults of a list are reported at once, and valid entries are not", () =>
    expect(
      artifactFaults({ catalogue: rows, lock }, [
        { name: "spoon", architecture: "amd64" },
        { name: "tool", architecture: "amd64" },
        { name: "tool", architecture: "arm64" },
      ]).map((f) => f.path),
    ).toEqual(["artifacts.spoon", "artifacts.tool"]));
});

describe("catalogue", () => {
  const all = catalogue();
  test("has every artifact exactly once per architecture", () => {
    const keys = all.map((r) => `${r.name} ${r.architecture}`);
    expect(keys.length).toBe(new Set(keys).size);
    const of = (arch: string) => all.filter((r) => r.architecture === arch).map((r) => r.name);
    expect(of("arm64")).toEqual(of("amd64"));
  });
  test("no two files share a path in the mirror", () => {
    const paths = all.filter((r) => r.kind !== "image").map(mirrorPath);
    expect(paths.length).toBe(new Set(paths).size);
  });
  test("no two images share a name in the mirror", () => {
    const names = all.filter((r) => r.architecture === "amd64" && r.kind === "image");
    expect(names.length).toBe(new Set(names.map(mirrorImage)).size);
    expect(mirrorImage(names.find((r) => r.name === "coredns")!)).toBe("coredns/coredns:v1.14.2");
  });
});

describe("lock file", () => {
  test("is parsed back as written, sorted by name, version and architecture", () =>
    expect(parseLock(renderLock(lock))).toEqual({ rows: [lock[1], lock[0]], faults: [] }));
  /** Aliases that expand exponentially. */
  const folded = [..."bcdefghi"].reduce(
    (text, name, n) => `${text}${name}: &${name} [${`*${"abcdefgh"[n]}, `.repeat(9)}]\n`,
    "a: &a [x]\n",
  );
  const row = (extra: string) =>
    `artifacts:\n- {name: n, version: "1", architecture: amd64, source: s, ${extra}}\n`;
  test.each([
    ["a short hash", row("sha256: abc"), "lock.artifacts.0.sha256"],
    ["an upper-case hash", row(`sha256: ${hash("A")}`), "lock.artifacts.0.sha256"],
    ["an unknown key", row(`sha256: ${hash("a")}, size: 3`), "lock.artifacts.0"],
    ["no list", "{}", "lock.artifacts"],
    ["no content", "", "lock"],
    ["aliases that expand exponentially", folded, "lock"],
    ["broken YAML", "artifacts: [", "lock"],
    [
      "a row listed twice",
      `artifacts:\n${[1, 2].map(() => `- {name: n, version: "1", architecture: amd64, source: s, sha256: ${hash("c")}}\n`).join("")}`,
      "lock.n/1/amd64",
    ],
  ])("with %s is refused", (_title, text, path) => {
    const { rows: got, faults } = parseLock(text);
    expect([got, faults[0]?.path]).toEqual([[], path]);
  });

  // Broken by: the schema library's own messages, "expected string, received undefined".
  test("every fault of a row says what is wrong and how to fix it", () => {
    const learn = 'correct it, or delete the file and run "npx croft lock"';
    const text = "artifacts: [{ name: 7, architecture: mips, source: s, sha256: x, size: 3 }]";
    expect(parseLock(text).faults).toEqual([
      { path: "lock.artifacts.0.name", reason: `must be a string; ${learn}` },
      { path: "lock.artifacts.0.version", reason: `is missing; ${learn}` },
      {
        path: "lock.artifacts.0.architecture",
        reason: `must be one of amd64, arm64, all; ${learn}`,
      },
      {
        path: "lock.artifacts.0.sha256",
        reason: `must be 64 lower-case hexadecimal digits; ${learn}`,
      },
      { path: "lock.artifacts.0", reason: `has unknown keys: size; ${learn}` },
    ]);
  });
});
