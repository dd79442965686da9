import type * as pulumi from "@pulumi/pulumi";
import type { Site } from "../inventory/site";
import { passphraseFaults } from "./backups/plan";
import { bucketKeyFaults } from "./backups/plan-copy";
import { dynamicDnsFaults } from "./mesh/dynamic-dns";
import { dynamicDnsSetting } from "./mesh/endpoint-schema";
import { grafanaFaults, receiverFaults } from "./monitoring/plan";
import type { ComponentFault } from "./refuse";
import { secretValueFaults, type StackSecret } from "./releases/secrets/values";
import { upsPasswordFaults } from "./ups/ups-shutdown";
import { userPasswordFaults } from "./web/login";
import { dnsVariableFaults } from "./web/plan";

/** The stack secrets that a site may need. */
export interface SiteSecrets {
  /** Encrypts the backups; secret. @default absent: a site with backups is refused */
  readonly backupPassphrase?: pulumi.Output<string>;
  /** Password of Grafana's user "admin"; secret. @default absent: a site with Grafana is refused */
  readonly grafanaPassword?: pulumi.Output<string>;
  /** Variables of `web.dnsProvider`, by name; secret. @default {}: a site with one is refused */
  readonly dnsVariables?: Readonly<Record<string, pulumi.Output<string>>>;
  /** Where the secrets of releases, logins and dynamic DNS come from. @default absent: a site with any is refused */
  readonly stackSecret?: StackSecret;
}

/** What the layers of a site need and the stack lacks, each with the command that sets it. */
export function secretFaults(site: Site, secrets: SiteSecrets): ComponentFault[] {
  const { backupPassphrase, grafanaPassword, dnsVariables = {}, stackSecret } = secrets;
  const isSet = (setting: string) => stackSecret?.(setting) !== undefined;
  return [
    ...secretValueFaults(site, stackSecret),
    ...dynamicDnsFaults(site, isSet(dynamicDnsSetting)),
    ...userPasswordFaults(site, stackSecret),
    ...upsPasswordFaults(site, stackSecret),
    ...dnsVariableFaults(site, Object.keys(dnsVariables)),
    ...passphraseFaults(site, backupPassphrase !== undefined),
    ...bucketKeyFaults(site, stackSecret),
    ...grafanaFaults(site, grafanaPassword !== undefined),
    ...receiverFaults(site, isSet),
  ];
}
