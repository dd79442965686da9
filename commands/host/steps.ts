/** The steps of the hand-over on real machines. */
import { posix } from "node:path";
import { runWatched } from "../../components/data/lifecycle/watchdog";
import { releaseNamed } from "../../components/data/recovery/release-named";
import { mirror, routeBetween } from "../../components/data/recovery/rsync";
import { type LeasedRelease, withLease } from "../../components/data/recovery/with-lease";
import { secretsPlaceOf } from "../../components/releases/charts/plan";
import { keep, readKept } from "../../components/releases/live/chart/secrets";
import type { Host } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { Script } from "../../provider/kind";
import type { Pool } from "../../provider/ssh/pool";
import { machineScript } from "../init/script";
import type { SiteContext } from "../site";
import { inCeph } from "./ceph/plan";
import { abandonMounts } from "./ceph/steps";
import { requireSpare } from "./ceph/survey";
import { answeringCluster } from "./cluster";
import type { Steps } from "./hand-over";
import type { Replacement } from "./journal";
import { replacesCluster, withOffline } from "./plan";
import { changeScript, hostScript, notesFolder, originOf, writableAround } from "./script";
import { type HostFolder, sourceOf } from "./transfers";

/** Under a name of its own, since a copy between two hosts of one name would be a local one. */
const asFormer = (host: Host): Host => ({
  ...host,
  name: `the former ${host.name}`,
  state: "present",
});

/** @param hosts as they will be @param context with the site as it was */
export function stepsOf(
  replacement: Replacement,
  stack: string,
  hosts: readonly Host[],
  pool: Pool,
  context: SiteContext,
): Steps {
  const { formers, dead, running, releases, startedAt, ceph } = replacement;
  const { say } = context;
  const formerOf = (name: string) => asFormer(formers.find((host) => host.name === name)!);
  const successorOf = (name: string) => hosts.find((host) => host.name === name)!;
  const run = (host: Host, step: string, script: Script) =>
    runWatched(context, accessOf(host), step, script);

  const withPython = new Set<string>();

  /** Runs a function of host.sh on the new machine, which is not set up yet. */
  async function change(step: string, folder: HostFolder, vars = {}): Promise<string> {
    const successor = successorOf(folder.host);
    if (!withPython.has(folder.host))
      await run(successor, "installing Python", {
        text: machineScript("ensure_binary python3 python3"),
      });
    withPython.add(folder.host);
    const script = changeScript(context.site, step, folder, vars);
    return (await run(successor, `preparing ${folder.folder}`, script)).stdout.trim();
  }

  async function setAside(step: string, folder: HostFolder, vars = {}): Promise<void> {
    const kept = await change(step, folder, vars);
    if (kept !== "")
      say(
        `  What the new ${folder.host} had in ${folder.folder} stays in ${kept} until you remove it.`,
      );
  }

  async function copyData(copy: HostFolder): Promise<boolean> {
    const endOn = (host: Host, folder: string) => ({
      ...copy,
      host,
      folder,
      writable: writableAround(context.site, { ...copy, folder }),
    });
    const route = routeBetween(
      endOn(formerOf(copy.host), sourceOf(copy)),
      endOn(successorOf(copy.host), copy.folder),
      pool,
    );
    return (await mirror({ ...route, excluded: notesFolder }, context)).complete;
  }

  return {
    async prepare() {
      for (const host of running.flatMap((name) => [formerOf(name), successorOf(name)]))
        await run(host, "installing rsync and Python", {
          text: machineScript("ensure_binary rsync rsync && ensure_binary python3 python3"),
        });
    },

    async copyFirst(copy) {
      say(`Copying ${sourceOf(copy)} to the new ${copy.host}.`);
      await setAside("begin_copy", copy, { origin: originOf(copy, formerOf(copy.host)) });
      await copyData(copy);
    },

    async checkCeph() {
      if (ceph === undefined || ceph.isNew) return;
      const leaving = inCeph(context.site, running);
      const site = withOffline(context.site, dead);
      await requireSpare(site, leaving, leaving.map(formerOf), context.session);
    },

    async stopReleases() {
      const own = { ...context, site: withOffline(context.site, dead) };
      // Without an API that outlives the replacement, no pod starts again before the second
      // `pulumi up`.
      const isReplaced = replacesCluster(context.site, formers);
      if (isReplaced && (await answeringCluster(own)) === undefined) return;
      const onRelease = (name: string, work: (leased: LeasedRelease) => Promise<void>) =>
        withLease({ name: "restore", stack }, releaseNamed(own.site, name), own, work);
      if (ceph?.isNew) {
        // Their pods hang until the mount is gone, and would then restart on the bare mount point.
        for (const name of releases) await onRelease(name, (leased) => leased.beginStop());
        await abandonMounts(replacement, context);
      }
      // Their pods would start on an empty `path` as soon as the new node has joined. A stopped
      // release gets no backup either.
      for (const name of releases) {
        say(`Stopping ${name}.`);
        await onRelease(name, (leased) => leased.stop());
      }
    },

    async retire() {
      for (const former of running.map(formerOf)) {
        say(`Disabling the site's services on ${former.name}.`);
        await run(former, "disabling the services", { text: hostScript("retire_machine") });
      }
    },

    async copyRest(copy) {
      const { host } = copy;
      const former = formerOf(host);
      const successor = successorOf(host);
      say(`Copying the rest of ${sourceOf(copy)} to the new ${host}.`);
      await change('distrust_recent "$folder" "$since"', copy, { since: String(startedAt) });
      if (!(await copyData(copy)))
        throw new Error(`something still writes to ${sourceOf(copy)} on ${former.name}; stop that`);
      await copySecrets(copy, former, successor, context);
      await run(successor, "flushing the copy", { text: "sync" });
    },

    async accept(copy) {
      await change("mark_finished", copy);
    },

    clear: (folder) => setAside("set_aside", folder),
  };
}

/** What a chart has generated is beside the `data` of a local volume. */
async function copySecrets(
  copy: HostFolder,
  from: Host,
  to: Host,
  { site, session }: SiteContext,
): Promise<void> {
  for (const release of site.releases) {
    const file = release.chart && secretsPlaceOf(site, release)?.file;
    if (!file || copy.folder !== posix.join(file, "../data")) continue;
    const source = posix.join(sourceOf(copy), "..", posix.basename(file));
    const { kept } = await readKept(session, { file: source, hosts: [accessOf(from)] });
    await keep(session, { file, hosts: [accessOf(to)] }, kept);
  }
}
