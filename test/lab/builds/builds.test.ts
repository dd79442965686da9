/**
 * From a Dockerfile to a URL, with Croft installed from its package in a folder of its own. The
 * test creates a site of one node, adds a worker, and removes both. Each test continues where the
 * one before has ended. Not proved here: two architectures, and base images from a public registry.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writeFiles } from "../../support/contexts";
import { installPackage } from "../support/package";
import { LabSite } from "../support/site";
import type { Step } from "../support/steps";
import { answerOf, baseImage, toyApp, toyDockerfile, toyInventory } from "../support/toy";

const stack = "builds";
const checkout = process.cwd();
const folder = mkdtempSync(join(tmpdir(), "croft-builds-"));
const [project, toy, notes] = [join(folder, "site"), join(folder, "toy"), join(folder, "notes")];
const patiently = { timeout: 180_000, interval: 1000 };

const idle = { image: baseImage, entrypoint: ["sleep", "infinity"], stopTimeout: "1s" };
const onOne = { ...idle, host: "one" };

/** @param more fields of toy */
function declare({ more = {}, withWorker = false, releases = {}, sections = {} } = {}): void {
  const all = {
    toy: { build: "../toy", page: { name: "toy", port: 3000 }, ...more },
    clients: { programs: { plain: onOne, near: { ...onOne, network: "host" } } },
    ...releases,
  };
  LabSite.declare(stack, toyInventory(stack, { releases: all, ...sections }, withWorker));
}

let site: LabSite;
beforeAll(async () => {
  mkdirSync(project);
  installPackage(project);
  process.chdir(project);
  execFileSync("npx", ["croft", "init", stack, "one=192.168.1.11"]);
  // LabSite starts the commands from here.
  symlinkSync("node_modules/croft/dist", "dist");
  writeFiles(toy, { Dockerfile: toyDockerfile, "app.py": toyApp("hello") });
  writeFiles(toy, { ".dockerignore": "*.log" });
  declare();
  site = await LabSite.bare(stack);
});
afterAll(async () => {
  await LabSite.remove(stack);
  process.chdir(checkout);
  rmSync(folder, { recursive: true });
});

/** @returns all that the command prints */
async function expectExit(code: 0 | 1, line: string): Promise<string> {
  const { code: found, stdout, stderr } = await site.run("bash", ["-c", line], 1000);
  expect(Math.min(found, 1), stdout + stderr).toBe(code);
  return stdout + stderr;
}

const up = "pulumi up --yes --skip-preview --non-interactive";
const croft = (line: string, code: 0 | 1 = 0) =>
  expectExit(code, `npx croft ${line} --stack ${stack}`);
