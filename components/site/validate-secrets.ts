import type { Site } from "../../inventory/site";
import { passphraseFaults, passphraseSetting } from "../data/backups/plan";
import { bucketKeyFaults } from "../data/backups/plan-copy";
import { dynamicDnsFaults } from "../mesh/dynamic-dns";
import { dynamicDnsSetting } from "../mesh/endpoint-schema";
import { grafanaFaults, grafanaPasswordSetting, receiverFaults } from "../addons/monitoring/plan";
import type { ComponentFault } from "../common/refuse";
import { secretValueFaults } from "../releases/secrets/values";
import type { Secrets } from "../common/secrets";
import { upsPasswordFaults } from "../addons/ups/ups-shutdown";
import { dnsVariablesIn } from "../addons/web/dns-variables";
import { userPasswordFaults } from "../addons/web/login";
import { dnsVariableFaults } from "../addons/web/plan";

/** What the layers of a site need and the stack lacks, each with the command that sets it. */
export function secretFaults(site: Site, secrets: Secrets): ComponentFault[] {
  const isSet = (name: string) => secrets.get(name) !== undefined;
  return [
    ...secretValueFaults(site, secrets),
    ...dynamicDnsFaults(site, isSet(dynamicDnsSetting)),
    ...userPasswordFaults(site, secrets),
    ...upsPasswordFaults(site, secrets),
    ...dnsVariableFaults(site, Object.keys(dnsVariablesIn(secrets))),
    ...passphraseFaults(site, isSet(passphraseSetting)),
    ...bucketKeyFaults(site, secrets),
    ...grafanaFaults(site, isSet(grafanaPasswordSetting)),
    ...receiverFaults(site, isSet),
  ];
}
