/** Takes the releases and the data from the former machines, before the inventory names the new ones. */
import { posix } from "node:path";
import { releaseNamed } from "../../components/lifecycle/data/release-volumes";
import { mirror, routeBetween } from "../../components/lifecycle/data/rsync";
import { withLease } from "../../components/lifecycle/data/with-lease";
import { runWatched } from "../../components/lifecycle/watchdog";
import { secretsPlaceOf } from "../../components/releases/charts/plan";
import { keep, readKept } from "../../components/releases/live/chart/secrets";
import { type Host, withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { Pool } from "../../provider/ssh/pool";
import { machineScript } from "../init/script";
import type { SiteContext } from "../site";
import type { Journal } from "./journal";
import { type HostFolder, withOffline } from "./plan";
import { hostScript } from "./script";

/** @param hosts as they will be @param context with the site as it was */
export async function handOver(
  journal: Journal,
  stack: string,
  hosts: readonly Host[],
  pool: Pool,
  context: SiteContext,
): Promise<void> {
  const { say } = context;
  const { formers, dead, running, copies, releases, startedAt } = journal.read();
  const run = (host: Host, step: string, text: string, vars = {}) =>
    runWatched(context, accessOf(host), step, { text, vars });
  const pairs = running.map((name) => ({
    from: {
      ...formers.find((one) => one.name === name)!,
      name: `the former ${name}`,
      state: "present" as const,
    },
    to: hosts.find((one) => one.name === name)!,
  }));
  const copy = async (isLast: boolean) => {
    for (const { from, to } of pairs)
      for (const one of copies.filter(({ host }) => host === to.name)) {
        const { folder } = one;
        say(`Copying ${isLast ? "the rest of " : ""}${folder} to the new ${to.name}.`);
        const since = String(startedAt);
        if (isLast)
          await run(
            to,
            "finding the recent files",
            hostScript('distrust_recent "$folder" "$since"'),
            { folder, since },
          );
        const { complete } = await mirror(
          routeBetween({ host: from, folder }, { ...one, host: to }, pool),
          context,
        );
        if (isLast && !complete)
          throw new Error(`something still writes to ${folder} on ${from.name}; stop that`);
      }
  };
  await journal.once("first copy", async () => {
    for (const host of pairs.flatMap(({ from, to }) => [from, to]))
      await run(host, "installing rsync", machineScript("ensure_binary rsync rsync"));
    await copy(false);
  });
  await journal.once("stop", async () => {
    const site = withOffline(context.site, dead);
    if (withRole(site, "control-plane").every(({ state }) => state !== "present")) return;
    // Their pods would start on an empty `path` as soon as the new node has joined. A stopped release gets no backup either.
    for (const name of releases) {
      say(`Stopping ${name}.`);
      await withLease(
        { name: "restore", stack },
        releaseNamed(site, name),
        { ...context, site },
        (leased) => leased.stop(),
      );
    }
  });
  await journal.once("last copy", async () => {
    for (const { from } of pairs) {
      say(`Disabling the site's services on ${from.name}.`);
      await run(from, "disabling the services", hostScript("retire_machine"));
    }
    await copy(true);
    for (const { from, to } of pairs) await copySecrets(from, to, copies, context);
    for (const { to } of pairs) await run(to, "flushing the copy", "sync");
  });
}

/** What a chart has generated is beside the `data` of a local volume. */
async function copySecrets(
  from: Host,
  to: Host,
  copies: readonly HostFolder[],
  { site, session }: SiteContext,
): Promise<void> {
  for (const release of site.releases) {
    const file = release.chart && secretsPlaceOf(site, release)?.file;
    if (
      !file ||
      !copies.some(({ host, folder }) => host === to.name && folder === posix.join(file, "../data"))
    )
      continue;
    const { kept } = await readKept(session, { file, hosts: [accessOf(from)] });
    await keep(session, { file, hosts: [accessOf(to)] }, kept);
  }
}
