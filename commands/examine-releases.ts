/** For `status` and `ps`: why releases do not work, as a run would say it. */
import { setTimeout as pause } from "node:timers/promises";
import { type Examination, TIMEOUT_SECONDS } from "../components/common/health-topic";
import { SshApi } from "../components/kubernetes/live/api/ssh";
import { diagnosePods, latestPods } from "../components/releases/diagnosis/diagnose";
import { liveSecretsOf } from "../components/releases/diagnosis/live-secrets";
import { lastLogLines } from "../components/releases/diagnosis/logs";
import type { Release } from "../components/releases/schema";
import type { Host, Site } from "../inventory/site";
import { accessOf, type HostAccess } from "../provider/access";
import { withSession } from "./site";

/** With more, the cause is hardly in each of them. */
const maxExamined = 5;

/**
 * @param hosts those that may be asked
 * @returns by name, without those that could not be examined in time
 */
export async function examineReleases(
  site: Site,
  names: readonly string[],
  hosts: readonly Host[],
  env: NodeJS.ProcessEnv,
): Promise<Map<string, Examination>> {
  const examinations = new Map<string, Examination>();
  const members = hosts.filter(({ roles }) => roles.includes("control-plane")).map(accessOf);
  const releases = site.releases.filter(({ name }) => names.includes(name)).slice(0, maxExamined);
  if (releases.length === 0 || members.length === 0) return examinations;
  await withSession(env, (session) => {
    const reaching = SshApi.through(session, members);
    const all = releases.map(async (release) =>
      examinations.set(
        release.name,
        await examine(await reaching, site, release, hosts.map(accessOf)),
      ),
    );
    const timeout = pause(2 * TIMEOUT_SECONDS * 1000, undefined, { ref: false });
    return Promise.race([Promise.allSettled(all), timeout]);
  });
  return examinations;
}

async function examine(
  api: SshApi,
  site: Site,
  release: Release,
  nodes: readonly HostAccess[],
): Promise<Examination> {
  const named = { release: release.name, namespace: release.namespace };
  const pods = await latestPods(api, named);
  const secrets = await liveSecretsOf(api, site, release, pods);
  const examined = { ...named, isChart: release.programs === undefined, secrets };
  const diagnoses = await diagnosePods(
    { api, hosts: { reader: api.session, nodes } },
    examined,
    pods,
  );
  if (pods.length === 0) return { diagnoses, logs: undefined };
  return { diagnoses, logs: diagnoses.length > 0 ? [] : await lastLogLines(api, pods, secrets) };
}
