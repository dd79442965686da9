import { applyAll } from "../../kubernetes/live/api/api";
import { SshApi } from "../../kubernetes/live/api/ssh";
import { secretsPlaceOf } from "../../releases/charts/plan";
import { lastDeployed, recordData } from "../../releases/live/record";
import {
  keep,
  type KeptSecrets,
  liveSecrets,
  manifestWith,
  onlyGenerated,
  parseSecrets,
  secretsFileName,
  unkept,
} from "../../releases/live/chart/secrets";
import type { Release } from "../../releases/schema";
import type { DataContext } from "../lifecycle/context";
import { fileIn } from "./contents";
import type { StoredBackup } from "./repositories";
import { controlPlane } from "./with-lease";

/** The secrets that a chart had generated for the data of a backup, and still generates. */
export async function secretsIn(
  backup: StoredBackup,
  { name, chart, rendering }: Release,
  context: DataContext,
): Promise<KeptSecrets> {
  if (chart === undefined) return {};
  const file = secretsFileName(name);
  const kept = parseSecrets(await fileIn(backup, file, context), `${file} in the backup`);
  return rendering?.facts ? onlyGenerated(kept, rendering.facts.generated) : kept;
}

/**
 * Writes them into the stopped release's Secrets, and into Helm's record, from which a repair would
 * bring back the others.
 */
export async function restoreSecrets(
  release: Release,
  secrets: KeptSecrets,
  context: DataContext,
): Promise<void> {
  if (Object.keys(secrets).length === 0) return;
  const { session, site } = context;
  const { name, namespace } = release;
  const cluster = new SshApi(session, (await controlPlane(context))!);
  const keys = Object.fromEntries(
    Object.entries(secrets).map(([secret, data]) => [secret, Object.keys(data)]),
  );
  const live = await liveSecrets(cluster, namespace, keys);
  const differing = unkept(secrets, live).filter((secret) => secret in live);
  const place = secretsPlaceOf(site, release)!;
  // The present ones belong to the data that the restore sets aside.
  await keep(session, place, live);
  await keep(session, place, secrets);
  if (differing.length === 0) return;
  const secretOf = (name: string, data: unknown) => ({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name, namespace },
    data,
  });
  const stored = await lastDeployed(cluster, namespace, name);
  if (stored !== undefined) {
    const manifest = manifestWith(stored.manifest, secrets, { release: name, namespace });
    await applyAll(cluster, [
      secretOf(
        `sh.helm.release.v1.${name}.v${stored.version}`,
        recordData({ ...stored, manifest }),
      ),
    ]);
  }
  await applyAll(
    cluster,
    differing.map((secret) => secretOf(secret, secrets[secret])),
  );
}
