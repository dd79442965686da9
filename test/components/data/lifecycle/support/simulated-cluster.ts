import { appendFileSync, writeFileSync } from "node:fs";
import { quote } from "#provider/shell-file";

/** Shell text with which a simulated command ends. */
export const printing = (value: unknown) =>
  `printf '%s\\n' ${quote(typeof value === "string" ? value : JSON.stringify(value))}`;
export const failing = (message: string, code = 1) => `${printing(message)} >&2; exit ${code}`;

const refusal = (reason: string) => failing(`Error from server (${reason}): refused`);

interface StoredLease {
  metadata: { resourceVersion?: string };
  spec: { holderIdentity: string; renewTime: string };
}

export interface SimulatedRevision {
  readonly values: object;
  status: string;
}

/**
 * What `kubectl` answers about the release `page` in the namespace `web`: one Deployment, whose pod
 * starts and ends at once. Leases are written conditionally, as "Updates to existing resources" in
 * Kubernetes' API concepts describes.
 */
export class SimulatedCluster {
  replicas = 2;
  /** The annotation of a stopped workload. */
  note: string | null = null;
  images = { db: "x.invalid/db:1", migrate: "x.invalid/migrate:1" };
  /** The node of each local volume, and null for a claim. */
  volumes: Record<string, string | null> = { db: null, files: null };
  /** Claims that a pod still mounts. */
  deleted: Record<string, "terminating" | "gone"> = {};
  secrets: object[] = [];
  exitCode = 0;
  livenessProbe: object | undefined;
  /**
   * The `path` that a pod of another release writes to. That pod takes the place of this release's
   * in containerd.
   */
  sharedPath: string | undefined;
  lease: StoredLease | undefined;
  record: object | undefined;
  readonly revisions: SimulatedRevision[] = [];
  isReady = () => true;
  onStart = () => {};
  onStop = () => {};
  private resourceVersion = 0;

  /** @param root the folder that stands for the host */
  constructor(private readonly root: string) {}

  /** "2", or "0 2 backup" */
  get state(): string {
    return `${this.replicas} ${this.note ?? ""}`.trim();
  }

  scale(replicas: number): void {
    const before = this.replicas;
    this.replicas = replicas;
    if (before === 0 && replicas > 0) this.onStart();
    if (before === 0 || replicas > 0) return;
    this.onStop();
    appendFileSync(`${this.root}/watch`, this.event({ terminated: { exitCode: this.exitCode } }));
  }

  expireLease(): void {
    if (this.lease) this.lease.spec.renewTime = "2020-01-01T00:00:00.000000Z";
  }

  /** @param line without the options for the server and the namespace @returns shell text */
  kubectl(line: readonly string[], stdin: string): string {
    const [verb, what = ""] = line;
    if (verb === "get" && line.includes("--watch")) {
      writeFileSync(`${this.root}/watch`, this.replicas ? this.event({ running: {} }) : "");
      return `exec tail -n +1 -f ${this.root}/watch`;
    }
    if (this.sharedPath && line.includes("--all-namespaces"))
      return printing({ items: [this.otherWriter(this.sharedPath)] });
    if (verb === "get") return printing(this.get(what));
    if (verb === "exec") return this.exec(line);
    if (verb === "create" || verb === "replace") return this.write(verb, stdin);
    if (verb === "patch") this.patch(line.at(-1)!);
    else if (what.startsWith("lease/")) this.lease = undefined;
    else if (!what.startsWith("pod")) throw new Error(`unexpected: kubectl ${line.join(" ")}`);
    return "";
  }

  private write(verb: string, json: string): string {
    const item = JSON.parse(json) as StoredLease & { kind: string };
    if (item.kind === "Pod") return "";
    if (verb === "create" && this.lease) return refusal("AlreadyExists");
    if (verb === "replace" && !this.lease) return refusal("NotFound");
    const { resourceVersion } = item.metadata;
    if (resourceVersion && resourceVersion !== this.lease?.metadata.resourceVersion)
      return refusal("Conflict");
    item.metadata.resourceVersion = String(++this.resourceVersion);
    this.lease = item;
    return "";
  }

  private patch(json: string): void {
    type Patch = {
      metadata: { annotations: Record<string, string | null> };
      spec: { replicas?: number };
    };
    const { metadata, spec } = JSON.parse(json) as Patch;
    this.note = metadata.annotations["croft.internal/held"] ?? null;
    this.scale(spec.replicas ?? this.replicas);
  }

  /** The files of node2 are in a folder of that name. */
  private exec(line: readonly string[]): string {
    const { root } = this;
    const command = line.slice(line.indexOf("--") + 1).map(quote);
    if (!line.includes("chroot"))
      return `cd ${root}/volumes/web/db/data; exec ${command.join(" ")}`;
    const moved = `s,${root}/croft-local,${root}/node2,g; s,${root}/backups,${root}/node2/backups,g`;
    return `sed -u '${moved}' | ${command.slice(command.indexOf("'/bin/sh'")).join(" ")}`;
  }

  private get(what: string): object {
    if (what === "leases") return { items: this.lease ? [this.lease] : [] };
    if (what === "pods") return { items: this.replicas ? [this.pod({ running: {} })] : [] };
    if (what === "nodes") return { items: [] };
    if (what === "secrets") return { items: this.secrets };
    if (what === "pvc") return { items: this.claims() };
    if (what.startsWith("pod/")) return { status: { phase: "Running" } };
    if (what.startsWith("daemonset/")) return this.deployment();
    const foreign = {
      ...this.deployment(),
      metadata: { name: "foreign", annotations: ownedBy("pages") },
      spec: { ...this.deployment().spec, template: { spec: { containers: [] } } },
    };
    return { items: [this.deployment(), foreign] };
  }

