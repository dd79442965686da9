import { prepareBackups } from "./data/backups/prepare";
import { backupsValidation } from "./data/backups/validate";
import { prepareBuilds } from "./addons/builds/prepare";
import { buildsValidation } from "./addons/builds/validate";
import { prepareDns } from "./addons/dns/prepare";
import { dnsValidation } from "./addons/dns/validate";
import { prepareHost } from "./host/prepare";
import { prepareKubernetes } from "./kubernetes/prepare";
import { kubernetesValidation } from "./kubernetes/validate";
import type { Layer } from "./layer";
import { prepareLoadBalancer } from "./loadbalancer/prepare";
import { loadBalancerValidation } from "./loadbalancer/validate";
import { prepareLogs } from "./addons/logs/prepare";
import { maasValidation } from "./addons/maas/validate";
import { prepareMesh } from "./mesh/prepare";
import { meshValidation } from "./mesh/validate";
import { prepareMonitoring } from "./addons/monitoring/prepare";
import { monitoringValidation } from "./addons/monitoring/validate";
import { prepareNetworkPolicies } from "./addons/network-policies/prepare";
import { networkPoliciesValidation } from "./addons/network-policies/validate";
import { prepareNfs } from "./data/nfs/prepare";
import { nfsValidation } from "./data/nfs/validate";
import { prepareLogins } from "./addons/ports/logins";
import { portsValidation } from "./addons/ports/validate";
import { registriesValidation } from "./addons/registries/validate";
import { releasesValidation } from "./releases/validate";
import { prepareScripts } from "./scripts/prepare";
import { scriptsValidation } from "./scripts/validate";
import { prepareServiceAddresses } from "./addons/service-addresses/prepare";
import { serviceAddressesValidation } from "./addons/service-addresses/validate";
import { prepareStorage } from "./storage/prepare";
import { storageValidation } from "./storage/validate";
import { prepareUps } from "./addons/ups/prepare";
import { upsValidation } from "./addons/ups/validate";
import { prepareVolumes } from "./data/volumes/prepare";
import { volumesValidation } from "./data/volumes/validate";
import { prepareWeb } from "./addons/web/prepare";
import { webValidation } from "./addons/web/validate";

/** How each layer validates the inventory and prepares hosts, lowest layer first. `readSite` and `planHost` take this list. */
export const layers: readonly Layer[] = [
  maasValidation,
  { preparation: prepareHost },
  { ...meshValidation, preparation: prepareMesh },
  { ...loadBalancerValidation, preparation: prepareLoadBalancer },
  { ...dnsValidation, preparation: prepareDns },
  { ...kubernetesValidation, preparation: prepareKubernetes },
  { ...storageValidation, preparation: prepareStorage },
  { ...nfsValidation, preparation: prepareNfs },
  { ...volumesValidation, preparation: prepareVolumes },
  { ...serviceAddressesValidation, preparation: prepareServiceAddresses },
  registriesValidation,
  releasesValidation,
  { ...buildsValidation, preparation: prepareBuilds },
  portsValidation,
  { preparation: prepareLogins },
  { ...webValidation, preparation: prepareWeb },
  { ...networkPoliciesValidation, preparation: prepareNetworkPolicies },
  { ...monitoringValidation, preparation: prepareMonitoring },
  { preparation: prepareLogs },
  { ...backupsValidation, preparation: prepareBackups },
  { ...scriptsValidation, preparation: prepareScripts },
  { ...upsValidation, preparation: prepareUps },
];
