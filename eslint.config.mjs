import { dirname, relative, resolve } from "node:path";
import tseslint from "typescript-eslint";

const schemas = ["components/*/schema", "components/(data|addons)/*/schema"];
const site = ["inventory", "artifacts", "devices", "provider", "components"];

/**
 * What each folder may import besides itself. For a file, the first entry that contains it counts;
 * without one, nothing is allowed.
 */
const allowed = {
  inventory: ["types"],
  artifacts: ["inventory", ...schemas],
  devices: ["inventory"],
  // It reads the inventory as strictly as the program does, and the key of MaaS as commands do.
  "provider/address-book": [
    "provider",
    "inventory",
    "devices",
    "components/layers",
    "commands/device-passwords",
  ],
  // A layer may describe a resource better than its kind does.
  "provider/main": ["provider", "components/site/describers"],
  provider: ["inventory", "devices"],
  components: site,
  "commands/subcommands": ["commands", "lab/main"],
  "commands/cli-reference": ["commands/subcommands", "components/site/prerequisites"],
  // It has host keys confirmed, and creates the stack of an inventory that exists.
  "commands/init": [...site, "commands/*$", "commands/(trust|up)"],
  // It restores a release's volumes, and writes its versions.
  "commands/rollback": [...site, "commands/*$", "commands/(engine|restore|update)"],
  // It reports on the backup of the state after each run.
  "commands/engine": [...site, "commands/*$", "commands/backup"],
  "commands/(drill|maas|move)": [...site, "commands/*$", "commands/engine"],
  // It locks what is new, and tests new receivers of alerts.
  "commands/up": [...site, "commands/*$", "commands/(engine|lock|alert)"],
  // It creates the stack if that is missing.
  "commands/secret": [...site, "commands/*$", "commands/up"],
  // These two are built from the steps of other commands.
  "commands/host": [...site, "commands/*$", "commands/(init|trust|engine|up|restore|rollback)"],
  "commands/recover": [...site, "commands/*$", "commands/(init|trust|up|restore)"],
  "commands/*": [...site, "commands/*$"],
  "program/croft": ["program/from-bundle"],
  // It loads what the bundle's code cache is to have.
  "program/warm-up": [...site, "commands/(check|up)/command"],
  // It starts the backup of the state, which a command can make too.
  "program/state-backup": [
    ...site,
    "program",
    "commands/(backup/after-run|pulumi-cli|state-authentication)",
  ],
  program: site,
  sdk: [...site, "program"],
  index: ["program", "components/datacentre"],
  lab: [...site, "commands/(command-line|table)", "program/(sdk-patches|from-bundle)"],
  bench: [
    ...site,
    "lab",
    "commands/table",
    "commands/init/(files|typescript)",
    "program/start",
    "test/support",
    "test/lab/support",
  ],
  test: ["*"],
};

/** The folders of components/ that only group layers and modules. */
const groups = "(common|data|addons|site)";

/**
 * The order inside components/, whatever their groups are. A folder or module may import only those
 * before it.
 */
const layers = [
  ...["maas", "host", "mesh", "loadbalancer", "dns", "kubernetes", "metrics-server", "storage"],
  ...["nfs", "shared-files", "volumes", "service-addresses", "registries", "lifecycle", "releases"],
  ...["builds", "ports", "web", "network-policies", "monitoring", "logs", "backups", "recovery"],
  ...["scripts", "health", "power", "ups", "*", "layers", "exposure", "describers"],
  ...["prerequisites", "partial-runs", "effect-warnings", "stages", "datacentre"],
];

/** A layer that is not named there comes after the others. */
const rankOf = (name) => layers.indexOf(layers.includes(name) ? name : "*");

/** These come before all layers. */
const basics = "components/(common|layer|outputs)";

/** A layer's entry, and its health checks, which explain what they find with the whole site. */
const overviews = /^[^/]+\/(layer$|health(\/|$))/;

/** Imports against that order that are intended, as paths below components/ and its groups. */
const laterLayers = {
  // A host has one resource for the packages of all layers, because apt cannot run twice at a time.
  // And `state: stopped` is an input of its Machine, which asks the layers above whether they can
  // spare the host.
  "host/managed-host": ["layers", "power/switching"],
  "host/kinds/machine/kind": ["power/stopped-host"],
  // The check is made of the topics of all layers, and some of them show a release's diagnosis.
  "health/check": ["layers"],
  "health-topic": ["releases/diagnosis/diagnose"],
  // Load balancers and DNS servers come before the cluster, but their configuration lists what runs
  // on it.
  "loadbalancer/plan": ["ports/exposed-ports", "storage/objects", "web/access"],
  "dns/plan": ["web/plan"],
  // An alert names the hosts that are to be backed up.
  "monitoring/alerts": ["backups/plan"],
  // It is a process of its own, which reads the inventory as strictly as the Pulumi program does.
  "scripts/worker": ["layers"],
  // These steps start a backup first, or wait for one that is running.
  "kubernetes/live/membership/leaving": ["backups/live/places"],
  "kubernetes/live/upgrade/upgrading": ["backups/live/places"],
  "releases/upgrade/begin": [
    "backups/live/places",
    "backups/live/archive-comment",
    "backups/live/borg",
  ],
  "storage/kinds/ceph-remount/kind": ["backups/live/places"],
};

