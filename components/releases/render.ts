import { registryOf } from "../../inventory/image-reference";
import { sortedEntries } from "../../inventory/sorted-entries";
import { defaultStopSeconds } from "../kubernetes/live/pods/stopping";
import { unlimited } from "./schema/resources";
import type { Container } from "./containers/containers";
import { podsSharingClaims, runsOnSchedule } from "./containers/jobs";
import {
  fileKey,
  hostRoot,
  mountsOf,
  preparationOf,
  renderMount,
  renderMountWait,
  volumeName,
} from "./render/mounts";
import { renderProbes } from "./render/probes";
import { filled, literally, type RenderContext, type Values } from "./render/values";
import { mentionOf, mentionsIn, ownSecretOf } from "./secrets/secrets";

/**
 * The values of charts/programs, which refer to secrets but contain none. `texts` are the contents
 * of Secrets, by name.
 */
export function renderContainers(containers: readonly Container[], context: RenderContext): Values {
  const volumes = containers.flatMap(({ volumes }) => volumes);
  const leaders = containers.filter(({ name, pod }) => name === pod);
  const jobs = leaders.filter(({ schedule }) => schedule !== undefined);
  const running = leaders.filter((container) => !jobs.includes(container));
  return filled({
    pods: Object.fromEntries(
      running.map((container) => [container.name, renderPod(container, containers, context)]),
    ),
    jobs: Object.fromEntries(
      jobs.map((container) => [container.name, renderJob(container, containers, context)]),
    ),
    claims: Object.fromEntries(
      volumes.flatMap((volume) =>
        "claim" in volume && !("local" in volume) ? [[volume.claim, volume.size]] : [],
      ),
    ),
    texts: Object.fromEntries(
      containers.flatMap((container) => Object.entries(textsOf(container))),
    ),
  });
}

/** The values of charts/programs for the Secret of another chart. */
export function renderSecret(release: string, names: readonly string[]): Values {
  const texts = Object.fromEntries(names.map((name) => [name, mentionOf(name)]));
  return filled({ texts: filled({ [ownSecretOf(release)]: texts }) });
}

/**
 * A job runs `beside` the pod whose volume it shares, because file locks and shared memory, as
 * SQLite uses them, work only on one node. It is a second writer on purpose, so it has no
 * `ownClaims`.
 */
function renderJob(leader: Container, all: readonly Container[], context: RenderContext): Values {
  const members = all.filter(({ pod }) => pod === leader.name);
  return filled({
    ...renderPod(leader, all, context),
    schedule: leader.schedule,
    beside: context.workerOf(leader) === undefined && podsSharingClaims(members, all)[0],
    ownClaims: undefined,
    stopsFirst: undefined,
  });
}

function renderPod(leader: Container, all: readonly Container[], context: RenderContext): Values {
  const { replicas, hostNetwork } = leader;
  const members = all.filter(({ pod }) => pod === leader.name);
  // Backups and commands read the node of a local volume from its pod's node selector.
  const hasLocal = members.some(({ volumes }) => volumes.some((volume) => "local" in volume));
  const host = hasLocal ? context.workerOf(leader) : leader.host;
  const others = writtenClaims(
    all.filter((container) => !members.includes(container) && !runsOnSchedule(container, all)),
  );
  const taints = context.hosts.find(({ name }) => name === host)?.taints ?? [];
  const preparation = preparationOf(members, context);
  const awaited = [...new Set(members.flatMap(context.awaitedBy))];
  const sysctls = sortedEntries(
    Object.assign({}, ...members.map((container) => container.sysctls)) as Values,
  );
  const stopSeconds = Math.max(...members.map((container) => container.stopSeconds));
  const mounts = [
    ...members.flatMap((container) => mountsOf(container, context)),
    ...(awaited.length > 0 ? [hostRoot] : []),
    ...(preparation?.mounts ?? []),
  ];
  return filled({
    replicas,
    host,
    architecture: context.architectureOf(members),
    // A pod's `hostname` is a single label.
    [leader.hostname?.includes(".") ? "hostnameOverride" : "hostname"]: leader.hostname,
    private: privateRegistries(members, context).length > 0,
    tolerations: taints.map((taint) => ({ key: taint.split(/[=:]/)[0], operator: "Exists" })),
    hostNetwork,
    groups: [...new Set(members.flatMap(({ groups = [] }) => groups))].sort((a, b) => a - b),
    // Two pods would compete for a port or a device, or write to the same files.
    stopsFirst:
      hostNetwork ||
      members.some(
        ({ devices, volumes }) => devices.length > 0 || volumes.some(({ readOnly }) => !readOnly),
      ),
    ownClaims:
      replicas > 1 ? [] : writtenClaims(members).filter((claim) => !others.includes(claim)),
    texts: members.flatMap((container) => Object.keys(textsOf(container))),
    volumes: Object.fromEntries(
      mounts.map(({ source, name = volumeName(source) }) => [name, source]),
    ),
    stopSeconds: stopSeconds !== defaultStopSeconds && stopSeconds,
    mountWait: awaited.length > 0 && renderMountWait(awaited, context),
    preparation: preparation?.container,
    sysctls: sysctls.length > 0 && {
      image: context.shell,
      args: sysctls.flatMap(([name, value]) => [name, literally(String(value))]),
    },
    ...startOrder(leader, members),
    programs: Object.fromEntries(
      members.map((container) => [container.name, renderContainer(container, context)]),
    ),
  });
}

