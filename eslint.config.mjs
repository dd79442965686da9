import { dirname, relative, resolve } from "node:path";
import tseslint from "typescript-eslint";

const words = ["components/words", "components/*/words"];
const site = ["inventory", "artifacts", "devices", "provider", "components"];

/** What each folder may import besides itself. For a file, the first entry that contains it counts; without one, nothing is allowed. */
const allowed = {
  inventory: words,
  artifacts: ["inventory", ...words],
  devices: ["inventory"],
  // It reads the inventory as strictly as the program does.
  "provider/address-book": ["provider", "inventory", "devices", "components/rules"],
  provider: ["inventory", "devices"],
  components: site,
  // It has the host keys of a new site confirmed.
  "commands/init": [...site, "commands/*$", "commands/trust"],
  "commands/*": [...site, "commands/*$"],
  "program/croft": ["commands", "lab/main", "artifacts/lock-main"],
  program: [],
  index: [...site, "program"],
  lab: [...site, "commands/command-line", "program/late"],
  bench: [...site, "lab", "program/start", "test/support", "test/lab/support"],
  test: ["*"],
};

/** The beginning of a path that a pattern matches. `*` is one name, and `$` excludes what lies below it. */
const within = (path, pattern) =>
  new RegExp(`^${pattern.replaceAll("*", "[^/]+")}(?=/|$)`).exec(path)?.[0];

const moduleAt = (file) => relative(import.meta.dirname, file).replace(/\.[jt]s$/, "");

/** `no-restricted-imports` sees no `import()`, and cannot tell which folder "../commands" is. */
const folders = {
  create({ filename, report }) {
    const from = moduleAt(filename);
    const entry = Object.keys(allowed).find((pattern) => within(from, pattern));
    const may = entry === undefined ? [] : [...new Set([within(from, entry), ...allowed[entry]])];
    const check = ({ source }) => {
      if (!source?.value?.startsWith(".")) return;
      const to = moduleAt(resolve(dirname(filename), source.value));
      if (may.some((pattern) => within(to, pattern))) return;
      const only = may.join(", ") || "nothing, until its folder has an entry there";
      const message = `${from} may not import ${to}; eslint.config.mjs allows ${only}`;
      report({ node: source, message });
    };
    return {
      "ImportDeclaration, ImportExpression, ExportNamedDeclaration, ExportAllDeclaration": check,
    };
  },
};

/** Modules of `files` may not import what matches; of several entries for one file the last one counts. */
const forbid = (files, regex, message) => ({
  files,
  rules: { "no-restricted-imports": ["error", { patterns: [{ regex, message }] }] },
});

export default tseslint.config(
  { ignores: ["dist/", "node_modules/", ".lab/", "provider/bin/", "lab/plugins/bin/"] },
  ...tseslint.configs.recommended,
  {
    files: ["**/*.ts"],
    languageOptions: {
      parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname },
    },
    plugins: { croft: { rules: { folders } } },
    rules: {
      "croft/folders": "error",
      "@typescript-eslint/no-floating-promises": "error",
      "@typescript-eslint/no-misused-promises": "error",
      "@typescript-eslint/consistent-type-imports": "error",
    },
  },
  forbid(
    ["provider/kinds/*/*.ts"],
    "^\\.\\./(?!\\.\\./)",
    "what these kinds share stands in a folder of its subject beside kinds/",
  ),
  forbid(
    ["components/*/kinds/*/*.ts"],
    "^\\.\\./(?!\\.\\./)",
    "what the kinds of a layer share stands in live/ beside kinds/",
  ),
  forbid(
    ["components/*/{plan,words,rules}.ts", "components/*/render*.ts", "components/shared-files.ts"],
    "^@pulumi/|/kinds/",
    "plans and renders are pure: components wire resources",
  ),
);
