/**
 * `croft/sdk` as a project that `init` has written uses it, with the examples of
 * docs/guides/typescript.md. There is no engine here:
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
import { layers } from "../../components/layers";
import { loadSite } from "../../inventory/load";
import { connectionOf } from "../../sdk/lookup";
import type { Declared as TestedSite } from "../../sdk/testing";
import { everyArtifact } from "../support/artifacts";
import { exampleOf } from "../support/library-examples";
import { hostKey } from "../support/stacks";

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
const shared = {
  ...cluster,
  include: ["stacks/apps.ts"],
  web: { domain: "home.internal", certificates: "own", startPage: false },
  volumes: { defaultHost: "pi1" },
  backups: { to: "pi1:/srv/backups" },
  releases: {
    wiki: { image: "wiki:1", secrets: { key: "given" }, environment: { KEY: "$(secret:key)" } },
  },
};

beforeAll(() => {
  for (const [path, text] of Object.entries(projectFiles("0.1.0"))) write(path, text);
  for (const [stack, inventory] of Object.entries({ bare, cluster, home, shared }))
    write(`stacks/${stack}.yaml`, stringify(inventory));
  write("stacks/apps.ts", exampleOf("TypeScript", "stacks"));
  const withAll = loadSite(layers, { project: folder, inventory: "stacks/shared.yaml" });
  write("lock.yaml", renderLock(everyArtifact(withAll).lock));
  write("Pulumi.home.yaml", "");
  mkdirSync(join(folder, "node_modules"), { recursive: true });
  symlinkSync(root, join(folder, "node_modules/croft"));
  for (const name of ["@pulumi", "@types", "typescript"])
    symlinkSync(join(root, "node_modules", name), join(folder, "node_modules", name));
  switchToTypeScript(folder, root);
  write("generated.ts", readFileSync(join(folder, "index.ts"), "utf8"));
  write("generated.test.ts", readFileSync(join(folder, "index.test.ts"), "utf8"));
  write("hosts.ts", exampleOf("Files, units and packages", "hosts"));
  write("secrets.ts", exampleOf("Outputs as secrets"));
  write("index.ts", exampleOf("A Kubernetes object"));
  write("command.ts", exampleOf("A command on a host", "hosts"));
  write("index.test.ts", exampleOf("A unit test"));
  write(
    "mistakes.ts",
    `import { datacentre } from "croft/sdk";
    // @ts-expect-error: the declarations are found, and are not \`any\`
    datacentre().site.hosts[0].meshAdress;
    // @ts-expect-error: so are those of the outputs
    datacentre().outputs.kubeconfigs;
    // @ts-expect-error: and those of the inventory
    const release: import("croft/inventory").Release = { imgae: "wiki:1" };`,
  );
  must("node", "node_modules/typescript/bin/tsc");
}, 300_000);

interface Declared {
  readonly type: string;
  readonly name: string;
  readonly inputs: Record<string, unknown>;
}

/**
 * What some code declares under the mocks, and the keys of its value or the message of its error.
 */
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

test("the test that init writes passes", () =>
  expect(must("node", "--test", "--test-reporter=tap", "bin/generated.test.js")).toContain(
    "# pass 1",
  ));

/** What `runProgram` returns for another index.ts, or its error. */
function underMocks(stack: string, code: string): TestedSite | string {
  const former = readFileSync(join(folder, "index.ts"), "utf8");
  onTestFinished(() => write("index.ts", former));
  write("index.ts", code);
  const program = `require("croft/testing").runProgram("${stack}").catch(({ message }) => message)
    .then((result) => console.log(JSON.stringify(result)))`;
  return JSON.parse(must("node", "-e", program)) as TestedSite | string;
}

test("the view has a component's images, volumes and web apps, and the program's public Ingress", () => {
  const ingress = (name: string, annotations: object) =>
    `new Ingress("${name}", { metadata: { annotations: ${JSON.stringify(annotations)} }, spec: { ingressClassName: "croft-web",
      rules: [{ host: "${name}.example.org", http: { paths: [{ path: "/" }] } }] } }, { provider: home.kubernetes.provider });`;
  const { releases, exposure } = underMocks(
    "shared",
    `import { Ingress } from "@pulumi/kubernetes/networking/v1";
    ${exampleOf("Outputs as secrets")}
    ${ingress("blog", { "croft.internal/from": "internet" })} ${ingress("diary", {})}`,
  ) as TestedSite;
  expect(releases["news"]).toEqual({
    namespace: "news",
    images: ["docker.io/freshrss/freshrss:1.27.1"],
    volumes: [{ name: "news-var-www-freshrss-data", backup: "paused" }],
    webApps: [{ url: "https://news.home.internal/", from: "home", login: false }],
  });
  expect(exposure).toEqual({
    "https://blog.example.org/": { purpose: "Ingress default/blog", login: false },
  });
});

test("a secret of the program that no release is given is refused", () =>
  expect(
    underMocks("shared", exampleOf("Outputs as secrets").replace("wiki.key", "wiki.kye")),
  ).toContain("is no `given` secret of this stack; did you mean wiki.key?"));

test("the example of a file, a unit and packages declares them on the host", () => {
  const own = run("home", 'require("./bin/hosts.js")').declared.filter(
    ({ name }) => name === "vnstat",
  );
  expect(own).toMatchObject([
    { type: "croft:host:Packages", inputs: { access: { host: "pi1" }, packages: { vnstat: "" } } },
    { type: "croft:host:File", inputs: { mode: "0644", sensitive: false } },
    { type: "croft:host:Service", inputs: { files: { "/etc/vnstat.conf": "/etc/vnstat.conf" } } },
  ]);
});

test.each([
  ["HostFile", { path: "/etc/hosts" }, "Croft"],
  ["HostFile", { path: "/etc//chrony/../chrony/chrony.conf" }, "Croft"],
  ["HostFile", { path: "/etc/kubernetes/manifests/own.yaml" }, "Croft"],
  ["HostFile", { path: "/etc/sysctl.d/90-croft.conf" }, "Croft"],
  ["HostFile", { path: "/etc/systemd/system/chrony.service.d/own.conf" }, "Croft"],
  ["HostUnit", { unit: "ssh.service" }, "Croft"],
  ["HostFile", { path: "/etc/motd" }, "the HostFile motd"],
])("a %s with %j is refused", (resource, args, owner) => {
  const code = `((sdk, host = sdk.datacentre().hosts.pi1) => [
    new sdk.HostFile("motd", { host, path: "/etc/motd", content: "" }),
    new sdk.${resource}("own", { host, content: "", ...${JSON.stringify(args)} }),
  ])(require("croft/sdk"))`;
  expect(run("bare", code).result).toContain(`on pi1, which ${owner} manages`);
});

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
    const exported = Object.keys(require("croft/sdk")).sort();
    console.log(JSON.stringify([exported, state().map((one, n) => one === before[n])]));`;
  expect(JSON.parse(must("node", "-e", program))).toEqual([
    ["HostFile", "HostPackages", "HostUnit", "datacentre"],
    [true, true, true],
  ]);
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
      .filter((path) => path.endsWith(".ts") && path !== "inventory.d.ts")
      .sort()
      .map((path) => `// ${path}\n${readFileSync(join(place, path), "utf8")}`)
      .join("");
  expect(textsIn(join(root, "types"))).toBe(textsIn(fresh));
  // An import of a module that has no declarations would silently be `any` in users' projects.
  expect(new Set(textsIn(fresh).match(/(?<=from ")\.[^"]*/g))).toEqual(
    new Set(["./types", "./hosts", "../components/outputs"]),
  );
});
