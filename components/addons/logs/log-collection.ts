import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import { type Site, withRole } from "#inventory/site";
import { Artifact } from "#provider/kinds/artifact/resource";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import { Addon } from "../../kubernetes/kinds/kubernetes-addon/resource";
import type { KubernetesCluster } from "../../kubernetes/kubernetes-cluster";
import { keyedTexts } from "../../kubernetes/render-flannel";
import type { Mesh } from "../../mesh/mesh";
import { logServerOf, serverArtifacts } from "./plan";
import {
  binariesFolder,
  renderServerUnits,
  renderUpload,
  uploadDropIn,
  uploadFile,
} from "./render";
import { renderCollector } from "./render-collector";

export interface LogCollectionArgs {
  /** A site with `monitoring.logs`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** Undefined on a site without a cluster. */
  readonly kubernetes: KubernetesCluster | undefined;
  /** Must have passed `logsArtifactFaults`. */
  readonly artifacts: ArtifactSources;
}

/**
 * The journals of all hosts and the logs of all containers, in VictoriaLogs on the monitoring host.
 *
 * Creates: the server's binaries and its two services; systemd-journal-upload on each host; an
 * Addon with vlagent.
 *
 * Delete stops them, and keeps the collected logs.
 */
export class LogCollection extends pulumi.ComponentResource {
  static readonly type = "croft:logs:LogCollection";

  constructor(name: string, args: LogCollectionArgs, opts?: pulumi.ComponentResourceOptions) {
    super(LogCollection.type, name, {}, opts);
    const { site, hosts, mesh, kubernetes, artifacts } = args;
    const server = logServerOf(site)!;
    const { access, ready } = hosts[server.name]!;
    const found = serverArtifacts.map((artifact) =>
      foundArtifact(artifacts, artifact, server.architecture),
    );
    const { version } = found[0]!;
    const downloads = found.map(({ url, sha256 }) => ({
      url,
      sha256,
      path: binariesFolder,
      mode: "0755",
      strip: 0,
    }));
    const binaries = new Artifact(
      `${name}-${server.name}`,
      { access, set: "victoria-logs", version, downloads },
      { parent: this, dependsOn: [...ready] },
    );
    const services = Object.entries(renderServerUnits(server, site.monitoring!.logs!)).map(
      ([unit, unitText]) =>
        new Service(
          `${name}-${server.name}.${unit}`,
          { access, unit: `${unit}.service`, unitText, restartOn: { version } },
          // Without its mesh address, the intake has nothing to listen on.
          { parent: this, dependsOn: [binaries, ...mesh.between([server.name])] },
        ),
    );

    for (const host of site.hosts)
      new Service(
        `${name}-${host.name}.journal-upload`,
        {
          access: hosts[host.name]!.access,
          unit: "systemd-journal-upload.service",
          dropIns: { "10-croft.conf": uploadDropIn },
          restartOn: { configuration: sha256(renderUpload(server)) },
          files: { configuration: uploadFile },
        },
        {
          parent: this,
          // It exits at once if it cannot reach the server.
          dependsOn: [
            ...hosts[host.name]!.ready,
            ...mesh.between([host.name, server.name]),
            ...services,
          ],
        },
      );

    if (kubernetes !== undefined) {
      const addon = "vlagent";
      const controlPlanes = withRole(site, "control-plane");
      const members = controlPlanes.map((host) => hosts[host.name]!.access);
      // A registry's digest is the same for all architectures.
      const image = foundArtifact(artifacts, addon, controlPlanes[0]!.architecture);
      const objects = Object.fromEntries(
        keyedTexts(renderCollector(`${image.url}@sha256:${image.sha256}`, server)),
      );
      new Addon(
        `${name}-${addon}`,
        { cluster: site.name, addon, members, objects, order: Object.keys(objects) },
        { parent: this, dependsOn: [...kubernetes.ready] },
      );
    }
    this.registerOutputs({});
  }
}
