import type { ContainerConfig } from "../../components/releases";
import type { Site } from "../../inventory/site";
import { imageName, type Member } from "./members";

/** Images that keep their data in SQLite unless they are given a database server. */
const usingSqlite =
  /^(uptime-kuma|vaultwarden|jellyfin|plex|pms-docker|emby(server)?|(son|rad|lid|prowl|baz)arr|home-?assistant|navidrome|audiobookshelf|gitea|forgejo|grafana|n8n|pihole)$/;
const server = /postgres|mysql|mariadb/;

/** Notes a SQLite database that is now on NFS. Its locking and its write-ahead log are made for local disks. */
export function reportSqlite(
  { service, note }: Member,
  { volumes = {}, environment = {} }: ContainerConfig,
  { site, members }: { readonly site: Site; readonly members: readonly Member[] },
): void {
  if (site.nfs === undefined || site.storage !== undefined || site.volumes?.defaultHost) return;
  const hasServer = members.some((member) => server.test(imageName(member.service)));
  const hasSqlite =
    /sqlite/i.test(Object.entries(environment).join()) ||
    (usingSqlite.test(imageName(service)) && !hasServer);
  const claims = Object.entries(volumes).filter(
    ([, volume]) => typeof volume === "string" || volume.size,
  );
  if (hasSqlite && claims.length > 0)
    note(
      `its SQLite database is now on NFS, which many applications do not support; for a local disk, write \`local: true\` and a \`host\` for ${claims.map(([path]) => path).join(" or ")}`,
    );
}
