/**
 * What Croft does about the limits of Pulumi's Helm plugin, under the real engine, Helm and API
 * server. There is no kubelet.
 */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { outageWarning } from "../../components/releases/kinds/release-objects/outage";
import { packageRoot } from "../../inventory/project";
import { everyArtifact } from "../support/artifacts";
import { type EngineProject, standInProject } from "../support/engine-project";
import { has } from "../support/prerequisites";
import { siteOf, stackDocument } from "../support/stacks";
import { ControlPlane, HELM_BINARY } from "./support/control-plane";

/** It starts after the refresh, and then repairs the load balancer. Helm's timeout is shortened. */
const program = `
  const { Provider } = require("@pulumi/kubernetes/provider");
  const { Releases } = require(${JSON.stringify(join(packageRoot(), "dist/components/releases/releases.js"))});
  const { readChartFiles } = require(${JSON.stringify(join(packageRoot(), "dist/components/releases/charts/files.js"))});
  const args = require("./args.json");
  // The hosts do not exist, and one that cannot be asked would fail the run.
  for (const host of args.site.hosts) host.state = "offline";
  require("fs").rmSync("outage", { force: true });
  const shorten = ({ type, props, opts }) => type.endsWith(":Release") ? { props: { ...props, timeout: 15 }, opts } : undefined;
  new Releases("releases", {
    ...args, provider: new Provider("lab", { kubeconfig: args.kubeconfig, skipUpdateUnreachable: true }),
    clusterName: "lab", otherServers: [], serverName: "kubernetes.default.svc", prerequisites: [],
    charts: readChartFiles(args.site, args.artifacts, process.cwd()), secrets: new Map(),
  }, { transformations: [shorten] });
`;

const template = `apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .Release.Name }} }
data: { word: {{ .Values.word | default "usual" }} }
{{- if .Values.hook }}
---
apiVersion: v1
kind: ConfigMap
metadata: { name: hook, annotations: { helm.sh/hook: pre-install } }
{{- end }}
{{- if .Values.pod }}
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: app }
spec:
  selector: { matchLabels: { app: app } }
  template: { metadata: { labels: { app: app } }, spec: { containers: [{ name: app, image: app }] } }
{{- end }}`;

describe.runIf(has("engine", "controlPlane"))("a published chart", { timeout: 300_000 }, () => {
  let plane: ControlPlane;
  let project: EngineProject;
  let lastOutput = "";
  const write = (file: string, text: string) => writeFileSync(join(project.folder, file), text);
  const balancer = createServer((client) => {
    if (existsSync(join(project.folder, "outage"))) return void client.destroy();
    pipeline(client, connect(plane.port, "127.0.0.1"), client, () => undefined);
  });

  beforeAll(async () => {
    plane = await ControlPlane.start();
    await once(balancer.listen(0, "127.0.0.1"), "listening");
    project = standInProject(program, { HELM: HELM_BINARY });
    await project.pulumi("stack", "init", "trial");
    mkdirSync(join(project.folder, "own/templates"), { recursive: true });
    write("own/Chart.yaml", "apiVersion: v2\nname: own\nversion: 1.0.0\n");
    write("own/templates/all.yaml", template);
  });
  afterAll(async () => {
    await plane.stop();
    balancer.close();
  });

  /** @param values by release @returns the output of a run that has failed, or else "" */
  async function up(values: Readonly<Record<string, object>>): Promise<string> {
    const declared = Object.entries(values).map(([name, values]) => [
      name,
      { chart: "own", namespace: "default", values },
    ]);
    const site = siteOf({ ...stackDocument("lab"), releases: Object.fromEntries(declared) });
    const published = { url: "https://charts.example.org/own", version: "1.0.0" };
    const releases = site.releases.map((release) => ({ ...release, published }));
    const { port } = balancer.address() as AddressInfo;
    const kubeconfig = plane.kubeconfig().replace(`:${plane.port}`, `:${port}`);
    write(
      "args.json",
      JSON.stringify({ site: { ...site, releases }, artifacts: everyArtifact(site), kubeconfig }),
    );
    const { code, output } = await project.run([
      "up",
      "--yes",
      "--non-interactive",
      "--skip-preview",
      "--refresh",
    ]);
    lastOutput = output;
    return code === 0 ? "" : output;
  }
  const object = (name = "a") =>
    plane.request("GET", `/api/v1/namespaces/default/configmaps/${name}`);
  async function dropFromState(name: string): Promise<void> {
    const { stdout } = await project.run(["stack", "export"]);
    const [urn] = new RegExp(`urn:[^"]*:Release::releases-${name}(?=")`).exec(stdout)!;
    await project.pulumi("state", "delete", "--yes", "--target-dependents", urn);
  }

  // Broken by: not setting `resetValues`.
  test("loses its last value", async () => {
    expect(await up({ a: { word: "moin" } })).toBe("");
    expect(await up({ a: {} })).toBe("");
    expect((await object())["data"]).toEqual({ word: "usual" });
  });

  test("that the state lacks is adopted with its objects, but only as it is", async () => {
    const { uid } = (await object())["metadata"] as { uid: string };
    await dropFromState("a");
    expect(await up({ a: { word: "other" } })).toMatch(/differs from the inventory; import it/);
    expect(await up({ a: {} })).toBe("");
    expect(await object()).toMatchObject({ metadata: { uid }, data: { word: "usual" } });
  });

  // Broken by: deleting its only record, without which Helm refuses the upgrade.
  test("that was uninstalled with --keep-history comes back in one run", async () => {
    write("kubeconfig", plane.kubeconfig());
    execFileSync(HELM_BINARY, [
      "uninstall",
      "a",
      "--keep-history",
      "--kubeconfig",
      join(project.folder, "kubeconfig"),
    ]);
    expect(await up({ a: {} })).toBe("");
    expect((await object())["data"]).toEqual({ word: "usual" });
  });

  // Broken by: trusting the plugin, which skips the edit and lets the run pass.
  test("is neither edited nor added by a run that began without the API, and the run says so", async () => {
    const during = (values: Record<string, object>) => (write("outage", ""), up(values));
    expect(await during({ a: {} })).toBe("");
    expect(lastOutput).toContain(`warning: ${outageWarning}`);
    expect(await during({ a: {}, b: {} })).toMatch(
      /b was left as it is, .* run `npx croft up` again/,
    );
    expect(await during({ a: { word: "hej" } })).toMatch(
      /a was left as it is, .* run `npx croft up` again/,
    );
    expect(await up({ a: { word: "hej" }, b: { hook: true } })).toBe("");
    expect((await object())["data"]).toEqual({ word: "hej" });
    expect(lastOutput).not.toContain(outageWarning);
  });

  test("with an install hook is not installed a second time", async () => {
    await dropFromState("b");
    expect(await up({ a: { word: "hej" }, b: { hook: true } })).toMatch(
      /install hooks must not run/,
    );
  });

  test("whose pod never starts says why, while it waits and in its error", async () => {
    const [progress, diagnostics] = (await up({ a: { pod: true } })).split("Diagnostics:");
    expect(progress).toMatch(/; pod app-\S+ is not scheduled yet/);
    expect(diagnostics).toMatch(
      /error: a is not ready after 300 s: pod app-\S+ is not scheduled yet/,
    );
  });
});
