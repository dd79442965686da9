import { sortedEntries } from "#inventory/sorted-entries";
import type { SharedFiles } from "../../data/shared-files";
import { localFolder } from "../../data/volumes/live/local-disk";
import {
  type Container,
  type ContainerVolume,
  isWithin,
  shortHash,
} from "../containers/containers";
import { caBundle } from "../containers/site-ca";
import { filled, literally, type RenderContext, type Values } from "./values";

/** A key of a Secret, in which the reader of a preview recognises the file. */
export function fileKey(path: string): string {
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
export const volumeName = (source: Values) => `volume-${shortHash(JSON.stringify(source))}`;
export const renderMount = ({ source, ...mount }: Mount) =>
  filled({ name: volumeName(source), ...mount });

/**
 * A `path` has no type: it may be a file, and containerd creates a missing folder only when the
 * container starts. The type of a local volume keeps its pod from starting on a node that does not
 * have the data.
 */
function sourceOf(volume: ContainerVolume, container: Container, context: RenderContext): Values {
  if ("local" in volume) {
    const path = localFolder(`${context.namespaceOf(container)}/${volume.claim}`);
    return { hostPath: { path, type: "Directory" } };
  }
  return "claim" in volume
    ? { persistentVolumeClaim: { claimName: volume.claim } }
    : { hostPath: { path: volume.path } };
}

function sharing(volume: ContainerVolume, { shared }: RenderContext): SharedFiles | undefined {
  return shared.find(({ mountPoint }) => "path" in volume && isWithin(volume.path, mountPoint));
}

export function mountsOf(container: Container, context: RenderContext): Mount[] {
  const { name, volumes, files, tmpfs, devices } = container;
  return [
    ...volumes.map((volume) => ({
      source: sourceOf(volume, container, context),
      mountPath: volume.mountPath,
      readOnly: volume.readOnly,
      ...(sharing(volume, context) && following),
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
    ...(container.trustSiteCa ? [caMount] : []),
    ...devices.flatMap((path) => {
      const type = deviceTypes.find(([pattern]) => pattern.test(path))?.[1];
      return type === undefined ? [] : [{ source: { hostPath: { path, type } }, mountPath: path }];
    }),
  ];
}

/**
 * A privileged container has its host's devices anyway. A mount adds udev's links, and has the pod
 * wait for an unplugged device. It needs the type, or containerd would create a folder in the place
 * of a missing device.
 */
const deviceTypes: readonly (readonly [RegExp, string])[] = [
  [/^\/dev\/(tty\w+|(serial|v4l|input)\/by-\w+\/.+)$/, "CharDevice"],
  [/^\/dev\/disk\/by-\w+\/./, "BlockDevice"],
  [/^\/dev\/(dri|snd|dvb|bus\/usb)$/, "Directory"],
];

const caMount: Mount = {
  source: { hostPath: { path: caBundle.onHost, type: "File" } },
  mountPath: caBundle.inContainer,
  readOnly: true,
};

export const hostRoot: Mount = {
  source: { hostPath: { path: "/" } },
  mountPath: "/host",
  readOnly: true,
  ...following,
};

/** The container that runs charts/programs/wait-for-mounts.sh. */
export function renderMountWait(folders: readonly string[], { shell }: RenderContext): Values {
  return {
    image: shell,
    args: folders.map(literally),
    env: [{ name: "WAIT", value: "yes" }],
    volumeMounts: [renderMount(hostRoot)],
  };
}

/** The container that runs charts/programs/prepare.sh; undefined if it has nothing to do. */
export function preparationOf(members: readonly Container[], context: RenderContext) {
  const mounts = new Map<string, Mount>();
  const args: string[] = [];
  let cephfs: string | undefined;
  for (const member of members) {
    const { user, volumes } = member;
    for (const volume of volumes) {
      const owner = user && !volume.readOnly ? `${user.uid}:${user.gid}` : undefined;
      const shared = sharing(volume, context);
      if ("path" in volume && shared?.onDemand === false) {
        cephfs = shared.mountPoint;
        mounts.set(cephfs, {
          source: { hostPath: { path: cephfs } },
          mountPath: cephfs,
          ...following,
        });
        args.push(owner ?? "-", literally(volume.path));
      } else if (owner !== undefined) {
        const source = sourceOf(volume, member, context);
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
    container: filled({ image: context.shell, args, env, volumeMounts: all.map(renderMount) }),
  };
}
