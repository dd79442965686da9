import { borgSite } from "./borg-site";

/**
 * A release with a `stopped` volume, a `live` one and a `stopped` path.
 * @param fill runs in each, before the backup
 */
export async function threeKinds(fill: string, before = ":") {
  const all = await borgSite({}, (root) => ({ files: "live", [`${root}/films`]: "stopped" }));
  const { site, sh, cluster } = all;
  cluster.onStop = () => void (all.stops.count += 1);
  const kinds = [
    { name: "db", folder: "volumes/web/db/data", isLive: false },
    { name: "files", folder: "volumes/web/files/data", isLive: true },
    { name: `${site.root}/films`, folder: "films", isLive: false },
  ].map((kind) => ({
    ...kind,
    sh: (text: string) => sh(`set -e; cd ${kind.folder}; ${text}`),
    /** The type, mode, owner, link count and content of each entry, and the time of each file. */
    tree: () =>
      sh(`cd ${kind.folder}; find . -name .croft-restore -prune -o -printf '%p %y %m %U:%G %l\\n' \\
        -type f -printf '%p %n %Ts\\n' -exec md5sum {} + | sort`),
  }));
  await sh(`mkdir films; ${before}`);
  for (const kind of kinds) await kind.sh(fill);
  await all.backUp();
  const actor = site.actor("restore");
  return {
    ...all,
    kinds,
    trees: () => Promise.all(kinds.map(({ tree }) => tree())),
    output: () => actor.lines.splice(0).join("\n"),
    restore: (path?: string, more = {}) => site.restore(actor, { path, ...more }),
  };
}