/**
 * The beginning of a path that a pattern matches. `*` is one name, and `$` excludes what lies below
 * it.
 */
const within = (path, pattern) =>
  new RegExp(`^${pattern.replaceAll("*", "[^/]+")}(?=/|$)`).exec(path)?.[0];

const moduleAt = (file) => relative(import.meta.dirname, file).replace(/\.[jt]s$/, "");

/**
 * A rule for imports within the project. `no-restricted-imports` sees no `import()`, and cannot
 * tell which folder "../commands" is.
 * @param faultOf takes the importing module, the imported one and its name as written, and returns
 * what is wrong, if anything
 */
const importRule = (faultOf) => ({
  create: ({ filename, report }) => ({
    "ImportDeclaration, ImportExpression, ExportNamedDeclaration, ExportAllDeclaration"({
      source,
    }) {
      const name = source?.value ?? "";
      if (!/^[.#]/.test(name)) return;
      const imported = name.startsWith("#")
        ? name.slice(1)
        : moduleAt(resolve(dirname(filename), name));
      const message = faultOf(moduleAt(filename), imported, name);
      if (message !== undefined) report({ node: source, message });
    },
  }),
});

const folders = importRule((from, to) => {
  const entry = Object.keys(allowed).find((pattern) => within(from, pattern));
  const may = entry === undefined ? [] : [...new Set([within(from, entry), ...allowed[entry]])];
  if (may.some((pattern) => within(to, pattern))) return undefined;
  const only = may.join(", ") || "nothing, until its folder has an entry there";
  return `${from} may not import ${to}; eslint.config.mjs allows ${only}`;
});

const layerOrder = importRule((importer, imported) => {
  const modules = [importer, imported];
  if (!modules.every((path) => within(path, "components"))) return undefined;
  if (within(imported, basics)) return undefined;
  const [from, to] = modules.map((path) =>
    path.replace(new RegExp(`^components/(${groups}/)?`), ""),
  );
  const [own, other] = [from, to].map((path) => path.split("/")[0]);
  // Each module there belongs to the layer whose stored data it reads.
  if ([own, other].includes("migrations") || overviews.test(from)) return undefined;
  const isEarlier = !within(importer, basics) && rankOf(other) <= rankOf(own);
  if (isEarlier || laterLayers[from]?.includes(to)) return undefined;
  return `${from} may not import ${to}, because ${other} comes after ${own}; move what both need into ${own} or below`;
});

const shortImports = importRule((_from, to, name) =>
  name.startsWith("../../../") ? `this climbs three folders or more; write #${to}` : undefined,
);

/**
 * Modules of `files` may not import what matches; of several entries for one file the last one
 * counts.
 */
const forbid = (files, regex, message) => ({
  files,
  rules: { "no-restricted-imports": ["error", { patterns: [{ regex, message }] }] },
});

/** The places where a variable or parameter gets its name. */
const declarations = [
  ":function > .params",
  "VariableDeclarator > .id",
  "ArrayPattern > .elements",
  "ObjectPattern > Property > .value",
  "AssignmentPattern > .left",
  "RestElement > .argument",
];

export default tseslint.config(
  { ignores: ["dist/", "types/", "node_modules/", ".lab/", "provider/bin/", "lab/plugins/bin/"] },
  ...tseslint.configs.recommended,
  {
    files: ["**/*.ts"],
    languageOptions: {
      parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname },
    },
    plugins: {
      croft: {
        rules: {
          folders,
          "layer-order": layerOrder,
          "short-imports": shortImports,
        },
      },
    },
    rules: {
      // Prettier wraps the code, and leaves comments alone.
      "max-len": ["error", { code: 1000, comments: 100, ignoreUrls: true }],
      "croft/folders": "error",
      "croft/layer-order": "error",
      "croft/short-imports": "error",
      "no-restricted-syntax": [
        "error",
        {
          selector: `:matches(${declarations.join(", ")})[name=/^(one|it)$/]`,
          message: "name a variable after what it holds, such as `host` or `release`",
        },
      ],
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
    ["components/{*,*/*}/kinds/*/*.ts"],
    "^\\.\\./(?!\\.\\./)",
    "what the kinds of a layer share stands in live/ beside kinds/",
  ),
  forbid(
    [
      "components/{*,{data,addons,site}/*}/{layer,plan,schema}.ts",
      "components/{*,{data,addons,site}/*}/{render,validate}*.ts",
      "components/{*,{data,addons,site}/*}/{schema,render,validate}/*.ts",
      "components/data/shared-files.ts",
    ],
    "^@pulumi/|/kinds/",
    "plans and renders are pure: components wire resources",
  ),
);