const answer = () => answerOf(site);
const kubectl = (args: string) =>
  site.on("one", `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);
const pods = () =>
  kubectl(
    `-n toy get pods -o jsonpath='{range .items[*]}{.metadata.name} {.spec.nodeName} {.status.containerStatuses[0].restartCount};{end}'`,
  );
const named = (steps: readonly Step[]) =>
  steps.map(({ op, kind, name }) => `${op} ${kind.split(":").at(-1)} ${name}`).sort();

const images = "ctr -n k8s.io images";
const repository = "builds.croft.internal/toy/toy";
const imagesOn = async (host: string) =>
  (await site.on(host, `${images} ls -q`)).split("\n").filter((image) => image.includes("/toy:"));

async function tags(): Promise<string[]> {
  const list = await site.on("one", "curl -s --noproxy '*' 10.66.0.11:5099/v2/toy/toy/tags/list");
  return (JSON.parse(list) as { tags: string[] }).tags;
}

let layer: string;
let firstTag: string;

test("a folder with a Dockerfile answers at its URL, and a second preview is empty", async () => {
  expect(named(await site.preview())).toContain("create BuiltImages releases-toy");
  expect(await expectExit(0, up)).toContain("[5/5] RUN python3 -m py_compile app.py");
  await expect.poll(answer, patiently).toMatch(/^hello [\w-]{36}\n$/);
  layer = (await answer()).split(" ")[1]!;
  firstTag = (await tags())[0]!;
  writeFiles(toy, { "debug.log": "ignored" });
  expect(await site.preview()).toEqual([]);
});

test("an edited line is live again, from the cached layers; its preview builds nothing", async () => {
  writeFiles(toy, { "app.py": toyApp("edited") });
  const promised = named(await site.preview());
  expect(promised).toEqual(
    expect.arrayContaining(["update BuiltImages releases-toy", "update Release releases-toy"]),
  );
  expect(await tags()).toEqual([firstTag]);
  expect(named(await site.up())).toEqual(promised);
  await expect.poll(answer, patiently).toBe(`edited ${layer}`);
  expect(await site.preview()).toEqual([]);
});

test("a broken build prints its last lines, and leaves the running version alone", async () => {
  await expect.poll(pods, patiently).toMatch(/^\S+ one 0;$/);
  const before = await pods();
  writeFiles(toy, { "app.py": toyApp('un"finished') });
  expect(await expectExit(1, up)).toMatch(/building \.\.\/toy on one failed[^]*SyntaxError/);
  expect([await answer(), await pods()]).toEqual([`edited ${layer}`, before]);
  writeFiles(toy, { "app.py": toyApp("edited") });
  expect(await site.preview()).toEqual([]);
});

test("the preview and `check` name each context that cannot be built", async () => {
  writeFiles(folder, { "bare/app.py": "", "large/Dockerfile": "", "large/films/one.mkv": "" });
  truncateSync(join(folder, "large/films/one.mkv"), 5 * 2 ** 30);
  writeFiles(folder, { "linked/Dockerfile": "" });
  symlinkSync("../toy/app.py", join(folder, "linked/app.py"));
  const names = ["bare", "large", "linked"];
  declare({ releases: Object.fromEntries(names.map((name) => [name, { build: `../${name}` }])) });
  try {
    for (const said of [await expectExit(1, "pulumi preview"), await croft("check", 1)]) {
      expect(said).toContain("releases.bare.build: ../bare has no Dockerfile; create it");
      expect(said).toContain("releases.large.build: ../large has 5.0 GiB, most of it in films");
      expect(said).toMatch(/releases.linked.build: .* out of the context: app.py -> \.\.\/toy/);
    }
  } finally {
    declare();
  }
});

test("no pod can push to the registry, which listens in the mesh only", async () => {
  const script = `
import http.client
for method, path in ("GET", "tags/list"), ("POST", "blobs/uploads/"), ("PUT", "manifests/new"):
    registry = http.client.HTTPConnection("10.66.0.11", 5099, timeout=5)
    try:
        registry.request(method, "/v2/toy/toy/" + path)
        print(registry.getresponse().status)
    except OSError:
        print("closed")`;
  const from = (pod: string) =>
    kubectl(`-n clients exec deployment/${pod} -- python3 -c '${script}'`);
  expect(await from("near")).toBe("200\n405\n405\n");
  // systemd's filter drops this pod's packets, if the kernel has it.
  expect(["200\n405\n405\n", "closed\nclosed\nclosed\n"]).toContain(await from("plain"));
  const listening = await site.on("one", "ss -Hltnp | awk '/docker-registry/ { print $4 }'");
  expect(listening).toBe("10.66.0.11:5099\n");
});

test("a new worker gets the image, and keeps it through the kubelet's garbage collection", async () => {
  const current = await imagesOn("one");
  declare({ withWorker: true });
  await site.lab("hosts");
  await site.up();
  const pinned = current.filter((image) => !image.endsWith(firstTag));
  expect(await imagesOn("two")).toEqual(pinned);

  // No pod uses either image there. That the earlier one goes shows that the collection has run.
  await site.on(
    "two",
    `set -e; ${images} pull --hosts-dir /etc/containerd/certs.d ${repository}:${firstTag} >/dev/null
    printf '%s\\n' 'apiVersion: kubelet.config.k8s.io/v1beta1' 'kind: KubeletConfiguration' \\
      'imageGCHighThresholdPercent: 1' 'imageGCLowThresholdPercent: 0' 'imageMinimumGCAge: 1s' >/etc/croft/kubelet.conf.d/90-test.conf
    systemctl restart kubelet`,
  );
  await expect.poll(() => imagesOn("two"), { timeout: 400_000, interval: 5000 }).toEqual(pinned);
  await site.on("two", "rm /etc/croft/kubelet.conf.d/90-test.conf; systemctl restart kubelet");
  expect(await imagesOn("two")).toEqual(pinned);
});

test("that worker runs the image, also while the registry is down", async () => {
  declare({ withWorker: true, more: { host: "two" } });
  await site.up();
  await site.on("one", "systemctl stop croft-registry");
  await kubectl("-n toy delete pods --all");
  await expect.poll(pods, patiently).toMatch(/^\S+ two 0;$/);
  await expect.poll(answer, patiently).toBe(`edited ${layer}`);
  await site.on("one", "systemctl start croft-registry");
  expect(await site.preview()).toEqual([]);
});

test("lost images show in the preview, and are built and pulled again", async () => {
  await site.on("one", "rm -r /var/lib/croft/builds");
  const repair = ["create KeptImages builds-one", "update BuiltImages releases-toy"];
  expect(named(await site.preview())).toEqual(repair);
  expect(named(await site.up())).toEqual(repair);

  await site.on("two", `${images} ls -q | grep ^builds | xargs ${images} rm`);
  expect(named(await site.preview())).toEqual(["update BuiltImages releases-toy"]);
  // The kubelet can also pull by itself.
  await kubectl("-n toy delete pods --all");
  await expect.poll(answer, patiently).toMatch(/^edited /);
  expect(await answer()).not.toContain(layer);
  expect(named(await site.up())).toEqual(["update BuiltImages releases-toy"]);
});

test("an edit is backed up first, and a rollback pins the earlier build", async () => {
  const volumes = { "/data": { size: "1Gi", local: true } };
  const page = { name: "notes", port: 3000 };
  writeFiles(notes, { Dockerfile: toyDockerfile, "app.py": toyApp("good") });
  declare({
    withWorker: true,
    more: { host: "two" },
    releases: { notes: { build: "../notes", host: "one", user: 65532, volumes, page } },
    sections: {
      backups: { to: "one:/srv/backups", folders: ["/etc/ssh"], releases: { notes: {} } },
    },
  });
  await site.up();
  const inPod = (text: string) => kubectl(`-n notes exec deployment/notes -- sh -c '${text}'`);
  await inPod("echo before >/data/line");
  writeFiles(notes, { "app.py": toyApp("bad") });
  await site.up();
  await expect.poll(() => answerOf(site, "notes"), patiently).toMatch(/^bad /);
  await inPod("echo after >/data/line");

  expect(await croft("rollback notes --yes")).toContain("notes: rolled back");
  await expect.poll(() => answerOf(site, "notes"), patiently).toMatch(/^good /);
  expect(await inPod("cat /data/line")).toBe("before\n");
  expect(readFileSync(`stacks/${stack}.yaml`, "utf8")).toMatch(
    /build: \{ context: "?\.\.\/notes"?, pin: src-\w{12} \}/,
  );
  expect(await site.preview()).toEqual([]);
});

test("a drill of an edit asks for its build, and following that leaves the release alone", async () => {
  const pinned = readFileSync(`stacks/${stack}.yaml`, "utf8");
  LabSite.declare(stack, pinned.replace(/, pin: \S+/, ""));
  writeFiles(notes, { "app.py": toyApp("better") });
  const [, advice] = /build it first with `(.*?)`/.exec(await croft("drill notes", 1))!;
  await expectExit(0, `${advice} --yes --skip-preview --non-interactive`);
  await croft("drill notes");
  expect(await answerOf(site, "notes")).toMatch(/^good /);
});
