import { parseImage } from "#inventory/image-reference";
import { fieldsOf, without } from "../../kubernetes/live/api/fields";
import type { Values } from "../render/values";
import { withSecrets } from "../secrets/secrets";
import {
  chartVersionKey,
  containersIn,
  describeImages,
  describeVersions,
  differingKeys,
  leavesOf,
  podsIn,
  type Versions,
} from "./versions";

/** A release as Helm has it, or is to get it. */
export interface Revised {
  readonly versions: Versions;
  readonly values: Values;
}

/**
 * What changes in a release, in the inventory's terms: ["db 11.8 -> 12.1", "db restarts"]. It
 * quotes versions and names, and no other value, since any of them may be a secret.
 * @param isStopped whether the whole release is stopped in between
 * @param converted the containers whose data are converted, which implies a stop, and may move
 * their volume
 */
export function describeChanges(
  from: Revised,
  to: Revised,
  isStopped: boolean,
  converted: readonly string[] = [],
): string[] {
  const versions = describeVersions(from.versions, to.versions);
  if (chartVersionKey in to.versions || chartVersionKey in from.versions)
    return [...versions, ...chartChanges(from, to), ...(isStopped ? ["all pods restart"] : [])];
  const [olds, news] = [from.values, to.values];
  const members = memberChanges(olds, news);
  const changes = [...versions, ...members, ...fieldChanges(olds, news)];
  const restarts = restarting(olds, news, isStopped);
  const isChartNew = differ(olds["global"], news["global"]);
  if (changes.length === 0 && differ(without(olds, "global"), without(news, "global")))
    changes.push("its settings change");
  if (isChartNew) changes.push("Croft's own chart is updated");
  if (converted.length > 0)
    return changes.filter((text) => !converted.some((name) => text === `${name} changes volumes`));
  if (restarts.length > 0) changes.push(`${restarts.join(", ")} ${verb("restart", restarts)}`);
  else if (changes.length > 0 && members.length === 0 && !isChartNew)
    changes.push("nothing restarts");
  return changes;
}

const differ = (left: unknown, right: unknown) =>
  differingKeys(leavesOf(left, ""), leavesOf(right, "")).length > 0;

const verb = (word: string, subjects: readonly string[]) =>
  subjects.length === 1 ? `${word}s` : word;

const maxPaths = 4;

function chartChanges(from: Revised, to: Revised): string[] {
  const digest = "values.global.chartDigest";
  const all = differingKeys(leavesOf(from.values, "values"), leavesOf(to.values, "values"));
  const paths = all.filter(
    (path) => path !== digest && !(path in from.versions || path in to.versions),
  );
  const more = paths.length > maxPaths ? ` and ${paths.length - maxPaths} more` : "";
  const isEdited =
    all.includes(digest) && from.versions[chartVersionKey] === to.versions[chartVersionKey];
  return [
    ...(isEdited ? ["the chart's files change"] : []),
    ...(paths.length > 0
      ? [`${paths.slice(0, maxPaths).join(", ")}${more} ${verb("change", paths)}`]
      : []),
  ];
}

/**
 * A container that goes, and a new one with an image of the same repository, count as one that is
 * renamed.
 */
function memberChanges(olds: Values, news: Values): string[] {
  const only = (some: Values, others: Values) =>
    containersIn(some)
      .filter(({ name }) => !containersIn(others).some((other) => other.name === name))
      .map(({ name, fields }) => ({ name, image: String(fields["image"]) }));
  const added = only(news, olds);
  const removed = only(olds, news).map(({ name, image }) => {
    const repository = parseImage(image)?.repository;
    const at = added.findIndex(
      (container) => parseImage(container.image)?.repository === repository,
    );
    if (at < 0) return `${name} is removed`;
    const [next] = added.splice(at, 1);
    const version = next!.image === image ? "" : ` (${describeImages(image, next!.image)})`;
    return `${name} is renamed to ${next!.name}${version}`;
  });
  return [...removed, ...added.map(({ name }) => `${name} is added`)];
}

function fieldChanges(olds: Values, news: Values): string[] {
  const before = inventoryFields(olds);
  const ofContainers = [...inventoryFields(news)].flatMap(([name, fields]) => {
    const old = before.get(name);
    const changed = Object.keys(fields).filter((key) => old && differ(old[key], fields[key]));
    return changed.length === 0 ? [] : `${name} changes ${changed.join(", ")}`;
  });
  const [lost, kept] = [fieldsOf(olds["secrets"]), fieldsOf(news["secrets"])];
  const secrets = differingKeys(lost, kept).filter((name) => name in lost && name in kept);
  return [...ofContainers, ...secrets.map((name) => `the secret ${name} changes`)];
}

