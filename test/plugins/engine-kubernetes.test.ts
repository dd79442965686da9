import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { projectRoot } from "../../lab/paths";
import { type EngineProject, standInProject } from "../support/engine-project";
import { has } from "../support/prerequisites";
import { ControlPlane, HELM_BINARY } from "./support/control-plane";
import { byName } from "./support/steps";

const CONFIG_MAP = `apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .Release.Name }} }
data: { greeting: {{ .Values.greeting | quote }}, word: {{ .Values.word | quote }} }
`;

const releaseProgram = (greeting: string): string => `
  const fs = require("node:fs");
  const pulumi = require("@pulumi/pulumi");
  const kubernetes = require("@pulumi/kubernetes");
  const tls = require("@pulumi/tls");
  // As in the product: the kubeconfig is not known before the first update.
  const key = new tls.PrivateKey("key", { algorithm: "ED25519" });
  const kubeconfig = key.id.apply(() => fs.readFileSync("kubeconfig", "utf8"));
  const provider = new kubernetes.Provider("lab", { kubeconfig, clusterIdentifier: "lab" });
  const release = new kubernetes.helm.v3.Release("hello", {
    name: "hello", namespace: "greetings", createNamespace: true, chart: "./hello",
    values: { greeting: "${greeting}", word: pulumi.secret("open-sesame") }, timeout: 20,
  }, { provider });
  module.exports = { status: release.status };
`;

const objectsProgram = (greeting: string, label: string): string => `
  const fs = require("node:fs");
  const pulumi = require("@pulumi/pulumi");
  const command = require("@pulumi/command");
  const kubernetes = require("@pulumi/kubernetes");
  const provider = new kubernetes.Provider("lab", { kubeconfig: fs.readFileSync("kubeconfig", "utf8") });
  const space = new kubernetes.core.v1.Namespace("space", { metadata: { name: "space" } }, { provider });
  const namespace = space.metadata.name;
  const map = new kubernetes.core.v1.ConfigMap("map", {
    metadata: { namespace, labels: { label: "${label}" } }, data: { greeting: "${greeting}" },
  }, { provider });
  new kubernetes.core.v1.Secret("word", {
    metadata: { name: "word", namespace }, stringData: { word: "open-sesame" },
  }, { provider });
  const local = new command.local.Command("local", {
    create: pulumi.interpolate\`echo made \${map.metadata.name}\`, triggers: ["${greeting}"],
  });
  module.exports = { said: local.stdout, name: map.metadata.name };
`;

const rowProgram = `
  const fs = require("node:fs");
  const kubernetes = require("@pulumi/kubernetes");
  const { ReleaseObjects } = require(${JSON.stringify(join(projectRoot(), "dist/components/releases/kinds/release-objects/resource.js"))});
  const kubeconfig = fs.readFileSync("kubeconfig", "utf8");
  const provider = new kubernetes.Provider("lab", { kubeconfig, clusterIdentifier: "lab" });
  const values = { greeting: "moin", word: null, deep: { none: null, some: [null, { a: null }] } };
  const row = new ReleaseObjects("row", {
    cluster: "lab", release: "row", namespace: "greetings", kubeconfig, otherServers: [], serverName: "kubernetes.default.svc", values,
    confidential: false, chart: false, versions: { "chart.version": "1.0.0" },
    upgrade: { stack: "trial", backupHost: false, warns: false, paths: [], webApps: [], members: [], workers: [], nodes: [] },
  });
  new kubernetes.helm.v3.Release("row", {
    name: "row", namespace: "greetings", createNamespace: true, chart: "./hello", values, description: row.description, timeout: 20,
  }, { provider });
`;

