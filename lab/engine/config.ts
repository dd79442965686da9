import { parse, stringify } from "yaml";
import { receiverSettings } from "../../components/addons/monitoring/alerts-schema";
import type { Release } from "../../components/releases/schema";
import { secretSettings } from "../../components/releases/secrets/secrets";
import { upsPasswordSetting } from "../../components/addons/ups/schema";
import { userPasswordSetting } from "../../components/addons/web/access-schema";
import { inventoryData } from "../../inventory/parse";
import { isEncrypted } from "../../inventory/project";

interface StackConfig {
  readonly config?: Record<string, unknown>;
  readonly encryptionsalt?: string;
}

/** Fixed stack secrets for a twin, where they protect nothing. */
const secrets = {
  "croft:backupPassphrase": "the lab's backups",
  "croft:grafanaPassword": "the lab's Grafana",
  "croft:secretSeed": "lab-secretSeed",
};

/**
 * Configuration of a lab stack: the project's values for that stack, then values set in the lab,
 * and the lab's own salt. The project's encrypted values are left out: the lab does not have their
 * passphrase and does not need them.
 * @param project text of Pulumi.<stack>.yaml, absent if the stack has none
 * @param own current text of the lab's file
 * @param inventory the one to use, relative to the project
 * @param declared its text; the secrets of its releases, users, receivers and UPS get fixed lab
 * values
 */
export function renderConfig(
  project: string | undefined,
  own: string | undefined,
  inventory: string,
  declared = "",
): string {
  const theirs = (project === undefined ? null : parse(project)) as StackConfig | null;
  const ours = (own === undefined ? null : parse(own)) as StackConfig | null;
  const clear = Object.entries(theirs?.config ?? {}).filter(([, value]) => !isEncrypted(value));
  const config = {
    ...secrets,
    ...declaredSecrets(declared),
    ...ours?.config,
    ...Object.fromEntries(clear),
    "croft:inventory": inventory,
  };
  const salt = ours?.encryptionsalt;
  return stringify({ config, ...(salt === undefined ? {} : { encryptionsalt: salt }) });
}

/**
 * The same in every lab, so that a recreated lab can still use its data. The inventory may have
 * faults.
 */
function declaredSecrets(inventory: string): Record<string, string> {
  const { releases, web, monitoring, ups } = (inventoryData(inventory) ?? {}) as {
    monitoring?: { alerts?: unknown } | null;
    ups?: unknown;
    web?: { users?: unknown } | null;
    releases?: Record<string, Pick<Release, "secrets"> | null> | null;
  };
  const settings = secretSettings(
    Object.entries(releases ?? {}).map(([name, release]) => ({ ...release, name })),
  );
  const users = Array.isArray(web?.users) ? web.users.map(String) : [];
  const receivers = monitoring?.alerts ? Object.values(receiverSettings) : [];
  return Object.fromEntries(
    [
      ...settings.values(),
      ...users.map(userPasswordSetting),
      ...receivers,
      ...(ups ? [upsPasswordSetting] : []),
    ].map((setting) => [`croft:${setting}`, `lab-${setting}`]),
  );
}
