/**
 * The chart in ledger/ on a new user's site: PostgreSQL in a StatefulSet, a generated password, and
 * a claim of another release.
 */
import { cpSync } from "node:fs";
import { expect } from "vitest";
import type { RecoverySite } from "./recovery";

export function ledgerOn(site: RecoverySite) {
  const inWeb = (line: string) =>
    site.kubectl(`-n ledger exec deployment/web -c client -- ${line}`);
  return {
    declare(): void {
      cpSync("test/lab/support/ledger", site.user.path("datacentre/ledger"), { recursive: true });
      site.edit({
        "releases.files": { namespace: "ledger", chart: "ledger/manifests" },
        "releases.ledger": {
          ...{ namespace: "ledger", chart: "ledger/chart", valuesFiles: ["ledger/values.yaml"] },
          values: { ingress: { host: "ledger.home.internal" } },
        },
      });
    },

    /** Writes a row, with the password from the Secret, and a file. */
    async write(name: string): Promise<void> {
      await inWeb(
        `psql -c 'CREATE TABLE IF NOT EXISTS entries (name text)' -c "INSERT INTO entries VALUES ('${name}')"`,
      );
      await inWeb(`touch /uploads/${name}`);
    },

    async expectData(names: readonly string[], seconds = 180): Promise<void> {
      const read = () => inWeb(`sh -c "psql -Atc 'SELECT name FROM entries' && ls /uploads"`);
      await expect
        .poll(read, { timeout: seconds * 1000, interval: 2000 })
        .toBe([...names, ...names.toSorted(), ""].join("\n"));
    },
  };
}
