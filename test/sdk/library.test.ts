/**
 * `croft/sdk` as a project that `init` has written uses it, with the examples of docs/library.md. There is no engine here:
 * test/lab/applications/library-and-jobs.test.ts runs them on a site.
 */
import { spawnSync } from "node:child_process";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { parse, stringify } from "yaml";
import { renderLock } from "../../artifacts/lock";
import { projectFiles } from "../../commands/init/files";
import { switchToTypeScript } from "../../commands/init/typescript";
import { connectionOf } from "../../sdk/lookup";
import { everyArtifact } from "../support/artifacts";
import { exampleOf } from "../support/library-examples";
import { hostKey, siteOf } from "../support/stacks";

const root = join(__dirname, "../..");
const folder = mkdtempSync(join(tmpdir(), "croft-library-"));
afterAll(() => rmSync(folder, { recursive: true }));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

function must(program: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawnSync(program, args, { cwd: folder, encoding: "utf8" });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

const pi1 = { class: "pi", address: "192.168.1.21", mesh: "10.66.0.1", hostKey: hostKey("pi1") };
const bare = {
  site: "home",
  defaults: 2027,
  classes: { pi: { architecture: "arm64" } },
  hosts: { pi1 },
  mesh: { kind: "wireguard", network: "10.66.0.0/24" },
  artifacts: { lock: "lock.yaml" },
};
const cluster = {
  ...bare,
  hosts: { pi1: { ...pi1, roles: ["control-plane", "worker"] } },
  kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2 },
};
const home = { ...cluster, releases: { wiki: { image: "wiki:1" } } };

beforeAll(() => {
  for (const [path, text] of Object.entries(projectFiles("0.1.0"))) write(path, text);
  for (const [stack, inventory] of Object.entries({ bare, cluster, home }))
    write(`stacks/${stack}.yaml`, stringify(inventory));
  write("lock.yaml", renderLock(everyArtifact(siteOf(home)).lock));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(root, join(folder, "node_modules/croft"));
  for (const name of ["@pulumi", "@types", "typescript"])
    symlinkSync(join(root, "node_modules", name), join(folder, "node_modules", name));
  switchToTypeScript(folder, root);
  write("generated.ts", readFileSync(join(folder, "index.ts"), "utf8"));
  write("index.ts", exampleOf("A Kubernetes object"));
  write("command.ts", exampleOf("A command on a host"));
  write("index.test.ts", exampleOf("A unit test"));
  write(
    "mistakes.ts",
    `import { datacentre } from "croft/sdk";
    // @ts-expect-error: the declarations are found, and are not \`any\`
    datacentre().site.hosts[0].meshAdress;
    // @ts-expect-error: so are those of the outputs
    datacentre().outputs.kubeconfigs;`,
  );
  must("node", "node_modules/typescript/bin/tsc");
}, 300_000);

interface Declared {
  readonly type: string;
  readonly name: string;
  readonly inputs: Record<string, unknown>;
}

/** What some code declares under the mocks, and the keys of its value or the message of its error. */
function run(stack: string, code: string) {
  const program = `const { runtime } = require("@pulumi/pulumi"); const declared = [];
    const newResource = (one) => (declared.push(one), { id: one.name, state: one.inputs });
    runtime.setMocks({ newResource }, "croft", "${stack}", true).then(async () => {
      let result;
      try { result = Object.keys(await ${code}); } catch (error) { result = error.message; }
      await runtime.disconnect();
      console.log(JSON.stringify({ declared, result }));
    });`;
  const last = must("node", "-e", program).trimEnd().split("\n").at(-1)!;
  return JSON.parse(last) as { declared: Declared[]; result: string[] | string };
}

const namesOf = (declared: readonly Declared[]) =>
  declared.map(({ type, name }) => `${type} ${name}`).sort();

test("the project that init writes declares and exports what index.js does", () => {
  const before = run("home", 'require("croft")');
  const after = run("home", 'require("./bin/generated.js")');
  expect(namesOf(before.declared)).toContain("kubernetes:helm.sh/v3:Release releases-wiki");
  expect(namesOf(after.declared)).toEqual(namesOf(before.declared));
  expect([before.result, after.result]).toEqual(Array(2).fill(["roaming", "kubeconfig"]));
});

test("the example of a unit test passes on that of a Kubernetes object", () =>
  expect(must("node", "--test", "--test-reporter=tap", "bin/index.test.js")).toContain("# pass 1"));

test("the example of a command connects with the host's pinned key", () => {
  const { declared, result } = run("home", 'require("./bin/command.js")');
  const { connection } = declared.find(({ name }) => name === "kernel")!.inputs;
  expect(connection).toMatchObject({
    value: { host: pi1.address, port: 22, user: "root", hostKey: pi1.hostKey },
  });
  expect(result).toEqual(["roaming", "kubeconfig", "kernel"]);
});

