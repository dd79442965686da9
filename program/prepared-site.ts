import { existsSync } from "node:fs";
import { RunError } from "@pulumi/pulumi";
import { unreadableLock } from "../artifacts/load";
import type { Secrets } from "../components/common/secrets";
import { secretFaults } from "../components/site/prerequisites";
import { InventoryError } from "../inventory/inventory-error";
import { type Examination, isMissingHostKey, siteWithoutHostKeys } from "../inventory/read";
import type { Site } from "../inventory/site";

/**
 * The site of a stack that has its host keys and its lock file. A new stack lacks both, and its
 * secrets, and one preview names all three.
 * @throws RunError
 */
export function preparedSite(examination: Examination, secrets: Secrets): Site {
  const { faults } = examination;
  if (!faults.every(isMissingHostKey)) throw new InventoryError(faults);
  const site = siteWithoutHostKeys(examination);
  const hasLock = existsSync(site.artifacts.lock);
  if (faults.length === 0 && hasLock) return site;
  const lines = [
    ...(faults.length > 0 ? [new InventoryError(faults).message] : []),
    ...(hasLock ? [] : [unreadableLock(site.artifacts.lock, "ENOENT")]),
    ...secretFaults(site, secrets).map(({ path, reason }) => `${path}: ${reason}`),
  ];
  throw new RunError(lines.join("\n"));
}
