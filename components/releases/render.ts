import type { Host } from "../../inventory/site";
import { sortedEntries } from "../../inventory/sorted-entries";
import { isMapping } from "../../inventory/source";
import { defaultStopSeconds } from "../kubernetes/live/pods/stopping";
import type { SharedFiles } from "../shared-files";
import { isWithin, type Container, type ContainerVolume, shortHash } from "./containers";
import { mentionOf, mentionsIn } from "./secrets";

/** What rendering the pods needs to know about the site. */
export interface Surroundings {
  readonly hosts: readonly Host[];
  readonly shared: readonly SharedFiles[];
  /** Full reference of an image with a shell that every node has. */
  readonly shell: string;
  /** Full reference, with its digest. */
  readonly imageOf: (container: Container) => string;
  /** Folders of its node that must be mounted before it starts, if /etc/fstab lists their filesystems. */
  readonly awaitedBy: (container: Container) => readonly string[];
}

type Values = Record<string, unknown>;

/** The values of charts/programs, which refer to secrets but contain none. `texts` are the contents of Secrets, by name. */
export function renderContainers(containers: readonly Container[], around: Surroundings): Values {
  const volumes = containers.flatMap(({ volumes }) => volumes);
  const leaders = containers.filter(({ name, pod }) => name === pod);
  return filled({
    pods: Object.fromEntries(leaders.map((one) => [one.name, renderPod(one, containers, around)])),
    claims: Object.fromEntries(
      volumes.flatMap((one) => ("claim" in one ? [[one.claim, one.size]] : [])),
    ),
    texts: Object.fromEntries(containers.flatMap((one) => Object.entries(textsOf(one)))),
  });
}

/** The values of charts/programs for nothing but the Secret of another chart. */
export function renderSecret(release: string, names: readonly string[]): Values {
  const texts = Object.fromEntries(names.map((name) => [name, mentionOf(name)]));
  return { texts: { [`${release}-secrets`]: texts } };
}

function renderPod(leader: Container, all: readonly Container[], around: Surroundings): Values {
  const { replicas, host, hostNetwork } = leader;
  const members = all.filter(({ pod }) => pod === leader.name);
  const others = writtenClaims(all.filter((container) => !members.includes(container)));
  const taints = around.hosts.find(({ name }) => name === host)?.taints ?? [];
  const preparation = preparationOf(members, around);
  const awaited = [...new Set(members.flatMap(around.awaitedBy))];
  const stopSeconds = Math.max(...members.map((one) => one.stopSeconds));
  const mounts = [
    ...members.flatMap((one) => mountsOf(one, around)),
    ...(awaited.length > 0 ? [hostRoot] : []),
    ...(preparation?.mounts ?? []),
  ];
  return filled({
    replicas,
    host,
    tolerations: taints.map((taint) => ({ key: taint.split(/[=:]/)[0], operator: "Exists" })),
    hostNetwork,
    stopsFirst:
      hostNetwork ||
      members.some(
        ({ devices, volumes }) => devices.length > 0 || volumes.some(({ readOnly }) => !readOnly),
      ),
    ownClaims:
      replicas > 1 ? [] : writtenClaims(members).filter((claim) => !others.includes(claim)),
    texts: members.flatMap((one) => Object.keys(textsOf(one))),
    volumes: Object.fromEntries(
      mounts.map(({ source, name = volumeName(source) }) => [name, source]),
    ),
    stopSeconds: stopSeconds !== defaultStopSeconds && stopSeconds,
    mountWait: awaited.length > 0 && renderMountWait(awaited, around),
    preparation: preparation?.container,
    programs: Object.fromEntries(members.map((one) => [one.name, renderContainer(one, around)])),
  });
}

function writtenClaims(containers: readonly Container[]): string[] {
  const volumes = containers.flatMap(({ volumes }) => volumes);
  return [...new Set(volumes.flatMap((one) => ("claim" in one && !one.readOnly ? one.claim : [])))];
}

/** Fields of a container, besides `memory`, `ports` and `environment`, which the chart expands. */
function renderContainer(container: Container, around: Surroundings): Values {
  const { name, memory, ports, user, devices } = container;
  const variables = Object.entries(container.environment);
  const plain = variables.filter((variable) => !isSecret(variable));
  return filled({
    image: around.imageOf(container),
    // Kubernetes pulls `latest` at every start, even beside a digest, so the container could not start while the registry is down.
    imagePullPolicy: container.image.tag === "latest" && "IfNotPresent",
    memory,
    ports,
    command: container.entrypoint.map(literally),
    args: container.command.map(literally),
    environment: Object.fromEntries(plain.map(([key, value]) => [key, literally(value)])),
    envFrom: variables.some(isSecret) && [{ secretRef: { name: `${name}-environment` } }],
    readinessProbe: probeOf(container),
    // Without a device plugin, Kubernetes lets only a privileged container open a device.
    securityContext: filled({
      runAsUser: user?.uid,
      runAsGroup: user?.gid,
      privileged: devices.length > 0,
      capabilities: filled(container.capabilities),
      readOnlyRootFilesystem: container.readOnlyRoot,
    }),
    volumeMounts: mountsOf(container, around).map(renderMount),
  });
}

/** An exec probe costs more than a TCP probe, so it runs less often. Its timeout is Docker's default. */
function probeOf({ healthcheck, ports }: Container): Values | undefined {
  if (healthcheck.length > 0)
    return { exec: { command: healthcheck.map(literally) }, periodSeconds: 10, timeoutSeconds: 30 };
  const port = ports.find(({ protocol }) => protocol === "TCP")?.port;
  return port ? { tcpSocket: { port }, periodSeconds: 3, timeoutSeconds: 3 } : undefined;
}

