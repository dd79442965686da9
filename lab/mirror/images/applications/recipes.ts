import type { ArtifactRow } from "#artifacts/catalogue";
import { startPageImage } from "#artifacts/versions";
import { chartImages } from "#components/releases/charts/images";
import { renderedChartsIn } from "#components/releases/charts/lock";
import { taggedImage } from "#inventory/image-reference";
import { goBinary } from "#lab/toolchain/go-binaries";
import { searchPath } from "../layout";
import { conformanceRecipes } from "./conformance";
import { condaPackages, jars, wheels } from "./downloads";
import type { ApplicationRecipe } from "./recipe";
import { TESTING } from "#lab/twin/recipe";

const java = ["openjdk-21-jre-headless", "kcat"];
const python = ["python3", "python3-pymysql", "libstdc++6"];

function postgres(name: string, major: 17 | 18, extension?: string): ApplicationRecipe {
  const home = "/var/lib/postgresql";
  const [volume, pgdata] =
    major < 18 ? [`${home}/data`, `${home}/data`] : [home, `${home}/${major}/docker`];
  return {
    image: `docker.io/${name}`,
    packages: [
      `postgresql-${major}`,
      "util-linux",
      ...(extension ? [`postgresql-${major}-${extension}`] : []),
    ],
    ...(major === 18 && { release: TESTING }),
    programs: { "usr/local/bin/docker-entrypoint.sh": "postgres.sh" },
    user: { name: "postgres", id: 999, folders: [home, volume, "/var/run/postgresql"] },
    start: {
      entrypoint: ["docker-entrypoint.sh"],
      cmd: ["postgres"],
      env: [
        // The clients in /usr/bin are Debian's wrappers, which need a configured package.
        searchPath.replace("=", `=/usr/lib/postgresql/${major}/bin:`),
        "LANG=C.UTF-8",
        `PG_MAJOR=${major}`,
        `PGDATA=${pgdata}`,
      ],
      volumes: [volume],
      // After SIGTERM, the server would wait until its clients disconnect.
      stopSignal: "SIGINT",
    },
  };
}

/** @param version that of conda-forge, which has no supported one */
const gitea = (tag: string, version: string): ApplicationRecipe => ({
  image: `docker.gitea.com/gitea:${tag}-rootless`,
  packages: ["bash", "git"],
  programs: { "usr/local/bin/docker-entrypoint.sh": "gitea.sh" },
  user: { name: "git", id: 1000, folders: ["var/lib/gitea", "etc/gitea"] },
  downloads: condaPackages(`gitea-${version}.txt`),
  start: {
    entrypoint: ["/usr/local/bin/docker-entrypoint.sh"],
    env: [searchPath, "HOME=/var/lib/gitea/git", "GITEA_WORK_DIR=/var/lib/gitea"],
    volumes: ["/etc/gitea", "/var/lib/gitea"],
    user: "1000:1000",
  },
});

/**
 * Those that Cassandra requires, and those in which its distribution differs from the built-in
 * defaults.
 */
const cassandraSettings = `num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period: 10000ms
rpc_address: 0.0.0.0
`;

/** Without it, Logback prints debug messages too. */
const cassandraLogging = `<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%date %level %logger{0}: %message%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
`;

/**
 * Each has the entry point, variables, paths and user of the official image, as far as Croft's
 * examples use them.
 */
