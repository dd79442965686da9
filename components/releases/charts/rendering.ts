/** What a release knows about its rendered chart. */
import type { Fields } from "../../kubernetes/live/api/fields";
import type { ClaimRequest } from "../../data/volumes/schema";

/** What Helm needs to render a chart without a cluster, besides its values. */
export interface ChartSource {
  /** Relative to the project. */
  readonly path: string;
  readonly kubeVersion: string;
  /** What the CRDs of the releases before it add to the API. */
  readonly apiVersions: readonly string[];
}

export interface ChartImage {
  /** As the chart writes it. */
  readonly image: string;
  readonly nodeSelector: Fields;
  /** Helm gives no hook to a post-renderer, and a Job that exists cannot be changed. */
  readonly isPinnable: boolean;
  readonly runsInUpgrade: boolean;
}

/** One path of an Ingress. */
export interface IngressRule {
  /** The name of the Ingress. */
  readonly ingress: string;
  /** Helm gives no hook to a post-renderer. @default absent: it is none */
  readonly isHook?: true;
  /** Whether it is a hook that the admission policy leaves public. @default absent: it is not */
  readonly isPublicHook?: true;
  /**
   * An annotation with which another ingress controller would refuse clients.
   * @default absent: it has none
   */
  readonly foreignAuth?: string;
  /** Empty if it names none. */
  readonly className: string;
  /** "*" if it is for all host names. */
  readonly host: string;
  readonly path: string;
  readonly service: string;
  /** @default absent: it is named, and the Service is not the chart's */
  readonly port?: number | undefined;
}

export interface ChartService {
  readonly name: string;
  readonly selector: Readonly<Record<string, string>>;
  /**
   * Whether it is a NodePort or a LoadBalancer, or has `externalIPs`. @default absent: it is not
   */
  readonly isPublished?: true;
  /**
   * Whether it is only a name, or its workloads have no replicas. @default absent: it leads to pods
   */
  readonly isIdle?: true;
  /** `target` is the number or the name of the pods' port. */
  readonly ports: readonly {
    readonly name: string;
    readonly port: number;
    readonly target: number | string;
    /** @default absent: it is TCP */
    readonly isNotTcp?: true;
    /** @default absent: the chart names none */
    readonly nodePort?: number;
    /**
     * Where its pods listen on their node, by `hostNetwork` or `hostPort`.
     * @default absent: they do not
     */
    readonly hostPort?: number;
  }[];
}

/** A claim or a host path in a container. */
export interface ChartMount {
  readonly mountPath: string;
  readonly readOnly: boolean;
  /** The name of a claim, and the folder in it. @default absent: it is a `path` */
  readonly claim?: string;
  readonly subPath?: string;
  readonly path?: string;
}

/** A container of a workload or a CronJob. */
export interface ChartContainer {
  readonly name: string;
  readonly workload: string;
  readonly image: string;
  /** The node that its pod selects. @default absent: none */
  readonly host?: string;
  /** @default absent: the chart does not spell out that variable */
  readonly pgdata?: string;
  readonly mounts: readonly ChartMount[];
}

/** The keys that a chart fills with random values, by Secret. */
export type GeneratedKeys = Readonly<Record<string, readonly string[]>>;

/** A key of a release's values, and the chart's key that it stands for. */
export interface Misspelling {
  readonly path: readonly string[];
  readonly meant: string;
}

/** What the plans need to know about a rendered chart. None of it is secret. */
export interface ChartFacts {
  readonly images: readonly ChartImage[];
  readonly containers: readonly ChartContainer[];
  readonly rules: readonly IngressRule[];
  /** The IngressClasses that it defines. */
  readonly ingressClasses: readonly string[];
  readonly services: readonly ChartService[];
  /** Those that it creates, and the others that its workloads mount. */
  readonly claims: { readonly created: readonly string[]; readonly mounted: readonly string[] };
  /** What the created ones ask for, except those that name their own volume. */
  readonly requests: readonly ClaimRequest[];
  /**
   * The StorageClasses that it defines, or has PersistentVolumes of. Null stands for claims that
   * name no class.
   */
  readonly storageClasses: readonly (string | null)[];
  /** The names of its Services of the type LoadBalancer. */
  readonly loadBalancers: readonly string[];
  /** Its custom resources that ask an operator for storage: "Cluster db". */
  readonly operated: readonly string[];
  /** Its workloads with no replicas, and its suspended CronJobs: "Deployment/web". */
  readonly stopped: readonly string[];
  /** Whether it has a hook for which Helm itself has to wait for the pods. */
  readonly helmWaits: boolean;
  /** Those that are not suspended, and have their schedule in UTC. */
  readonly cronJobs: readonly {
    readonly name: string;
    /** @default absent: the release's */
    readonly namespace?: string;
    readonly schedule: string;
  }[];
  /** The longest grace period of its pods; 0 if they declare none. */
  readonly stopSeconds: number;
  readonly usesHostNetwork: boolean;
  /** Its NetworkPolicies with a rule that admits every source. */
  readonly openPolicies: readonly string[];
  /** What gives its pods power over their node: "DaemonSet agent mounts the host path /". */
  readonly privileges: readonly string[];
  /** What its Services open on every node: "port 80/TCP of Service web at the node port 30080". */
  readonly nodePorts: readonly string[];
  /** The folders of a node that its pods can write to. */
  readonly writableHostPaths: readonly string[];
  readonly generated: GeneratedKeys;
  /** @default absent: none */
  readonly misspellings?: readonly Misspelling[];
  /** A digest of each definition in its `crds/`, by name. */
  readonly crds: Readonly<Record<string, string>>;
  /** Whether its pods have the right to. */
  readonly mayCreateCrds: boolean;
  /** What its CRDs add to `.Capabilities.APIVersions`. */
  readonly apiVersions: readonly string[];
}

/** The result for one release. It has either `facts` and `crdsFile`, or a `failure`. */
export interface Rendering {
  readonly source: ChartSource;
  readonly facts?: ChartFacts;
  /** The definitions in its `crds/`, as JSON; relative to the project. */
  readonly crdsFile?: string;
  readonly failure?: string;
}
