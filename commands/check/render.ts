import { planDns } from "../../components/addons/dns/plan";
import { exposedPorts } from "../../components/addons/ports/exposed-ports";
import { webAppHosts } from "../../components/addons/web/plan";
import type { Target } from "../../components/data/backups/schema";
import { locationOf } from "../../components/data/volumes/live/local-disk";
import { localVolumes } from "../../components/data/volumes/local";
import { planVolumes, usesProvisioner, volumesDirectory } from "../../components/data/volumes/plan";
import { proxyHosts } from "../../components/loadbalancer/plan";
import { counted, listNames } from "../../components/common/units";
import { planStorage } from "../../components/storage/plan";
import { type Site, withRole } from "../../inventory/site";
import { table } from "../table";

/** What a site would have: its hosts, its layers and its releases. */
export function renderSummary(site: Site): string {
  const hosts = site.hosts.map(({ name, address, meshAddress, architecture, roles, state }) => [
    name,
    address,
    meshAddress,
    architecture,
    [roles.join(", "), state === "present" ? "" : `(${state})`].join(" ").trim(),
  ]);
  const releases = site.releases.map((release) => [
    release.name,
    release.programs
      ?.map(({ image, build }) =>
        build ? `build ${build.context}` : `${image.repository}:${image.tag}`,
      )
      .join(", ") ??
      (release.manifests
        ? `manifests ${release.manifests}`
        : `chart ${release.published?.url ?? release.chart}`),
    exposedPorts(release.name, release)
      .map(({ port }) => port)
      .join(", "),
  ]);
  const layers = Object.entries(describeLayers(site)).flatMap(([name, text]) =>
    text ? [[name, text]] : [],
  );
  return [
    [["host", "address", "mesh", "architecture", "roles"], ...hosts],
    layers,
    ...(releases.length > 0 ? [[["release", "from", "ports"], ...releases]] : []),
  ]
    .map((rows) => table(rows).join("\n"))
    .join("\n\n");
}

/** A line for each layer; empty or undefined for one that the site does not have. */
function describeLayers(site: Site): Record<string, string | undefined> {
  const { mesh, peers, kubernetes, storage, nfs, web, monitoring, backups } = site;
  const carriers = mesh.carriers.map((carrier) => (carrier === "tinc" ? "tinc" : "WireGuard"));
  const count = (role: "control-plane" | "worker") =>
    counted(withRole(site, role).length, role.replace("-", " "));
  const disks = site.hosts.flatMap((host) => host.disks).length;
  const [proxies, dns] = [proxyHosts(site), planDns(site)];
  return {
    mesh: `${carriers.join(" and ")} in ${mesh.network}${peers.length > 0 ? `, with ${listNames(peers)}` : ""}`,
    "load balancing": proxies.length > 0 ? `HAProxy on ${listNames(proxies)}` : undefined,
    "virtual IP": kubernetes?.address,
    DNS: dns && `dnsmasq on ${listNames(dns.servers)}`,
    Kubernetes:
      kubernetes &&
      `${kubernetes.version} by kubeadm with flannel, ${count("control-plane")}, ${count("worker")}`,
    "service addresses":
      kubernetes?.serviceAddresses && `MetalLB with ${kubernetes.serviceAddresses.join(", ")}`,
    Ceph:
      storage &&
      `${storage.version} on ${counted(disks, "disk")}, replication ${planStorage(site)?.copies}, CephFS at ${storage.filesystem.mountPoint}`,
    NFS: nfs && `${nfs.host}:${nfs.directory} at ${nfs.mountPoint}`,
    volumes:
      usesProvisioner(site) && planVolumes(site) ? `in ${volumesDirectory(site)}` : undefined,
    "local volumes":
      localVolumes(site)
        .map((volume) => `${volume.claim} on ${locationOf(volume)}`)
        .join(", ") || undefined,
    ingress: web && `Traefik for ${webAppHosts(site).join(", ") || web.domain}`,
    monitoring:
      monitoring &&
      `Prometheus${monitoring.grafana ? " and Grafana" : ""} on ${listNames(withRole(site, "monitoring"))}`,
    backups:
      backups &&
      `Borg, every night, to ${describeTarget(backups.to)}${backups.releases?.length ? `, with ${listNames(backups.releases)}` : ""}`,
  };
}

function describeTarget(to: Target): string {
  if ("repositories" in to) return "a repository for each host";
  return "url" in to ? to.url : [to.host, to.folder].filter(Boolean).join(":");
}