/** For each container, what has become of each of its fields in the values. */
function inventoryFields(values: Values): Map<string, Values> {
  const texts = fieldsOf(values["texts"]);
  return new Map(
    containersIn(values).map(({ name, pod, fields }) => {
      const shared = name === pod ? fieldsOf(podsIn(values)[pod]) : {};
      const security = fieldsOf(fields["securityContext"]);
      const readiness = fieldsOf(fields["readinessProbe"]);
      const mounts = ((fields["volumeMounts"] ?? []) as Values[]).filter(
        (mount) => !mount["subPath"],
      );
      const isTmpfs = (mount: Values) => String(mount["name"]).startsWith("tmpfs-");
      const its = {
        entrypoint: fields["command"],
        command: fields["args"],
        environment: [fields["environment"], texts[`${name}-environment`]],
        files: texts[`${name}-files`],
        ports: fields["ports"],
        volumes: mounts.filter((mount) => !isTmpfs(mount)),
        tmpfs: mounts.filter(isTmpfs),
        memory: fields["memory"],
        memoryRequest: fields["memoryRequest"],
        cpu: fields["cpu"],
        user: [security["runAsUser"], security["runAsGroup"]],
        groups: shared["groups"],
        devices: security["privileged"],
        capabilities: security["capabilities"],
        readOnlyRoot: security["readOnlyRootFilesystem"],
        healthcheck: readiness["exec"] ?? readiness["httpGet"],
        liveness: fieldsOf(fields["livenessProbe"])["failureThreshold"],
        sidecar: fields["restartPolicy"],
        network: [pod, shared["hostNetwork"]],
        host: shared["host"],
        hostname: shared["hostname"] ?? shared["hostnameOverride"],
        replicas: shared["replicas"],
        schedule: shared["schedule"],
        stopTimeout: shared["stopSeconds"],
        sysctls: fieldsOf(shared["sysctls"])["args"],
      };
      return [name, its];
    }),
  );
}

/** The containers of the running pods whose template changes. */
function restarting(olds: Values, news: Values, isStopped: boolean): string[] {
  const runs = (values: Values, pod: string) =>
    Number(fieldsOf(fieldsOf(values["pods"])[pod])["replicas"]) > 0;
  return containersIn(news)
    .filter(({ pod }) => runs(olds, pod) && runs(news, pod))
    .filter(({ pod }) => isStopped || differ(templateOf(olds, pod), templateOf(news, pod)))
    .map(({ name }) => name);
}

/**
 * The workloads that lose pods. What a chart's values or a new version of Croft's own chart do to
 * them is not known here.
 */
export function replacedPods(from: Revised, to: Revised): string[] | "all" {
  const [olds, news] = [from.values, to.values];
  const isChart = chartVersionKey in to.versions || chartVersionKey in from.versions;
  if (isChart) return differ(from, to) ? "all" : [];
  if (differ(olds["global"], news["global"])) return "all";
  const replicas = (values: Values, pod: string) =>
    Number(fieldsOf(fieldsOf(values["pods"])[pod])["replicas"] ?? 0);
  return Object.keys(fieldsOf(olds["pods"])).filter(
    (pod) =>
      replicas(news, pod) < replicas(olds, pod) ||
      differ(templateOf(olds, pod), templateOf(news, pod)),
  );
}

/** What charts/programs makes a pod's template of. Ports are only in its Services. */
function templateOf(values: Values, pod: string): unknown {
  const its = fieldsOf(fieldsOf(values["pods"])[pod]);
  const secrets = fieldsOf(values["secrets"]) as Record<string, string>;
  const texts = ((its["texts"] ?? []) as string[]).map((name) =>
    Object.entries(fieldsOf(fieldsOf(values["texts"])[name]))
      .map(([key, text]) => `${key}=${withSecrets(String(text), secrets)}`)
      .sort(),
  );
  const members = containersIn(values).filter((container) => container.pod === pod);
  const containers = members.map(({ name, fields }) => [name, without(fields, "ports")]);
  return [without(its, "replicas", "stopsFirst", "programs"), containers, texts];
}
