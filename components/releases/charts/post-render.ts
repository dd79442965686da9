import { type Document, isMap, isScalar, isSeq, parseAllDocuments } from "yaml";
import { helmYaml } from "#inventory/helm-yaml";
import { allAliases } from "#inventory/yaml-limits";
import { sha256 } from "#provider/text";
import { entryPointsOf, routerAnnotation, traefik } from "../../kubernetes/ingress-class";
import {
  annotated,
  annotationsOf,
  type Fields,
  fieldsOf,
  without,
} from "../../kubernetes/live/api/fields";
import { type Released, releasedObjects } from "../live/manifest";
import type { Audience } from "../schema/page";
import { chartContainersOf } from "./containers";
import {
  at,
  containerLists,
  ingressClassOf,
  legacyClassAnnotation,
  listAt,
  ofKind,
  podPathOf,
  podSpecOf,
  podTemplateOf,
} from "./objects";
import type { ChartService } from "./rendering";
import { bypassesLogin, type Logins, rulesOf, serviceOf } from "./routing";

/** Its value is the name of the release. */
export const chartLabel = "croft.internal/chart";

/** What Croft changes in a chart's output. */
export interface ChartEdits {
  /** References with a digest, by the chart's own. */
  readonly pins: Readonly<Record<string, string>>;
  /** The node for its pods, unless they choose their own. @default absent: any */
  readonly host?: string;
  /** The value of `chartLabel` for its pods. @default absent: they get none */
  readonly label?: string;
  /** Whether it needs the post-renderer for `keepOneWriter` alone. @default false */
  readonly hasClaims?: true;
  /** @default absent: its Ingresses stay as they are */
  readonly ingress?: {
    readonly from: Audience;
    /** @default absent: the site has no tunnel, or they are private */
    readonly throughTunnel?: true;
    /**
     * The classes of ingress controllers that the owner has installed. Their Ingresses stay too.
     */
    readonly otherClasses: readonly string[];
    /** @default absent: none of them gets a login */
    readonly logins?: Logins & { readonly middlewares: readonly string[] };
  };
}

export const hasEdits = ({ pins, ingress, host, label, hasClaims }: ChartEdits) =>
  Object.keys(pins).length > 0 || (ingress ?? host ?? label ?? hasClaims) !== undefined;

type Splice = readonly [start: number, end: number, text: string];

/** All text that is not edited stays byte for byte, so that it cannot change its meaning. */
export function postRender(manifest: string, edits: ChartEdits): string {
  if (!hasEdits(edits)) return manifest;
  const services = edits.ingress?.logins
    ? ofKind(releasedObjects(manifest, "", ""), "Service").map((service) => serviceOf(service))
    : [];
  return [...parseAllDocuments(manifest, helmYaml)]
    .flatMap((document) => splicesOf(document.contents, document, edits, services))
    .sort(([left], [right]) => right - left)
    .reduce((all, [start, end, text]) => {
      // The range of a block includes its last line break.
      return all.slice(0, start) + text + (all[end - 1] === "\n" ? "\n" : "") + all.slice(end);
    }, manifest);
}

function splicesOf(
  node: unknown,
  document: Document,
  edits: ChartEdits,
  services: readonly ChartService[],
): Splice[] {
  if (!isMap(node)) return [];
  const itemsAt = (path: string) => {
    const list = node.getIn(path.split("."));
    return isSeq(list) ? list.items : [];
  };
  const kind = String(node.get("kind"));
  if (kind.endsWith("List"))
    return itemsAt("items").flatMap((item) => splicesOf(item, document, edits, services));
  if (kind === "Ingress" && edits.ingress) {
    const ingress = node.toJS(document, allAliases) as Released;
    const { from, throughTunnel, otherClasses, logins } = edits.ingress;
    if (otherClasses.includes(ingressClassOf(ingress))) return [];
    const needsLogin =
      logins && rulesOf(ingress, services).some((rule) => bypassesLogin(rule, logins, services));
    const guards = [
      ...(from === "home" ? ["home"] : []),
      ...(needsLogin ? logins.middlewares : []),
    ];
    return [
      [
        node.range![0],
        node.range![1],
        JSON.stringify(served(ingress, guards, entryPointsOf(throughTunnel))),
      ],
    ];
  }
  // The API would refuse the first pin of one that exists.
  if (kind === "Job") return [];
  if (podPathOf(kind)) {
    const workload = node.toJS(document, allAliases) as Released;
    const edited = [
      place(workload, edits.host),
      addLabel(workload, edits.label),
      keepOneWriter(workload),
    ];
    if (edited.includes(true)) {
      const text = postRender(JSON.stringify(workload), { pins: edits.pins });
      return [[node.range![0], node.range![1], text]];
    }
  }
  return containerLists
    .flatMap((list) => itemsAt(`${podPathOf(kind)}.${list}`))
    .flatMap((container): Splice[] => {
      const image = isMap(container) && container.get("image", true);
      if (!isScalar(image) || !Object.hasOwn(edits.pins, String(image.value))) return [];
      return [[image.range![0], image.range![1], JSON.stringify(edits.pins[String(image.value)])]];
    });
}