const isSecret = ([, value]: readonly [string, string]) => mentionsIn(value).length > 0;

/** The kubelet would replace `$(NAME)`, and turn `$$` into `$`. */
const literally = (text: string) => text.replace(/\$(?=[$(])/g, "$$$$");

function textsOf({ name, environment, files }: Container): Values {
  return filled({
    [`${name}-environment`]: Object.fromEntries(Object.entries(environment).filter(isSecret)),
    [`${name}-files`]: Object.fromEntries(
      sortedEntries(files).map(([path, text]) => [fileKey(path), text]),
    ),
  });
}

/** A key of a Secret, in which the reader of a preview recognises the file. */
function fileKey(path: string): string {
  return `${path.slice(1).replace(/\W+/g, "-").slice(-200)}-${shortHash(path)}`;
}

interface Mount {
  /** A volume of a pod, without its name. */
  readonly source: Values;
  /** Of that volume. @default absent: mounts of equal sources share one */
  readonly name?: string;
  readonly mountPath: string;
  readonly readOnly?: boolean;
  readonly subPath?: string;
  readonly mountPropagation?: "HostToContainer";
}

const following = { mountPropagation: "HostToContainer" } as const;
const volumeName = (source: Values) => `volume-${shortHash(JSON.stringify(source))}`;
const renderMount = ({ source, ...mount }: Mount) => filled({ name: volumeName(source), ...mount });

/** A host path has no type: it may be a file, and containerd creates a missing folder only when the container starts. */
function sourceOf(volume: ContainerVolume): Values {
  return "claim" in volume
    ? { persistentVolumeClaim: { claimName: volume.claim } }
    : { hostPath: { path: volume.path } };
}

function sharing(volume: ContainerVolume, { shared }: Surroundings): SharedFiles | undefined {
  return shared.find(({ mountPoint }) => "path" in volume && isWithin(volume.path, mountPoint));
}

function mountsOf(
  { name, volumes, files, tmpfs, devices }: Container,
  around: Surroundings,
): Mount[] {
  return [
    ...volumes.map((volume) => ({
      source: sourceOf(volume),
      mountPath: volume.mountPath,
      readOnly: volume.readOnly,
      ...(sharing(volume, around) && following),
    })),
    ...sortedEntries(files).map(([mountPath]) => ({
      source: { secret: { secretName: `${name}-files` } },
      mountPath,
      subPath: fileKey(mountPath),
      readOnly: true,
    })),
    ...sortedEntries(tmpfs).map(([mountPath, sizeLimit]) => ({
      source: { emptyDir: { medium: "Memory", sizeLimit } },
      name: `tmpfs-${shortHash(name + mountPath)}`,
      mountPath,
    })),
    ...devices.flatMap((path) => {
      const type = deviceTypes.find(([pattern]) => pattern.test(path))?.[1];
      return type === undefined ? [] : [{ source: { hostPath: { path, type } }, mountPath: path }];
    }),
  ];
}

/**
 * A privileged container has its host's devices anyway. A mount adds udev's links, and has the pod wait for an unplugged
 * device. It needs the type, or containerd would create a folder in the place of a missing device.
 */
const deviceTypes: readonly (readonly [RegExp, string])[] = [
  [/^\/dev\/(tty\w+|(serial|v4l|input)\/by-\w+\/.+)$/, "CharDevice"],
  [/^\/dev\/disk\/by-\w+\/./, "BlockDevice"],
  [/^\/dev\/(dri|snd|dvb|bus\/usb)$/, "Directory"],
];

const hostRoot: Mount = {
  source: { hostPath: { path: "/" } },
  mountPath: "/host",
  readOnly: true,
  ...following,
};

/** The container that runs charts/programs/wait-for-mounts.sh. */
function renderMountWait(folders: readonly string[], { shell }: Surroundings): Values {
  return {
    image: shell,
    args: folders.map(literally),
    env: [{ name: "WAIT", value: "yes" }],
    volumeMounts: [renderMount(hostRoot)],
  };
}

/** The container that runs charts/programs/prepare.sh; undefined if it has nothing to do. */
function preparationOf(members: readonly Container[], around: Surroundings) {
  const mounts = new Map<string, Mount>();
  const args: string[] = [];
  let cephfs: string | undefined;
  for (const { user, volumes } of members) {
    for (const volume of volumes) {
      const owner = user && !volume.readOnly ? `${user.uid}:${user.gid}` : undefined;
      const shared = sharing(volume, around);
      if ("path" in volume && shared?.onDemand === false) {
        cephfs = shared.mountPoint;
        mounts.set(cephfs, {
          source: { hostPath: { path: cephfs } },
          mountPath: cephfs,
          ...following,
        });
        args.push(owner ?? "-", literally(volume.path));
      } else if (owner !== undefined) {
        const source = sourceOf(volume);
        const mountPath = `/${volumeName(source)}`;
        mounts.set(mountPath, { source, mountPath, ...(shared && following) });
        args.push(owner, mountPath);
      }
    }
  }
  if (args.length === 0) return undefined;
  const env = cephfs && [{ name: "CEPHFS", value: cephfs }];
  const all = [...mounts.values()];
  return {
    mounts: all,
    container: filled({ image: around.shell, args, env, volumeMounts: all.map(renderMount) }),
  };
}

/** Without what is absent, false or empty. Helm's plugin turns an empty list into null, and a preview reads better. */
function filled(fields: Values): Values {
  const isSet = (value: unknown) =>
    Array.isArray(value) || isMapping(value)
      ? Object.keys(value).length > 0
      : value !== undefined && value !== false;
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => isSet(value)));
}
