import { renderConfiguration, renderKeyring } from "./live/client-files";
import { fuseSection } from "./live/fuse-options";
import type { ServicePlan } from "./plan";

/** Text by path under /etc/ceph/. */
export type ClientFiles = Readonly<Record<string, string>>;

/**
 * Files for mounting the filesystem on a machine that Croft does not manage, named as `mount.ceph`
 * and `ceph-fuse` expect.
 * @param key the client's, a secret
 */
export function renderClientFiles(
  client: string,
  key: string,
  fsid: string,
  monitors: readonly string[],
): ClientFiles {
  return {
    "ceph.conf": renderConfiguration(fsid, monitors) + fuseSection,
    [`ceph.client.${client}.keyring`]: renderKeyring(`client.${client}`, key),
  };
}

/**
 * A service's specification, with the keys in the order in which `ceph orch ls --export` prints
 * them.
 */
export function renderSpecification({ service, hosts, port }: ServicePlan): string {
  const [type, ...id] = service.split(".");
  return [
    `service_type: ${type}`,
    ...(id.length > 0 ? [`service_id: ${id.join(".")}`] : []),
    `service_name: ${service}`,
    "placement:",
    "  hosts:",
    ...hosts.map((host) => `  - ${host}`),
    ...(port === undefined ? [] : ["spec:", `  rgw_frontend_port: ${port}`]),
    "",
  ].join("\n");
}

/**
 * /etc/containers/registries.conf.d/50-croft.conf: images of one registry are pulled from the
 * mirror under their upstream names, digests included.
 * @see containers-registries.conf(5)
 */
export function renderRegistryMirror(upstream: string, mirror: string): string {
  const { host, protocol } = new URL(mirror);
  return [
    "[[registry]]",
    `prefix = "${upstream}"`,
    `location = "${host}"`,
    `insecure = ${protocol === "http:"}`,
    "",
  ].join("\n");
}
