import { type Site, withRole } from "#inventory/site";
import { buildsFolder, registryFolder } from "../../addons/builds/live/places";
import { buildersOf, planImages } from "../../addons/builds/plan";
import { logServerOf } from "../../addons/logs/plan";
import { sharedFilesOf } from "../shared-files";
import type { LayerData } from "../volumes/model";

/**
 * The data that layers keep on the disks of single hosts. Kubernetes and Ceph replicate or recreate
 * their own.
 */
export function layerData(site: Site): LayerData[] {
  const on = (
    hosts: Site["hosts"],
    layer: LayerData["layer"],
    folder: string,
    description: string,
  ) => hosts.map((host): LayerData => ({ kind: "layer", layer, host, folder, description }));
  const to = site.backups?.to;
  const builders = buildersOf(site, planImages(site));
  const monitoring = site.monitoring ? withRole(site, "monitoring") : [];
  const logServer = logServerOf(site);
  return [
    ...(to && "folder" in to
      ? on(
          site.hosts.filter(({ name }) => name === to.host),
          "backups",
          to.folder,
          "the backups",
        )
      : []),
    ...sharedFilesOf(site).flatMap(({ origin }) =>
      origin ? on([origin.host], "nfs", origin.directory, "the NFS export") : [],
    ),
    ...on(builders, "builds", registryFolder, "the built images"),
    ...on(builders, "builds", `${buildsFolder}/history`, "the list of the deployed images"),
    ...on(monitoring, "monitoring", "/var/lib/prometheus", "Prometheus' history"),
    ...on(
      site.monitoring?.grafana ? monitoring : [],
      "monitoring",
      "/var/lib/grafana",
      "Grafana's database",
    ),
    ...on(
      logServer ? [logServer] : [],
      "logs",
      "/var/lib/private/victoria-logs",
      "the collected logs",
    ),
  ];
}
