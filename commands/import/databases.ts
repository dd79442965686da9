import type { ContainerConfig } from "../../components/releases/schema/container";
import { isNode, type Site, withRole } from "../../inventory/site";
import type { Service } from "./compose/service";
import { imageName, type Member } from "./members";

/** Servers that wait for the disk at every commit. */
const database =
  /^(postgres(ql)?|postgis|pgvector|pgvecto-rs|timescaledb(-ha)?|mysql(-server)?|mariadb|percona-server|mongo(db)?|couchdb|influxdb|clickhouse-server)$/;

export const isDatabase = (service: Service) => database.test(imageName(service));

/**
 * Makes the volumes of a database local if the site has several nodes, and pins its pod to one.
 * @param leader the container whose pod it runs in
 */
export function keepLocal(
  { service, note }: Member,
  { volumes = {} }: ContainerConfig,
  leader: ContainerConfig,
  site: Site,
): void {
  if (site.volumes?.defaultHost !== undefined) return;
  if (site.hosts.filter(isNode).length < 2 || !isDatabase(service)) return;
  // A volume that is read-only or has a name is a mapping. Other containers use it too, and may run
  // elsewhere.
  const own = Object.entries(volumes).filter(
    (entry): entry is [string, string] => typeof entry[1] === "string",
  );
  if (own.length === 0) return;
  for (const [path, size] of own) volumes[path] = { size, local: true };
  const workers = withRole(site, "worker");
  const suitable = workers.find(({ facing, state }) => facing === "home" && state === "present");
  const host = leader.host ?? (suitable ?? workers[0])?.name;
  if (workers.length > 1) leader.host = host;
  note(
    `keeps ${own.map(([path]) => path).join(" and ")} on the disk of ${host} (\`local: true\`), since a database is slow on shared ` +
      "storage; it pauses while that host is down, and only its backups protect it against the loss of that disk",
  );
}
