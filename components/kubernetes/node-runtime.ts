import * as pulumi from "@pulumi/pulumi";
import { Artifact } from "../../provider/kinds/artifact/resource";
import { Files } from "../../provider/kinds/files/resource";
import { Service } from "../../provider/kinds/service/resource";
import { sha256 } from "../../provider/text";
import type { HostPartArgs } from "../host/managed-host";
import {
  imageDigests,
  imageReference,
  nodeArtifacts,
  binaryArtifacts,
  runtimeArtifacts,
} from "./artifacts";
import { Images } from "./kinds/images/resource";
import { renderContainerd, renderContainerdUnit, renderRegistryMirror } from "./render-containerd";
import { renderKubeletFiles } from "./render-kubelet";
import { podResolverFiles } from "./render-pod-resolver";
import { reservedMemoryMiB } from "./reserved-memory";

export interface NodeRuntimeArgs extends HostPartArgs {
  /** Kubernetes' version, "v1.36.2". */
  readonly version: string;
  /** How long a shutdown waits for the node's pods. */
  readonly stopSeconds: number;
}

/**
 * What a host needs before it can become a node.
 *
 * Creates: containerd with its configuration, its service, and the registry mirror if the site has
 * one; the kubelet's drop-in configuration; the units that keep the pods' resolv.conf up to date;
 * crictl and the CNI plugins; the images of the cluster's own pods; the Kubernetes binaries. A new
 * version of these is installed beside the running one, which the engine removes last, after every
 * node has switched.
 *
 * Delete stops containerd and removes what was downloaded and written.
 */
export class NodeRuntime extends pulumi.ComponentResource {
  static readonly type = "croft:kubernetes:NodeRuntime";
  /** What a node needs. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: NodeRuntimeArgs, opts?: pulumi.ComponentResourceOptions) {
    super(NodeRuntime.type, name, {}, opts);
    const { artifacts } = args;
    const { access, host } = args.host;
    const onHost = { parent: this, dependsOn: [...args.host.ready] };

    const runtime = runtimeArtifacts(artifacts, host);
    const containerd = new Artifact(
      `${name}-containerd`,
      { access, set: "containerd", ...runtime },
      onHost,
    );
    const configuration = renderContainerd(imageReference(artifacts, "pause", host));
    const files = new Files(
      name,
      {
        access,
        set: "kubernetes",
        files: {
          "/etc/containerd/config.toml": configuration,
          ...renderKubeletFiles(args.stopSeconds, reservedMemoryMiB(host)),
          ...podResolverFiles,
          ...(artifacts.mirror === undefined
            ? {}
            : {
                "/etc/containerd/certs.d/_default/hosts.toml": renderRegistryMirror(
                  artifacts.mirror.registry,
                ),
              }),
        },
      },
      onHost,
    );
    const service = new Service(
      `${name}-containerd`,
      {
        access,
        unit: "containerd.service",
        unitText: renderContainerdUnit(),
        restartOn: { configuration: sha256(configuration), version: runtime.version },
        files: { configuration: "/etc/containerd/config.toml" },
        programs: { version: "/usr/local/bin/containerd" },
      },
      // Without its binaries or configuration, containerd would fail to start or run pods with
      // other settings.
      { parent: this, dependsOn: [containerd, files] },
    );
    const images = new Images(
      name,
      { access, images: imageDigests(artifacts, host) },
      { parent: this, dependsOn: [service] },
    );
    const tools = new Artifact(
      name,
      { access, set: "kubernetes", ...nodeArtifacts(artifacts, host) },
      onHost,
    );
    const { version } = args;
    const binaries = new Artifact(
      `${name}-${version}`,
      { access, set: `kubernetes-${version}`, ...binaryArtifacts(artifacts, host, version) },
      onHost,
    );

    this.ready = [images, tools, binaries];
    this.registerOutputs({});
  }
}