export const applicationRecipes = {
  mosquitto: {
    image: "docker.io/library/eclipse-mosquitto:2.0.21",
    packages: ["mosquitto", "mosquitto-clients"],
    programs: { "docker-entrypoint.sh": "mosquitto.sh" },
    user: {
      name: "mosquitto",
      id: 1883,
      folders: ["mosquitto", "mosquitto/config", "mosquitto/data", "mosquitto/log"],
    },
    texts: {
      "mosquitto/config/mosquitto.conf": "",
      "mosquitto-no-auth.conf": "listener 1883\nallow_anonymous true\n",
    },
    start: {
      entrypoint: ["/docker-entrypoint.sh"],
      cmd: ["/usr/sbin/mosquitto", "-c", "/mosquitto/config/mosquitto.conf"],
    },
  },
  mariadb: {
    image: "docker.io/library/mariadb:11.8",
    packages: ["mariadb-server-core", "mariadb-client-core"],
    programs: { "usr/local/bin/docker-entrypoint.sh": "mariadb.sh" },
    user: { name: "mysql", id: 999, folders: ["var/lib/mysql", "run/mysqld"] },
    texts: {
      "etc/mysql/my.cnf": "[mariadbd]\nskip-name-resolve\n!includedir /etc/mysql/conf.d/\n",
    },
    start: { entrypoint: ["docker-entrypoint.sh"], cmd: ["mariadbd"] },
  },
  postgres: postgres("library/postgres:17", 17),
  newerPostgres: postgres("library/postgres:18", 18),
  pgvector: postgres("pgvector/pgvector:pg17", 17, "pgvector"),
  newerPgvector: postgres("pgvector/pgvector:pg18", 18, "pgvector"),
  miniflux: {
    image: `docker.io/miniflux/miniflux:${goBinary("miniflux").version}`,
    packages: ["tzdata"],
    programs: {},
    goBinaries: { "usr/bin/miniflux": "miniflux" },
    user: { name: "nobody", id: 65534, folders: [] },
    start: {
      cmd: ["/usr/bin/miniflux"],
      env: [searchPath, "LISTEN_ADDR=0.0.0.0:8080"],
      user: "65534",
    },
  },
  busybox: {
    image: taggedImage(startPageImage),
    packages: [],
    programs: {},
    start: { cmd: ["sh"] },
  },
  gitea: gitea("29.0.0", "1.25.5"),
  olderGitea: gitea("28.5.0", "1.25.4"),
  // The lab's own, so there is no official one.
  guestbook: {
    image: "croft.internal/guestbook:1.0.0",
    packages: python,
    programs: { "usr/local/bin/guestbook": "guestbook.py" },
    user: { name: "guestbook", id: 65532, folders: [] },
    start: { entrypoint: ["guestbook"], user: "65532:65532" },
  },
  // A base image for Dockerfiles.
  python: {
    image: "docker.io/library/python:3.13-slim",
    packages: python,
    programs: {},
    start: { cmd: ["python3"], hasHistory: true },
  },
  kafka: {
    image: "docker.io/apache/kafka:4.1.0",
    packages: java,
    programs: { "etc/kafka/docker/run": "kafka.sh" },
    user: {
      name: "appuser",
      id: 1000,
      folders: ["opt/kafka/config", "var/lib/kafka/data", "mnt/shared/config"],
    },
    downloads: jars("kafka-jars.txt", "opt/kafka/libs"),
    start: { cmd: ["/etc/kafka/docker/run"], user: "appuser" },
  },
  // The lab's own too: each call of Kafka's tools would start a JVM.
  kcat: {
    image: "croft.internal/kcat:1.0.0",
    packages: java,
    programs: {},
    start: { cmd: ["sh", "-c", "trap exit TERM; sleep 365d & wait"] },
  },
  cassandra: {
    image: "docker.io/library/cassandra:5.0.5",
    // Cassandra 5 supports no Java after 17, which Debian 13 no longer has.
    release: "bookworm",
    packages: ["openjdk-17-jre-headless", "bash", "libc-bin"],
    programs: { "usr/local/bin/docker-entrypoint.sh": "cassandra.sh" },
    user: { name: "cassandra", id: 999, folders: ["etc/cassandra", "var/lib/cassandra"] },
    texts: {
      "etc/cassandra/cassandra.yaml": cassandraSettings,
      "etc/cassandra/logback.xml": cassandraLogging,
    },
    downloads: jars("cassandra-jars.txt", "opt/cassandra/lib"),
    start: {
      entrypoint: ["docker-entrypoint.sh"],
      cmd: ["cassandra", "-f"],
      env: [searchPath, "CASSANDRA_CONF=/etc/cassandra"],
    },
  },
  // The lab's own, with Python's driver for Cassandra.
  cql: {
    image: "croft.internal/cql:1.0.0",
    packages: ["python3", "python3-cassandra"],
    programs: {},
    start: { cmd: ["sh", "-c", "trap exit TERM; sleep 365d & wait"] },
  },
  homeAssistant: {
    image: "ghcr.io/home-assistant/home-assistant:2026.2.3",
    packages: python,
    programs: { init: "home-assistant.sh" },
    downloads: wheels("home-assistant-modules.txt"),
    start: { entrypoint: ["/init"] },
  },
} as const satisfies Record<string, ApplicationRecipe>;

/** @param image a full reference with its tag @returns undefined if the lab cannot build it */
export const applicationRecipe = (image: string): ApplicationRecipe | undefined =>
  [...Object.values(applicationRecipes), ...conformanceRecipes].find(
    (recipe) => recipe.image === image,
  );

/**
 * Those of these images that the charts of an inventory render. The catalogue does not know what
 * charts run.
 * @param inventory as parsed from YAML; it may have faults
 */
export function chartImagesIn(inventory: unknown, project: string): ArtifactRow[] {
  const named = renderedChartsIn(inventory, project)
    .flatMap(chartImages)
    .map(({ reference }) => taggedImage(reference));
  return Object.values(applicationRecipes)
    .filter(({ image }) => named.includes(image))
    .map(({ image: source }) => {
      const [name = "", version = ""] = source.split(":");
      return { name, version, architecture: "amd64", kind: "image", source };
    });
}
