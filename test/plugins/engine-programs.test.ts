/**
 * Releases from images under the real engine, Helm and API server, in a project's folder that is
 * not Croft's. There is no kubelet, so the containers have no replicas.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { generatedSecret } from "../../components/releases/secrets/secrets";
import { packageRoot } from "../../inventory/project";
import { everyArtifact } from "../support/artifacts";
import { standInProject } from "../support/engine-project";
import { siteOf, stackDocument } from "../support/stacks";
import { ControlPlane, HELM_BINARY } from "./support/control-plane";
import { has } from "../support/prerequisites";

const program = `
  const pulumi = require("@pulumi/pulumi");
  const { Provider } = require("@pulumi/kubernetes/provider");
  const { Releases } = require(${JSON.stringify(join(packageRoot(), "dist/components/releases/releases.js"))});
  const { readChartFiles } = require(${JSON.stringify(join(packageRoot(), "dist/components/releases/charts/files.js"))});
  const args = require("./args.json");
  new Releases("releases", {
    ...args, provider: new Provider("lab", { kubeconfig: args.kubeconfig }),
    clusterName: "lab", otherServers: [], serverName: "kubernetes.default.svc", prerequisites: [],
    charts: readChartFiles(args.site, args.artifacts, process.cwd()),
    secrets: { get: (name) => new pulumi.Config("croft").getSecret(name) },
  });
`;

test.runIf(has("engine", "controlPlane"))(
  "the API takes changed fields, a preview shows them and drift, and nothing shows a secret",
  async () => {
    const plane = await ControlPlane.start();
    onTestFinished(() => plane.stop());
    await plane.request("POST", "/api/v1/persistentvolumes", {
      metadata: { name: "one" },
      spec: {
        capacity: { storage: "1Gi" },
        accessModes: ["ReadWriteMany"],
        hostPath: { path: "/one" },
      },
    });
    const project = standInProject(program, { HELM: HELM_BINARY });
    await project.pulumi("stack", "init", "trial");
    await project.pulumi("config", "set", "--secret", "croft:secretSeed", "sesame-seed");
    mkdirSync(join(project.folder, "own/templates"), { recursive: true });
    writeFileSync(
      join(project.folder, "own/Chart.yaml"),
      "apiVersion: v2\nname: own\nversion: 1.0.0\n",
    );
    writeFileSync(
      join(project.folder, "own/templates/map.yaml"),
      "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: own }\ndata: { word: {{ .Values.word }} }\n",
    );
    const declare = (word: string, db: object, app: object) => {
      const common = {
        image: "mariadb:11.8",
        replicas: 0,
        environment: { EMPTY: "", WORD: "$(secret:word)" },
      };
      const wiki = {
        secrets: { word: "given" },
        programs: { db: { ...common, ...db }, app: { ...structuredClone(common), ...app } },
      };
      const own = {
        chart: "own",
        secrets: { word: "generated" },
        values: { word: "$(secret:wiki.word)" },
      };
      const declared = siteOf({ ...stackDocument("lab"), releases: { wiki, own } });
      // The hosts do not exist, and one that cannot be asked would fail the run.
      const hosts = declared.hosts.map((host) => ({ ...host, state: "offline" as const }));
      const site = { ...declared, hosts };
      const args = { site, artifacts: everyArtifact(site), kubeconfig: plane.kubeconfig() };
      writeFileSync(join(project.folder, "args.json"), JSON.stringify(args));
      return project.pulumi("config", "set", "--secret", "croft:wiki.word", word);
    };
    await declare("sesame-one", { volumes: { "/data": "1Gi" }, user: 999 }, { ports: [80] });
    const said = [await project.up()];

    const secret = "/api/v1/namespaces/wiki/secrets/db-environment";
    await plane.request("PATCH", secret, { stringData: { WORD: "sesame-by-hand" } });
    await plane.request("PATCH", "/api/v1/namespaces/own/configmaps/own", {
      data: { word: "other" },
    });
    // Each of these would meet a field that the API does not let change.
    await declare(
      "sesame-two",
      { volumes: { "/data": "2Gi" }, ports: [53, "53/udp"], memory: "2Gi" },
      {
        volumes: { "/a": { path: "/srv/home/a" } },
        files: { "/b": "" },
        host: "node1",
        network: "host",
      },
    );
    const shown = await project.pulumi("preview", "--diff");
    expect(shown).toMatch(/memory *: "1Gi" => "2Gi"/);
    expect(shown).toContain("Secret wiki/db-environment data.WORD");
    expect(shown).toContain("ConfigMap own/own data.word");
    said.push(shown, await project.up(), project.stateText());
    expect(await project.preview()).toEqual([]);
    expect((await plane.request("GET", secret))["data"]).toEqual({ WORD: btoa("sesame-two") });
    expect(await plane.request("GET", "/api/v1/namespaces/own/secrets/own-secrets")).toHaveProperty(
      "data.word",
      btoa(generatedSecret("sesame-seed", "own.word")),
    );
    expect(said.join()).not.toMatch(new RegExp(`sesame|${btoa("sesame")}`));
  },
  600_000,
);