/**
 * The names of a pod's init containers and of its other containers, in the order in which the
 * kubelet starts them. The owner of the network comes first. A sidecar is an init container that
 * keeps running.
 */
function startOrder(leader: Container, members: readonly Container[]): Values {
  if (members.length === 1) return {};
  const inits = members.filter(({ runBefore }) => runBefore !== undefined);
  const others = members.filter((container) => container !== leader && !inits.includes(container));
  const early = inits.filter(({ runBefore }) => runBefore === leader.name);
  const late = inits.filter((container) => !early.includes(container));
  const names = (...some: Container[]) => some.map(({ name }) => name);
  return leader.sidecar
    ? { init: names(...early, leader, ...late), main: names(...others) }
    : { init: names(...early, ...late), main: names(leader, ...others) };
}

/** The registries of these containers' images that need a login. */
export function privateRegistries(
  containers: readonly Container[],
  { registries }: Pick<RenderContext, "registries">,
): string[] {
  return registries.filter((host) => containers.some(({ image }) => registryOf(image) === host));
}

function writtenClaims(containers: readonly Container[]): string[] {
  const volumes = containers.flatMap(({ volumes }) => volumes);
  return [
    ...new Set(
      volumes.flatMap((volume) => ("claim" in volume && !volume.readOnly ? volume.claim : [])),
    ),
  ];
}

/**
 * Fields of a container, besides `memory`, `memoryRequest`, `cpu`, `ports` and `environment`, which
 * the chart expands.
 */
function renderContainer(container: Container, context: RenderContext): Values {
  const { name, memory, ports, user, devices } = container;
  const variables = Object.entries(container.environment);
  const plain = variables.filter((variable) => !isSecret(variable));
  return filled({
    image: context.imageOf(container),
    // Kubernetes pulls `latest` at every start, even beside a digest, so the container could not
    // start while the registry is down.
    imagePullPolicy: container.image.tag === "latest" && "IfNotPresent",
    memory: memory !== unlimited && memory,
    memoryRequest: container.memoryRequest,
    cpu: container.millicores && cpuQuantity(container.millicores),
    ports,
    command: container.entrypoint.map(literally),
    args: container.command.map(literally),
    environment: Object.fromEntries(plain.map(([key, value]) => [key, literally(value)])),
    envFrom: variables.some(isSecret) && [{ secretRef: { name: `${name}-environment` } }],
    restartPolicy: container.sidecar && "Always",
    ...renderProbes(container, context),
    // Without a device plugin, Kubernetes lets only a privileged container open a device.
    securityContext: filled({
      runAsUser: user?.uid,
      runAsGroup: user?.gid,
      privileged: devices.length > 0,
      capabilities: filled(container.capabilities),
      readOnlyRootFilesystem: container.readOnlyRoot,
    }),
    volumeMounts: mountsOf(container, context).map(renderMount),
  });
}

/** In the form that the API returns. */
function cpuQuantity(millicores: number): string {
  return millicores % 1000 === 0 ? String(millicores / 1000) : `${millicores}m`;
}

const isSecret = ([, value]: readonly [string, string]) => mentionsIn(value).length > 0;

function textsOf({ name, environment, files }: Container): Values {
  return filled({
    [`${name}-environment`]: Object.fromEntries(Object.entries(environment).filter(isSecret)),
    [`${name}-files`]: Object.fromEntries(
      sortedEntries(files).map(([path, text]) => [fileKey(path), text]),
    ),
  });
}
