import { prepareBackups } from "./backups/prepare";
import { backupsValidation } from "./backups/validate";
import { prepareBuilds } from "./builds/prepare";
import { buildsValidation } from "./builds/validate";
import { prepareDns } from "./dns/prepare";
import { dnsValidation } from "./dns/validate";
import { prepareHost } from "./host/prepare";
import { prepareKubernetes } from "./kubernetes/prepare";
import { kubernetesValidation } from "./kubernetes/validate";
import type { Layer } from "./layer";
import { prepareLoadBalancer } from "./loadbalancer/prepare";
import { loadBalancerValidation } from "./loadbalancer/validate";
import { prepareLogs } from "./logs/prepare";
import { maasValidation } from "./maas/validate";
import { prepareMesh } from "./mesh/prepare";
import { meshValidation } from "./mesh/validate";
import { prepareMonitoring } from "./monitoring/prepare";
import { monitoringValidation } from "./monitoring/validate";
import { prepareNetworkPolicies } from "./network-policies/prepare";
import { networkPoliciesValidation } from "./network-policies/validate";
import { prepareNfs } from "./nfs/prepare";
import { nfsValidation } from "./nfs/validate";
import { prepareLogins } from "./ports/logins";
import { portsValidation } from "./ports/validate";
import { registriesValidation } from "./registries/validate";
import { releasesValidation } from "./releases/validate";
import { prepareScripts } from "./scripts/prepare";
import { scriptsValidation } from "./scripts/validate";
import { prepareServiceAddresses } from "./service-addresses/prepare";
import { serviceAddressesValidation } from "./service-addresses/validate";
import { prepareStorage } from "./storage/prepare";
import { storageValidation } from "./storage/validate";
import { prepareUps } from "./ups/prepare";
import { upsValidation } from "./ups/validate";
import { prepareVolumes } from "./volumes/prepare";
import { volumesValidation } from "./volumes/validate";
import { prepareWeb } from "./web/prepare";
import { webValidation } from "./web/validate";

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
