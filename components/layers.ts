import { buildsLayer } from "./addons/builds/layer";
import { dnsLayer } from "./addons/dns/layer";
import { logsLayer } from "./addons/logs/layer";
import { maasLayer } from "./addons/maas/layer";
import { metricsServerLayer } from "./addons/metrics-server/layer";
import { monitoringLayer } from "./addons/monitoring/layer";
import { networkPoliciesLayer } from "./addons/network-policies/layer";
import { portsLayer } from "./addons/ports/layer";
import { powerLayer } from "./addons/power/layer";
import { registriesLayer } from "./addons/registries/layer";
import { serviceAddressesLayer } from "./addons/service-addresses/layer";
import { upsLayer } from "./addons/ups/layer";
import { webLayer } from "./addons/web/layer";
import { backupsLayer } from "./data/backups/layer";
import { lifecycleLayer } from "./data/lifecycle/layer";
import { nfsLayer } from "./data/nfs/layer";
import { volumesLayer } from "./data/volumes/layer";
import { hostLayer } from "./host/layer";
import { kubernetesLayer } from "./kubernetes/layer";
import { loadBalancerLayer } from "./loadbalancer/layer";
import { meshLayer } from "./mesh/layer";
import { releasesLayer } from "./releases/layer";
import { scriptsLayer } from "./scripts/layer";
import { storageLayer } from "./storage/layer";
import type { Layer } from "./layer";

/** Lowest layer first. That is also the order of the inventory's reference, and of `status`. */
export const layers: readonly Layer[] = [
  maasLayer,
  hostLayer,
  meshLayer,
  loadBalancerLayer,
  dnsLayer,
  kubernetesLayer,
  metricsServerLayer,
  storageLayer,
  nfsLayer,
  volumesLayer,
  serviceAddressesLayer,
  registriesLayer,
  lifecycleLayer,
  releasesLayer,
  buildsLayer,
  portsLayer,
  webLayer,
  networkPoliciesLayer,
  monitoringLayer,
  logsLayer,
  backupsLayer,
  scriptsLayer,
  powerLayer,
  upsLayer,
];
