import { posix } from "node:path";
import type * as pulumi from "@pulumi/pulumi";
import { isWithin } from "../../inventory/validate/mounts";
import type { HostAccess } from "../../provider/access";
import { File } from "../../provider/kinds/file/resource";
import { Files } from "../../provider/kinds/files/resource";
import { Service } from "../../provider/kinds/service/resource";

/**
 * What layers write without a File, also through kubeadm and cephadm. A host may get such a role
 * later.
 */
const reservedPaths =
  `/etc/ceph /etc/cni /etc/containerd /etc/fstab /etc/haproxy /etc/hostname /etc/kubernetes /etc/tinc
  /etc/wireguard/wg0.conf /opt/cni /var/lib/ceph /var/lib/cni /var/lib/containerd /var/lib/etcd /var/lib/kubelet`.split(
    /\s+/,
  );
const reservedPatterns = [
  // All of Croft's own files and units.
  /(^|[/-])croft($|[/.@-])/,
  /\/\.ssh\/authorized_keys$/,
  /^\/usr\/local\/s?bin\/(cephadm|containerd[\w-]*|crictl|ctr|kubeadm|kubectl|kubelet|runc)$/,
  // Croft needs the SSH server, and removing a unit stops it.
  /^\/etc\/systemd\/system\/(ceph|containerd|haproxy|kubelet|sshd?|tinc|wg-quick)[.@-]/,
];

/** The file of a unit, and the folder of its drop-ins. */
export const pathsOfUnit = (unit: string) =>
  [unit, `${unit}.d`].map((name) => `/etc/systemd/system/${name}`);

/** Who manages a path of a host. Two resources for one would undo each other in every run. */
export class ManagedPaths {
  /** By host and path. */
  private readonly owners = new Map<string, Map<string, string>>();

  /** For the options of the site's component. It changes nothing. */
  readonly collect: pulumi.ResourceTransformation = ({ type, props }) => {
    const { access, path, files, unit } = props as {
      access: HostAccess;
      path: string;
      files: object;
      unit: string;
    };
    if (type === File.type) this.add(access.host, [path], "Croft");
    if (type === Files.type) this.add(access.host, Object.keys(files), "Croft");
    if (type === Service.type) this.add(access.host, pathsOfUnit(unit), "Croft");
    return undefined;
  };

  add(host: string, paths: readonly string[], owner: string): void {
    const owners = this.owners.get(host) ?? new Map<string, string>();
    for (const path of paths) owners.set(posix.normalize(path), owner);
    this.owners.set(host, owners);
  }

  /** Undefined if the path is free. */
  ownerOf(host: string, written: string): string | undefined {
    const path = posix.normalize(written);
    const isReserved =
      reservedPaths.some((reserved) => isWithin(path, reserved)) ||
      reservedPatterns.some((pattern) => pattern.test(path));
    const taken = [...(this.owners.get(host) ?? [])].find(
      ([other]) => isWithin(path, other) || isWithin(other, path),
    );
    return taken?.[1] ?? (isReserved ? "Croft" : undefined);
  }
}
