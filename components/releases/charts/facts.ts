import { sha256 } from "../../../provider/text";
import { annotationsOf, type Fields, fieldsOf } from "../../kubernetes/live/api/fields";
import type { ClaimRequest } from "../../volumes/schema";
import type { Released } from "../kinds/release-objects/manifest";
import { differingKeys, leavesOf } from "../upgrade/versions";
import {
  at,
  claimsOf,
  containersOf,
  createdClaims,
  hookEventsOf,
  ingressClassOf,
  isCrd,
  isCustomResource,
  isDeclaredStopped,
  listAt,
  nameOf,
  ofKind,
  podSpecOf,
  secretDataOf,
} from "./objects";
import type { ChartFacts, ChartImage, ChartService, GeneratedKeys, IngressRule } from "./rendering";

/** @param again the Secrets of a second rendering, which differ in what the chart generates */
export function factsOf(
  objects: readonly Released[],
  again: readonly Released[],
  crds: readonly Released[],
): ChartFacts {
  const services = ofKind(objects, "Service").map(serviceOf);
  const asksForStorage = (one: Released) =>
    Object.keys(leavesOf(one["spec"], "")).some((path) =>
      /(storage|volume|persistence).*\.(size|storage)$/i.test(path),
    );
  return {
    images: objects.flatMap(imagesOf),
    rules: ofKind(objects, "Ingress").flatMap((one) => rulesOf(one, services)),
    ingressClasses: ofKind(objects, "IngressClass").map(({ metadata }) => metadata.name),
    services,
    claims: claimsOf(objects),
    requests: requestsOf(objects),
    storageClasses: [...new Set(objects.flatMap(storageClassesOf))],
    loadBalancers: ofKind(objects, "Service")
      .filter(
        (one) => at(one, "spec.type") === "LoadBalancer" && !at(one, "spec.loadBalancerClass"),
      )
      .map(({ metadata }) => metadata.name),
    operated: objects.filter(isCustomResource).filter(asksForStorage).map(nameOf),
    stopped: objects
      .filter(isDeclaredStopped)
      .map(({ kind, metadata }) => `${kind}/${metadata.name}`),
    generated: generatedKeys(ofKind(objects, "Secret"), again),
    crds: Object.fromEntries(
      crds.map(({ metadata, spec }) => [
        metadata.name,
        sha256(JSON.stringify(spec ?? {})).slice(0, 12),
      ]),
    ),
    apiVersions: [...new Set([...crds, ...objects.filter(isCrd)].flatMap(apiVersionsOf))],
  };
}

/** A name becomes a folder before the API has validated it. */
const claimName = /^[a-z0-9][a-z0-9.-]*$/;

function requestsOf(objects: readonly Released[]): ClaimRequest[] {
  const reserved = ofKind(objects, "PersistentVolume").map((one) => at(one, "spec.claimRef.name"));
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

function serviceOf(service: Released): ChartService {
  return {
    name: service.metadata.name,
    selector: fieldsOf(at(service, "spec.selector")) as Record<string, string>,
    ports: listAt(service, "spec.ports").map(({ name = "", port, targetPort = port }) => ({
      name: String(name),
      port: Number(port),
      target: targetPort as number | string,
    })),
  };
}

function rulesOf(ingress: Released, services: readonly ChartService[]): IngressRule[] {
  const ruleOf = (host: unknown, { path, backend }: Fields): IngressRule => {
    const service = String(at(backend, "service.name"));
    const { number, name } = fieldsOf(at(backend, "service.port"));
    const named = services
      .find((one) => one.name === service)
      ?.ports.find((one) => one.name === name);
    const className = ingressClassOf(ingress);
    return {
      className,
      host: String(host || "*"),
      path: String(path || "/"),
      service,
      port: Number(number) || named?.port,
    };
  };
  const backend = at(ingress, "spec.defaultBackend");
  return [
    ...listAt(ingress, "spec.rules").flatMap((rule) =>
      listAt(rule, "http.paths").map((one) => ruleOf(rule["host"], one)),
    ),
    ...(backend === undefined ? [] : [ruleOf("*", { backend })]),
  ];
}

/** A generated certificate does not count: its CA is in other objects too, such as a webhook's `caBundle`. */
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
