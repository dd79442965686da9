import type { Layer, PreparationOf } from "../layer";
import { storageArtifactFaults } from "./artifacts";
import { fencingHosts } from "./fencing/plan";
import { renderFencingFiles } from "./fencing/render";
import { storageTopic } from "./health";
import { tiebreakerOf } from "./monitors";
import { gatewayHosts, objectsPort } from "./objects";
import { planStorage } from "./plan";
import { storageSection } from "./schema";
import { storageFindings, storageListeners } from "./validate";

/**
 * podman's package ships a CNI configuration that containerd would use until flannel's appears.
 * dpkg is told not to unpack it, because a file that is removed afterwards has existed for some
 * seconds. Ceph's containers use the host's network and need none.
 *
 * @see dpkg(1), --path-exclude
 */
const podmanExclusion = {
  "/etc/dpkg/dpkg.cfg.d/50-croft-podman": "path-exclude=/etc/cni/net.d/87-podman-bridge.conflist\n",
};

/**
 * needrestart would restart all of Ceph's daemons on this host at once, and on others too: hosts
 * upgrade themselves at the same hour.
 */
const undisturbedCeph = {
  "/etc/needrestart/conf.d/50-croft-ceph.conf": "$nrconf{override_rc}{qr(^ceph-)} = 0;\n",
};

const prepareStorage: PreparationOf = (site, host) => {
  const mounts = planStorage(site)?.mounts.some(({ name }) => name === host.name) ?? false;
  // Debian has no such package for arm64.
  const client = mounts && host.architecture === "amd64" ? ["ceph-fuse"] : [];
  const fences = fencingHosts(site).some(({ name }) => name === host.name);
  // This package depends on python3-rados.
  if (fences) client.push("python3-cephfs");
  const fencing = fences ? renderFencingFiles(site, host) : {};
  const stores = host.roles.includes("storage");
  if (!stores && tiebreakerOf(site.hosts, site.storage)?.name !== host.name)
    return { packages: client, files: fencing };
  return {
    // podman and what cephadm needs to run it, and the library that Croft queries Ceph with.
    packages: ["catatonit", "crun", "lvm2", "podman", "python3-rados", ...client],
    memoryMiB: (stores ? 1024 : 0) + (gatewayHosts(site).includes(host) ? 128 : 0),
    ...(gatewayHosts(site).includes(host) && { privatePorts: [objectsPort] }),
    files: { ...podmanExclusion, ...undisturbedCeph, ...fencing },
  };
};

export const storageLayer: Layer = {
  section: storageSection,
  findings: storageFindings,
  listeners: storageListeners,
  preparation: prepareStorage,
  downloadFaults: storageArtifactFaults,
  health: { storage: storageTopic },
};
