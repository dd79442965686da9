import * as pulumi from "@pulumi/pulumi";
import { Artifact } from "../../provider/kinds/artifact/resource";
import { AuthorizedKey } from "../../provider/kinds/authorized-key/resource";
import { Files } from "../../provider/kinds/files/resource";
import type { HostPartArgs } from "../host/managed-host";
import { registryOf, storageArtifact } from "./artifacts";
import { CephImage } from "./kinds/ceph-image/resource";
import { renderRegistryMirror } from "./render";

export interface StorageHostArgs extends HostPartArgs {
  /** Public key of Ceph's orchestrator, without a comment. */
  readonly orchestratorKey: pulumi.Input<string>;
  /** Network that the orchestrator connects from, CIDR. */
  readonly meshNetwork: string;
}

/**
 * What a host needs before it can join Ceph.
 *
 * Creates: the registry mirror if the site has one; cephadm; Ceph's image with its user; the
 * orchestrator's key.
 *
 * Delete removes what was downloaded and written.
 */
export class StorageHost extends pulumi.ComponentResource {
  static readonly type = "croft:storage:StorageHost";
  /** What Ceph needs on this host. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: StorageHostArgs, opts?: pulumi.ComponentResourceOptions) {
    super(StorageHost.type, name, {}, opts);
    const { artifacts } = args;
    const { access, host, ready } = args.host;
    const { url: image, sha256: digest } = storageArtifact(artifacts, "ceph", host);
    const cephadm = storageArtifact(artifacts, "cephadm", host);

    const onHost = { parent: this, dependsOn: [...ready] };
    const mirror =
      artifacts.mirror === undefined
        ? []
        : [
            new Files(
              name,
              {
                access,
                set: "storage",
                files: {
                  "/etc/containers/registries.conf.d/50-croft.conf": renderRegistryMirror(
                    registryOf(image),
                    artifacts.mirror.registry,
                  ),
                },
              },
              onHost,
            ),
          ];
    const binary = new Artifact(
      name,
      {
        access,
        set: "cephadm",
        version: cephadm.version,
        downloads: [
          {
            url: cephadm.url,
            sha256: cephadm.sha256,
            path: "/usr/local/sbin/cephadm",
            mode: "0755",
            strip: -1,
          },
        ],
      },
      onHost,
    );
    const pulled = new CephImage(
      name,
      { access, reference: image, digest },
      // Without the mirror's configuration, podman would pull from upstream.
      { parent: this, dependsOn: [...ready, ...mirror] },
    );
    const key = new AuthorizedKey(
      name,
      {
        access,
        purpose: "croft-ceph",
        key: args.orchestratorKey,
        // The orchestrator may connect through the mesh only: its SSH client checks no host keys,
        // so the mesh's keys must authenticate both ends.
        options: `from="${args.meshNetwork}"`,
      },
      // The orchestrator knows a replaced host already, and deploys daemons as soon as it can log
      // in.
      { parent: this, dependsOn: [...ready, pulled] },
    );
    this.ready = [binary, pulled, key];
    this.registerOutputs({});
  }
}