/** @returns whether it has changed the workload */
function place(workload: Released, host: string | undefined): boolean {
  const pod = podSpecOf(workload);
  if (
    !host ||
    !["Deployment", "StatefulSet", "CronJob"].includes(workload.kind) ||
    choosesNodes(pod)
  )
    return false;
  const nodeSelector = { ...fieldsOf(pod["nodeSelector"]), "kubernetes.io/hostname": host };
  Object.assign(pod, { nodeSelector });
  return true;
}

/**
 * The selector, which cannot be changed, stays as it is.
 * @returns whether it has changed the workload
 */
function addLabel(workload: Released, release: string | undefined): boolean {
  if (release === undefined) return false;
  const template = podTemplateOf(workload);
  const metadata = fieldsOf(template["metadata"]);
  const labels = { ...fieldsOf(metadata["labels"]), [chartLabel]: release };
  Object.assign(template, { metadata: { ...metadata, labels } });
  return true;
}

const writerLabel = "croft.internal/writer";

/**
 * A rolling update starts the new pod while the old one still writes to their claim, and so does an
 * eviction or a silent node. All nodes have one OS, so the anti-affinity holds the successor back
 * until that pod is gone. Several replicas share a claim in any case.
 * @returns whether it has changed the workload
 */
function keepOneWriter(workload: Released): boolean {
  const template = podTemplateOf(workload);
  const metadata = fieldsOf(template["metadata"]);
  const labels = fieldsOf(metadata["labels"]);
  const isOnlyWriter =
    workload.kind === "Deployment" &&
    Number(at(workload, "spec.replicas") ?? 1) <= 1 &&
    chartContainersOf(workload)
      .flatMap(({ mounts }) => mounts)
      .some((mount) => "claim" in mount && !mount.readOnly);
  if (!isOnlyWriter || writerLabel in labels) return false;

  // A name may be too long for a label.
  const matchLabels = { [writerLabel]: sha256(workload.metadata.name).slice(0, 16) };
  const pod = podSpecOf(workload);
  const affinity = fieldsOf(pod["affinity"]);
  const required = "requiredDuringSchedulingIgnoredDuringExecution";
  const podAntiAffinity = {
    ...fieldsOf(affinity["podAntiAffinity"]),
    [required]: [
      ...listAt(affinity, `podAntiAffinity.${required}`),
      { topologyKey: "kubernetes.io/os", labelSelector: { matchLabels } },
    ],
  };
  Object.assign(fieldsOf(workload["spec"]), { strategy: { type: "Recreate" } });
  Object.assign(template, { metadata: { ...metadata, labels: { ...labels, ...matchLabels } } });
  Object.assign(pod, { affinity: { ...affinity, podAntiAffinity } });
  return true;
}

/** Whether one more constraint could leave a pod without a node. */
const choosesNodes = ({ nodeName, nodeSelector, affinity, topologySpreadConstraints }: Fields) =>
  Boolean(nodeName) ||
  Object.keys(fieldsOf(nodeSelector)).some((label) => label !== "kubernetes.io/os") ||
  /"requiredDuringScheduling|"DoNotSchedule"/.test(
    JSON.stringify([affinity, topologySpreadConstraints]),
  );

/**
 * Traefik disables a router whose middleware it lacks, so a private Ingress is never served without
 * it.
 */
function served(
  ingress: Fields,
  guards: readonly string[],
  entryPoints: readonly string[],
): Fields {
  const own = without(annotationsOf(ingress), legacyClassAnnotation);
  const middlewares = `${routerAnnotation}.middlewares`;
  const annotations = {
    ...own,
    [`${routerAnnotation}.entrypoints`]: entryPoints.join(","),
    ...(guards.length > 0 && {
      [middlewares]: [guards.map((name) => `${name}@file`), own[middlewares] || []]
        .flat()
        .join(","),
    }),
  };
  return {
    ...annotated(ingress, annotations),
    spec: { ...fieldsOf(ingress["spec"]), ingressClassName: traefik },
  };
}
