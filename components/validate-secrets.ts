import type { Site } from "../inventory/site";
import { passphraseFaults, passphraseSetting } from "./backups/plan";
import { bucketKeyFaults } from "./backups/plan-copy";
import { dynamicDnsFaults } from "./mesh/dynamic-dns";
import { dynamicDnsSetting } from "./mesh/endpoint-schema";
import { grafanaFaults, grafanaPasswordSetting, receiverFaults } from "./monitoring/plan";
import type { ComponentFault } from "./refuse";
import { secretValueFaults } from "./releases/secrets/values";
import type { Secrets } from "./secrets";
import { upsPasswordFaults } from "./ups/ups-shutdown";
import { dnsVariablesIn } from "./web/dns-variables";
import { userPasswordFaults } from "./web/login";
import { dnsVariableFaults } from "./web/plan";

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