  /** What curl prints for a request of `SshApi`. @returns shell text */
  request(method: string, path: string, stdin: string): string {
    if (method !== "GET" && path.includes("/configmaps/"))
      this.record = method === "DELETE" ? undefined : (JSON.parse(stdin) as object);
    const body = method === "GET" ? this.read(path) : {};
    return `${printing(body ?? "")}; printf ${body === undefined ? 404 : 200}`;
  }

  private read(path: string): object | string | undefined {
    if (path.includes("/configmaps/")) return this.record;
    if (path.includes("/log?")) return "the table is damaged";
    if (path.endsWith("/deployments")) return this.get("deployments");
    if (path.endsWith("/replicasets"))
      return { items: [{ metadata: { uid: "set", ownerReferences: [{ uid: "deployment" }] } }] };
    if (path.endsWith("/pods")) return { items: this.replicaPods() };
    const version = Number(/\/secrets\/v(\d+)$/.exec(path)?.[1]);
    if (version) return { data: { release: btoa(btoa(JSON.stringify(this.stored(version)))) } };
    const listed = this.revisions.map(({ status }, at) => ({
      metadata: { name: `v${at + 1}`, labels: { version: String(at + 1), status } },
    }));
    return { items: path.includes("/secrets?") ? listed : [] };
  }

  /** They have long been running, or keep crashing. */
  private replicaPods(): object[] {
    const ready = this.isReady();
    const state = ready
      ? { running: { startedAt: "2020-01-01T00:00:00Z" } }
      : { terminated: { exitCode: 1 } };
    return Array.from({ length: this.replicas }, (_, index) => ({
      metadata: { name: `db-${index + 1}`, namespace: "web", ownerReferences: [{ uid: "set" }] },
      spec: this.podSpec(),
      status: {
        phase: "Running",
        conditions: [{ type: "Ready", status: ready ? "True" : "False" }],
        containerStatuses: [
          { name: "db", ready, restartCount: ready ? 0 : 2, state, lastState: {} },
        ],
      },
    }));
  }

  /** A revision as Helm stores it. */
  stored(version = this.revisions.length) {
    const { values, status } = this.revisions[version - 1]!;
    const chart = { metadata: { name: "programs", version: "1.0.0" } };
    const manifest = [
      "{ kind: PersistentVolumeClaim, metadata: { name: db } }",
      "{ apiVersion: apps/v1, kind: Deployment, metadata: { name: db }, spec: { selector: { matchLabels: { app: db } } } }",
    ].join("\n---\n");
    return {
      name: "page",
      namespace: "web",
      version,
      info: { status },
      chart,
      config: { ...values },
      manifest,
    };
  }

  private claims(): object[] {
    const names = Object.keys(this.volumes).filter(
      (name) => !this.volumes[name] && this.deleted[name] !== "gone",
    );
    return [...names, "foreign"].map((name) => ({
      metadata: {
        name,
        annotations: ownedBy(name === "foreign" ? "pages" : "page"),
        ...(this.deleted[name] && { deletionTimestamp: "2026-01-01T00:00:00Z" }),
      },
    }));
  }

  private podSpec() {
    const node = Object.values(this.volumes).find(Boolean);
    return {
      nodeName: node ?? "node1",
      ...(node && { nodeSelector: { "kubernetes.io/hostname": node } }),
      initContainers: [
        { name: "wait--mounts", image: "shell:1" },
        { name: "migrate", image: this.images.migrate },
      ],
      containers: [
        {
          name: "db",
          image: this.images.db,
          ...(this.livenessProbe && { livenessProbe: this.livenessProbe }),
          volumeMounts: [{ name: "db", mountPath: "/var/lib/mysql" }],
        },
      ],
      volumes: Object.entries(this.volumes).map(([name, host]) =>
        host
          ? {
              name,
              hostPath: { path: `${this.root}/croft-local/web/${name}/data`, type: "Directory" },
            }
          : { name, persistentVolumeClaim: { claimName: name } },
      ),
    };
  }

  private deployment() {
    const { replicas, note } = this;
    return {
      kind: "Deployment",
      metadata: {
        name: "db",
        uid: "deployment",
        annotations: { ...ownedBy("page"), ...(note && { "croft.internal/held": note }) },
      },
      spec: {
        replicas,
        selector: { matchLabels: { app: "db" } },
        template: { spec: this.podSpec() },
      },
      status: { readyReplicas: Math.max(0, this.isReady() ? replicas : replicas - 1) },
    };
  }

  private pod(state: object) {
    return {
      metadata: { name: "db-1", namespace: "web", uid: "uid-1", labels: { app: "db" } },
      spec: this.podSpec(),
      status: { phase: "Running", containerStatuses: [{ name: "db", ready: true, state }] },
    };
  }

  private otherWriter(path: string) {
    const { livenessProbe } = this;
    return {
      metadata: { name: "scanner-1", namespace: "scanner", uid: "uid-1" },
      spec: {
        nodeName: "node1",
        containers: [{ name: "scanner", livenessProbe, volumeMounts: [{ name: "shared" }] }],
        volumes: [{ name: "shared", hostPath: { path } }],
      },
      status: { phase: "Running" },
    };
  }

  private event(state: object): string {
    return `${JSON.stringify(this.pod(state), undefined, 4)}\n`;
  }
}

const ownedBy = (release: string) => ({ "meta.helm.sh/release-name": release });