test("the CI job's check passes", () => {
  const { jobs } = parse(exampleOf("Checking pull requests")) as {
    jobs: { check: { steps: { run?: string }[] } };
  };
  const line = jobs.check.steps.find(({ run }) => run?.startsWith("npx croft "))!.run!;
  const croft = "node_modules/croft/dist/program/croft.js";
  expect(must("node", croft, ...line.split(" ").slice(2))).toContain("are valid");
});

// Broken by: importing program/start, or reading the configuration while the module loads.
test("importing the library declares nothing, and leaves the process as it is", () => {
  const program = `const pulumi = require("@pulumi/pulumi");
    const state = () => [pulumi.log.debug, Error.prepareStackTrace, JSON.stringify([process.env, process.eventNames()])];
    const before = state();
    const exported = Object.keys(require("croft/sdk"));
    console.log(JSON.stringify([exported, state().map((one, n) => one === before[n])]));`;
  expect(JSON.parse(must("node", "-e", program))).toEqual([["datacentre"], [true, true, true]]);
  expect(run("home", 'require("croft/sdk")').declared).toEqual([]);
});

const call = 'require("croft/sdk").datacentre()';

describe.each([
  ["index.ts", 'require("croft")'],
  ["datacentre()", call],
])("the safeguards of %s", (_, entry) => {
  test("no debug message reaches the engine, although a bare program's do", () => {
    const debugMessages = (code: string) =>
      run(
        "home",
        `(() => {
          const seen = {};
          const log = (request, done) => (request.getSeverity() === 0 && (seen.debug = 1), done());
          require("@pulumi/pulumi/runtime/settings").getEngine = () => ({ log });
          ${code};
          require("@pulumi/pulumi").log.debug("a key");
          return new Promise((resolve) => setTimeout(resolve, 200, seen));
        })()`,
      ).result;
    expect(debugMessages(entry)).toEqual([]);
    expect(debugMessages("")).toEqual(["debug"]);
  });

  test("a program that ends before all is registered fails", () => {
    const program = `const { runtime } = require("@pulumi/pulumi");
      const newResource = ({ type, name, inputs }) =>
        type === "croft:host:Packages" ? new Promise(() => {}) : { id: name, state: inputs };
      runtime.setMocks({ newResource }, "croft", "bare", true)
        .then(() => runtime.runInPulumiStack(async () => void ${entry}));`;
    const { status, stderr } = spawnSync("node", ["-e", program], {
      cwd: folder,
      encoding: "utf8",
    });
    expect(stderr).toMatch(/the program ended before \d+ of its resources were registered/);
    expect(status).toBe(32);
  });

  test("nothing is declared until `host replace` has restored the data", () => {
    const journal = (done: string[]) =>
      write("restored/home/replacement.json", JSON.stringify({ line: "pi1 me@pi", done }));
    onTestFinished(() => rmSync(join(folder, "restored"), { recursive: true }));
    journal([]);
    expect(run("home", entry)).toEqual({
      declared: [],
      result: expect.stringContaining("host replace pi1 me@pi --stack home") as string,
    });
    journal(["restored"]);
    expect(run("home", entry).declared).not.toEqual([]);
  });
});

test("a cluster without objects gets its provider when the program asks for it, and only one", () => {
  const providers = (code: string) =>
    namesOf(run("cluster", code).declared).filter((name) => name.includes("providers:"));
  expect(providers(call)).toEqual([]);
  expect(providers(`((k) => [k.provider, k.provider])(${call}.kubernetes)`)).toEqual([
    "pulumi:providers:kubernetes kubernetes",
  ]);
});

test.each([
  [
    "home",
    "releases.wikki",
    "the release wikki, which is not in the inventory; did you mean wiki?",
  ],
  ["home", 'connectionTo("nas")', "the host nas, which is not in the inventory; write pi1"],
  ["bare", "kubernetes.provider", "has no cluster; add a `kubernetes` section"],
])("on %s, %s is refused", (stack, member, reason) =>
  expect(run(stack, `${call}.${member}`).result).toContain(reason),
);

test("a connection has one jump host at most", () => {
  const access = (host: string) => ({ host, address: host, port: 22, user: "me", hostKey: host });
  const behind = { ...access("b"), jump: access("a") };
  expect(connectionOf(behind).proxy).toEqual({ host: "a", port: 22, user: "me", hostKey: "a" });
  expect(() => connectionOf({ ...access("c"), jump: behind })).toThrow("behind two jump hosts");
});

test("types/ is what `npm run docs` writes", () => {
  const fresh = join(folder, "types");
  must(
    "node",
    "node_modules/typescript/bin/tsc",
    "-p",
    join(root, "tsconfig.types.json"),
    "--outDir",
    fresh,
  );
  const textsIn = (place: string) =>
    readdirSync(place, { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith(".ts"))
      .sort()
      .map((path) => `// ${path}\n${readFileSync(join(place, path), "utf8")}`)
      .join("");
  expect(textsIn(join(root, "types"))).toBe(textsIn(fresh));
  // An import of a module that has no declarations would silently be `any` in users' projects.
  expect(new Set(textsIn(fresh).match(/(?<=from ")\.[^"]*/g))).toEqual(
    new Set(["./types", "../components/outputs"]),
  );
});
