import { posix } from "node:path";
import { printable } from "#inventory/one-line";
import { sha256 } from "#provider/text";
import { annotationsOf, fieldsOf } from "../../kubernetes/live/api/fields";
import type { ClaimRequest } from "../../data/volumes/schema";
import type { Released } from "../live/manifest";
import { differingKeys, leavesOf } from "../upgrade/versions";
import { chartContainersOf, isLasting } from "./containers";
import { needsHelmsWait } from "./hooks";
import { allowsDefinitions } from "./kinds";
import {
  at,
  claimsOf,
  containersOf,
  createdClaims,
  hookEventsOf,
  isCrd,
  isCustomResource,
  isDeclaredStopped,
  listAt,
  nameOf,
  ofKind,
  podSpecOf,
  secretDataOf,
} from "./objects";
import type { ChartFacts, ChartImage, GeneratedKeys } from "./rendering";
import { rulesOf, serviceOf } from "./routing";

/** @param again the Secrets of a second rendering, which differ in what the chart generates */
export function factsOf(
  objects: readonly Released[],
  again: readonly Released[],
  crds: readonly Released[],
): ChartFacts {
  const services = ofKind(objects, "Service").map((service) => serviceOf(service, objects));
  const asksForStorage = (object: Released) =>
    Object.keys(leavesOf(object["spec"], "")).some((path) =>
      /(storage|volume|persistence).*\.(size|storage)$/i.test(path),
    );
  return {
    images: objects.flatMap(imagesOf),
    containers: objects.flatMap(chartContainersOf),
    rules: ofKind(objects, "Ingress").flatMap((object) => rulesOf(object, services)),
    ingressClasses: ofKind(objects, "IngressClass").map(({ metadata }) => metadata.name),
    services,
    claims: claimsOf(objects),
    requests: requestsOf(objects),
    storageClasses: [...new Set(objects.flatMap(storageClassesOf))],
    loadBalancers: ofKind(objects, "Service")
      .filter(
        (object) =>
          at(object, "spec.type") === "LoadBalancer" && !at(object, "spec.loadBalancerClass"),
      )
      .map(({ metadata }) => metadata.name),
    operated: objects.filter(isCustomResource).filter(asksForStorage).map(nameOf),
    stopped: objects
      .filter(isDeclaredStopped)
      .map(({ kind, metadata }) => `${kind}/${metadata.name}`),
    helmWaits: objects.some(needsHelmsWait),
    cronJobs: cronJobsOf(objects),
    stopSeconds: Math.max(0, ...objects.filter(isLasting).map(gracePeriodOf)),
    usesHostNetwork: objects.some((object) => podSpecOf(object)["hostNetwork"] === true),
    openPolicies: ofKind(objects, "NetworkPolicy")
      .filter((object) =>
        listAt(object, "spec.ingress").some((rule) => listAt(rule, "from").length === 0),
      )
      .map(({ metadata }) => metadata.name),
    privileges: objects.flatMap(privilegesOf),
    nodePorts: ofKind(objects, "Service").flatMap(nodePortsOf),
    writableHostPaths: objects.flatMap(writableHostPathsOf),
    generated: generatedKeys(ofKind(objects, "Secret"), again),
    crds: Object.fromEntries(
      crds.map(({ metadata, spec }) => [
        metadata.name,
        sha256(JSON.stringify(spec ?? {})).slice(0, 12),
      ]),
    ),
    mayCreateCrds: objects.some(allowsDefinitions),
    apiVersions: [...new Set([...crds, ...objects.filter(isCrd)].flatMap(apiVersionsOf))],
  };
}

const gracePeriodOf = (workload: Released) =>
  Number(podSpecOf(workload)["terminationGracePeriodSeconds"]) || 0;

/** Those that `status` and the alerts can watch: both compute due times in UTC. */
function cronJobsOf(objects: readonly Released[]): ChartFacts["cronJobs"] {
  return ofKind(objects, "CronJob")
    .filter((cronJob) => !isDeclaredStopped(cronJob) && hookEventsOf(cronJob) === "")
    .filter((cronJob) => String(at(cronJob, "spec.timeZone") ?? "UTC").endsWith("UTC"))
    .map((cronJob) => ({
      name: cronJob.metadata.name,
      ...(cronJob.metadata.namespace && { namespace: cronJob.metadata.namespace }),
      schedule: String(at(cronJob, "spec.schedule")),
    }));
}

/** A name becomes a folder before the API has validated it. */
const claimName = /^[a-z0-9][a-z0-9.-]*$/;

