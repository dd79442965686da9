import { isWithin } from "#inventory/validate/mounts";

/**
 * Where the official images of well-known databases, and Bitnami's, keep their data. A live copy of
 * these does not start.
 */
export const databaseFolders: Readonly<Record<string, string>> = {
  "/var/lib/postgresql": "PostgreSQL",
  "/bitnami/postgresql": "PostgreSQL",
  "/var/lib/mysql": "MariaDB or MySQL",
  "/bitnami/mariadb": "MariaDB",
  "/bitnami/mysql": "MySQL",
  "/data/db": "MongoDB",
  "/bitnami/mongodb": "MongoDB",
  "/var/lib/influxdb": "InfluxDB",
  "/var/lib/influxdb2": "InfluxDB",
  "/var/lib/clickhouse": "ClickHouse",
  "/usr/share/elasticsearch/data": "Elasticsearch",
  "/var/opt/mssql": "SQL Server",
};

/** The well-known database that keeps its data at this path of a container. */
export function databaseAt(mountPath: string): string | undefined {
  return Object.entries(databaseFolders).find(([folder]) => isWithin(mountPath, folder))?.[1];
}