describe.runIf(has("engine", "controlPlane"))(
  "the kubernetes stand-in under the real engine",
  () => {
    let plane: ControlPlane;
    let project: EngineProject;

    beforeAll(async () => {
      plane = await ControlPlane.start();
    });

    afterAll(() => plane?.stop());

    async function begin(program: string): Promise<void> {
      project = standInProject(program, { HELM: HELM_BINARY });
      writeFileSync(join(project.folder, "kubeconfig"), plane.kubeconfig(), { mode: 0o600 });
      await project.pulumi("stack", "init", "trial");
    }

    // Broken by: a null value that reaches only one of the two resources.
    test("null values cause no difference, neither in ReleaseObjects nor in the release", async () => {
      await begin(rowProgram);
      const chart = join(project.folder, "hello");
      mkdirSync(join(chart, "templates"), { recursive: true });
      writeFileSync(join(chart, "Chart.yaml"), "apiVersion: v2\nname: hello\nversion: 1.0.0\n");
      writeFileSync(join(chart, "templates", "map.yaml"), CONFIG_MAP);
      await project.up();
      await project.pulumi("preview", "--expect-no-changes");
      await project.up();
      await project.pulumi("preview", "--expect-no-changes");
      await project.pulumi("destroy", "--yes");
    });

    test("a release: first preview, create, no changes, drift shown and repaired, update, destroy", async () => {
      await begin(releaseProgram("moin"));
      const chart = join(project.folder, "hello");
      mkdirSync(join(chart, "templates"), { recursive: true });
      writeFileSync(join(chart, "Chart.yaml"), "apiVersion: v2\nname: hello\nversion: 1.0.0\n");
      writeFileSync(join(chart, "templates", "map.yaml"), CONFIG_MAP);
      expect(byName(await project.preview())).toMatchObject({ hello: "create", lab: "create" });
      await project.up();
      await project.pulumi("preview", "--expect-no-changes");
      expect(await project.state()).not.toContain("open-sesame");

      helm(
        "upgrade",
        "hello",
        join(project.folder, "hello"),
        "--reuse-values",
        "--set",
        "greeting=by-hand",
      );
      expect(byName(await project.preview())).toEqual({ hello: "update" });
      const shown = await project.pulumi("preview", "--diff");
      expect(shown).toMatch(/greeting: "by-hand" => "moin"/);
      expect(shown).not.toContain("open-sesame");
      await project.up();
      await project.pulumi("preview", "--expect-no-changes");
      expect(JSON.parse(helm("get", "values", "hello", "-o", "json"))).toEqual({
        greeting: "moin",
        word: "open-sesame",
      });
      expect(await project.state()).not.toContain("open-sesame");

      project.program(releaseProgram("servus"));
      expect(byName(await project.preview())).toEqual({ hello: "update" });
      await project.up();
      await project.pulumi("destroy", "--yes", "--skip-preview");
      expect(helm("list", "-q", "--all")).toBe("");
    }, 180_000);

    function helm(...args: string[]): string {
      const flags = [
        "--namespace",
        "greetings",
        "--kubeconfig",
        join(project.folder, "kubeconfig"),
      ];
      return execFileSync(HELM_BINARY, [...args, ...flags], { encoding: "utf8", stdio: "pipe" });
    }

    test("objects and commands: create, no changes, update in place, replace under a new name, drift, destroy", async () => {
      await begin(objectsProgram("moin", "a"));
      await project.pulumi("up", "--yes");
      await project.pulumi("preview", "--expect-no-changes");
      const { said, name } = await outputs();
      expect(said).toBe(`made ${name}`);
      expect(await project.state()).not.toMatch(/open-sesame|b3Blbi1zZXNhbWU/);

      project.program(objectsProgram("moin", "b"));
      expect(byName(await project.preview())).toEqual({ map: "update" });
      await project.up();
      expect((await outputs()).name).toBe(name);

      project.program(objectsProgram("servus", "b"));
      expect(byName(await project.preview())).toEqual({ map: "replace", local: "replace" });
      await project.up();
      const next = await outputs();
      expect(next.name).not.toBe(name);
      expect(next.said).toBe(`made ${next.name}`);

      const path = `/api/v1/namespaces/space/configmaps/${next.name}`;
      await plane.request("PATCH", path, { data: { greeting: "tampered" } });
      expect(byName(await project.preview())).toMatchObject({ map: "replace" });
      expect(await project.state()).not.toMatch(/open-sesame|b3Blbi1zZXNhbWU/);

      await project.pulumi("destroy", "--yes", "--skip-preview");
      const gone = await plane.request("GET", "/api/v1/namespaces/space");
      expect(gone["code"]).toBe(404);
    }, 240_000);

    async function outputs(): Promise<{ said: string; name: string }> {
      const text = await project.pulumi("stack", "output", "--json");
      return JSON.parse(text) as { said: string; name: string };
    }
  },
);
