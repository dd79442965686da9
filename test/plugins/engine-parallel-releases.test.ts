/**
 * Parallel releases under the real engine, Helm and API server. There is no kubelet, so nothing
 * crashes here.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { packageRoot } from "../../inventory/project";
import { everyArtifact } from "../support/artifacts";
import { standInProject } from "../support/engine-project";
import { has } from "../support/prerequisites";
import { siteOf, stackDocument } from "../support/stacks";
import { ControlPlane, HELM_BINARY } from "./support/control-plane";

const program = `
  const { Provider } = require("@pulumi/kubernetes/provider");
  const { Releases } = require(${JSON.stringify(join(packageRoot(), "dist/components/releases/releases.js"))});
  const { readChartFiles } = require(${JSON.stringify(join(packageRoot(), "dist/components/releases/charts/files.js"))});
  const args = require("./args.json");
  new Releases("releases", {
    ...args, provider: new Provider("lab", { kubeconfig: args.kubeconfig }),
    clusterName: "lab", otherServers: [], serverName: "kubernetes.default.svc", prerequisites: [],
    charts: readChartFiles(args.site, args.artifacts, process.cwd()), secrets: new Map(),
  });
`;

test.runIf(has("engine", "controlPlane"))(
  "a failed release gives up its turn, and with --continue-on-error stops only what is `after` it",
  async () => {
    const plane = await ControlPlane.start();
    onTestFinished(() => plane.stop());
    const project = standInProject(program, { HELM: HELM_BINARY });
    await project.pulumi("stack", "init", "trial");
    mkdirSync(join(project.folder, "own/templates"), { recursive: true });
    const write = (file: string, text: string) => writeFileSync(join(project.folder, file), text);
    write("own/Chart.yaml", "apiVersion: v2\nname: own\nversion: 1.0.0\n");
    write(
      "own/templates/map.yaml",
      `apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .Release.Name }}, labels: { trial: "yes" } }
data: { word: {{ required "no word" .Values.word }} }`,
    );
    const declare = (releases: object) => {
      const document = stackDocument("lab");
      const kubernetes = { ...(document["kubernetes"] as object), parallelReleases: 1 };
      const declared = siteOf({ ...document, kubernetes, releases });
      // The hosts do not exist, so they can neither be asked nor make a backup.
      const hosts = declared.hosts.map((host) => ({ ...host, state: "offline" as const }));
      const site = { ...declared, hosts, backups: undefined };
      const args = { site, artifacts: everyArtifact(site), kubeconfig: plane.kubeconfig() };
      write("args.json", JSON.stringify(args));
    };
    const installed = async () => {
      const { items } = await plane.request("GET", "/api/v1/configmaps?labelSelector=trial");
      return (items as { metadata: { name: string } }[]).map(({ metadata }) => metadata.name);
    };
    const good = (...after: string[]) => ({ chart: "own", values: { word: "moin" }, after });
    const up = ["up", "--yes", "--non-interactive", "--skip-preview"];

    declare({ old: good() });
    await project.up();
    declare({ bad: { chart: "own" }, needy: good("bad"), one: good(), two: good("one") });

    // The releases that still wait for their turn must not keep the program alive.
    const stopped = await project.run(up);
    expect(stopped.code).not.toBe(0);
    expect(stopped.output).toContain("no word");
    expect(stopped.output).not.toMatch(/promise|unhandled/i);
    expect(await installed()).toContain("old");

    const { code, output } = await project.run([...up, "--continue-on-error"]);
    expect(code).not.toBe(0);
    expect(output).toMatch(/Release \(releases-bad\):\s+error: .*no word/s);
    expect(await installed(), output).toEqual(["one", "two"]);
  },
  600_000,
);