function requestsOf(objects: readonly Released[]): ClaimRequest[] {
  const reserved = ofKind(objects, "PersistentVolume").map((object) =>
    at(object, "spec.claimRef.name"),
  );
  return createdClaims(objects)
    .filter(
      ({ name, spec }) =>
        claimName.test(name) &&
        !reserved.includes(name) &&
        !spec["volumeName"] &&
        !spec["selector"],
    )
    .map(({ name, spec }) => ({
      name,
      ...(typeof spec["storageClassName"] === "string" && { className: spec["storageClassName"] }),
      size: String(at(spec, "resources.requests.storage")),
      accessModes: [spec["accessModes"] ?? []].flat().map(String),
    }));
}

function storageClassesOf(object: Released): (string | null)[] {
  if (object.kind === "PersistentVolume")
    return [String(at(object, "spec.storageClassName") ?? "")];
  if (object.kind !== "StorageClass") return [];
  const isDefault = annotationsOf(object)["storageclass.kubernetes.io/is-default-class"] === "true";
  return [object.metadata.name, ...(isDefault ? [null] : [])];
}

function privilegesOf(object: Released): string[] {
  const volumes =
    object.kind === "PersistentVolume" ? [object["spec"]] : listAt(podSpecOf(object), "volumes");
  return [
    ...containersOf(object)
      .filter((container) => at(container, "securityContext.privileged") === true)
      .map(({ name }) => `has the privileged container ${String(name)}`),
    ...volumes
      .flatMap((volume) => at(volume, "hostPath.path") ?? [])
      .map((path) => `mounts the host path ${String(path)}`),
  ].map((text) => printable(`${nameOf(object)} ${text}`));
}

function nodePortsOf(service: Released): string[] {
  if (!["NodePort", "LoadBalancer"].includes(String(at(service, "spec.type")))) return [];
  const allocates = at(service, "spec.allocateLoadBalancerNodePorts") !== false;
  return listAt(service, "spec.ports")
    .filter(({ nodePort }) => allocates || nodePort)
    .map(({ port, protocol, nodePort }) => {
      const place = nodePort ? `the node port ${String(nodePort)}` : "a node port";
      return printable(
        `port ${String(port)}/${String(protocol ?? "TCP")} of ${nameOf(service)} at ${place}`,
      );
    });
}

function writableHostPathsOf(object: Released): string[] {
  const written = containersOf(object)
    .flatMap((container) => listAt(container, "volumeMounts"))
    .flatMap(({ name, readOnly }) => (readOnly === true ? [] : [name]));
  const volumes =
    object.kind === "PersistentVolume"
      ? [object["spec"]]
      : listAt(podSpecOf(object), "volumes").filter(({ name }) => written.includes(name));
  return volumes
    .flatMap((volume) => at(volume, "hostPath.path") ?? at(volume, "local.path") ?? [])
    .map((path) => posix.resolve("/", String(path)));
}

function imagesOf(object: Released): ChartImage[] {
  const events = hookEventsOf(object);
  return containersOf(object)
    .filter(
      ({ image, imagePullPolicy }) => typeof image === "string" && imagePullPolicy !== "Never",
    )
    .map(({ image }) => ({
      image: String(image),
      nodeSelector: fieldsOf(podSpecOf(object)["nodeSelector"]),
      isPinnable: events === "" && object.kind !== "Job",
      runsInUpgrade: events === "" ? !isDeclaredStopped(object) : events.includes("upgrade"),
    }));
}

/**
 * A generated certificate does not count: its CA is in other objects too, such as a webhook's
 * `caBundle`.
 */
function generatedKeys(secrets: readonly Released[], again: readonly Released[]): GeneratedKeys {
  const entries = secrets.flatMap((secret) => {
    const { name } = secret.metadata;
    const data = secretDataOf(secret);
    const keys = differingKeys(
      data,
      secretDataOf(again.find(({ metadata }) => metadata.name === name) ?? secret),
    );
    const hasCertificate = keys.some((key) =>
      Buffer.from(String(data[key]), "base64").includes("BEGIN CERTIFICATE"),
    );
    return keys.length === 0 || hasCertificate ? [] : [[name, keys] as const];
  });
  return Object.fromEntries(entries);
}

function apiVersionsOf(crd: Released): string[] {
  return listAt(crd, "spec.versions")
    .map(({ name }) => `${String(at(crd, "spec.group"))}/${String(name)}`)
    .flatMap((version) => [version, `${version}/${String(at(crd, "spec.names.kind"))}`]);
}
