import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { activeCluster } from "#components/kubernetes/live/api/kubeconfig";
import { ClusterApi } from "./cluster-api";
import { ObjectClient } from "./objects/object-client";
import { credentials, findKubeconfig, type KubeconfigSource } from "./kubeconfig";
import type { Settings } from "./settings";

/** The configured cluster. Reads its kubeconfig and connects only when needed. */
export class Cluster {
  private source: KubeconfigSource | undefined;
  private connection: ClusterApi | undefined;
  private client: ObjectClient | undefined;
  private folder: string | undefined;

  constructor(readonly settings: Settings) {}

  private kubeconfig(): KubeconfigSource {
    this.source ??= findKubeconfig(this.settings.kubeconfig);
    return this.source;
  }

  api(): ClusterApi {
    if (this.connection === undefined) {
      const { text, folder } = this.kubeconfig();
      this.connection = new ClusterApi(credentials(activeCluster(text, this.settings), folder));
    }
    return this.connection;
  }

  /** Why the API's schema cannot be loaded. That needs valid credentials, but not etcd. */
  async failure(): Promise<string | undefined> {
    try {
      await this.api().request("GET", "/openapi/v3");
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  }

  objects(): ObjectClient {
    this.client ??= new ObjectClient(this.api(), this.namespace());
    return this.client;
  }

  /** Namespace for objects that name none: the provider's, else the context's, else "default". */
  namespace(): string {
    return this.settings.namespace ?? this.contextNamespace() ?? "default";
  }

  /**
   * Flags that select the cluster for helm. An inline kubeconfig is written to a file that only we
   * can read.
   */
  helmFlags(): string[] {
    const { text, file } = this.kubeconfig();
    if (file === undefined && this.folder === undefined) {
      this.folder = mkdtempSync(join(tmpdir(), "pulumi-kubernetes-"));
      writeFileSync(join(this.folder, "kubeconfig"), text, { mode: 0o600 });
    }
    const path = file ?? join(this.folder ?? "", "kubeconfig");
    const { context, cluster } = this.settings;
    if (cluster !== undefined) {
      throw new Error(
        "releases on a cluster other than the context's are not part of this stand-in",
      );
    }
    return ["--kubeconfig", path, ...(context === undefined ? [] : ["--kube-context", context])];
  }

  /** undefined without a kubeconfig, since Check must work without one. */
  private contextNamespace(): string | undefined {
    try {
      return activeCluster(this.kubeconfig().text, this.settings).namespace;
    } catch {
      return undefined;
    }
  }

  close(): void {
    this.connection?.close();
    if (this.folder !== undefined) {
      rmSync(this.folder, { recursive: true, force: true });
    }
  }
}
