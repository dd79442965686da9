import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface AlertRulesInputs {
  readonly access: HostAccess;
  readonly path: string;
  /** A rule file of Prometheus. */
  readonly content: string;
}

/**
 * The owner's alerting rules. Prometheus does not start with a bad one, so the host's promtool
 * checks them first, also in the preview. Delete removes the file.
 */
export class AlertRules extends kindResource<AlertRulesInputs>("croft:monitoring:AlertRules") {}
