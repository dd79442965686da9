import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { workstationVersions } from "#artifacts/versions";
import { projectRoot } from "#lab/paths";
import { chartInventory, writeFolder } from "../../support/charts";
import { type EngineProject, type Run, standInProject } from "../../support/engine-project";
import { ControlPlane, HELM_BINARY } from "./control-plane";

/** The value of every stack secret. */
export const stackSecret = "open-sesame";

const program = `
  const compiled = (path) => require(${JSON.stringify(join(projectRoot(), "dist/"))} + path);
  compiled("program/start");
  const pulumi = require("@pulumi/pulumi");
  const { Provider } = require("@pulumi/kubernetes/provider");
  const declared = compiled("inventory/load").loadSite(compiled("components/layers").layers, { inventory: "site.yaml" });
  const rendered = compiled("components/releases/charts/prerender").withRenderedCharts(declared, process.cwd());
  // The hosts do not exist, and one that cannot be asked would fail the run.
  const site = { ...rendered, hosts: rendered.hosts.map((host) => ({ ...host, state: "offline" })) };
  const kubeconfig = require("node:fs").readFileSync("kubeconfig", "utf8");
  const artifacts = { catalogue: compiled("artifacts/catalogue").catalogue(), lock: [] };
  new (compiled("components/releases/releases").Releases)("releases", {
    site, kubeconfig, clusterName: "home", otherServers: [], serverName: "kubernetes.default.svc", prerequisites: [],
    provider: new Provider("home", { kubeconfig, clusterIdentifier: "home" }),
    artifacts, charts: compiled("components/releases/charts/files").readChartFiles(site, artifacts, process.cwd()),
    secrets: { get: () => pulumi.secret(${JSON.stringify(stackSecret)}) },
  });
`;

/** The releases of an inventory, under the real engine and on an API server without nodes. */
export class ChartSite {
  private constructor(
    readonly plane: ControlPlane,
    readonly project: EngineProject,
  ) {}

  static async start(): Promise<ChartSite> {
    const plane = await ControlPlane.start();
    const project = standInProject(program, { HELM: HELM_BINARY, XDG_CACHE_HOME: "" });
    const { folder } = project;
    writeFileSync(join(folder, "kubeconfig"), plane.kubeconfig(), { mode: 0o600 });
    const own = join(folder, `.cache/croft/helm-${workstationVersions.helm}`);
    mkdirSync(own, { recursive: true });
    writeFileSync(
      join(own, "helm"),
      `#!/bin/sh\necho "$*" >>${folder}/helm.log\nexec ${HELM_BINARY} "$@"\n`,
      { mode: 0o755 },
    );
    await project.pulumi("stack", "init", "trial");
    return new ChartSite(plane, project);
  }

  /** The arguments of each of Croft's own calls of Helm so far. */
  helmCalls(): string {
    return readFileSync(join(this.project.folder, "helm.log"), "utf8");
  }

  write(folder: string, files: Parameters<typeof writeFolder>[1]): void {
    writeFolder(join(this.project.folder, folder), files);
  }

  declare(releases: object, sections: object = {}): void {
    writeFileSync(
      join(this.project.folder, "site.yaml"),
      stringify(chartInventory(releases, sections)),
    );
  }

  preview(...options: string[]): Promise<Run> {
    return this.project.run(["preview", "--diff", ...options]);
  }
}
