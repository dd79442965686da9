/**
 * Releases of the applications that the lab can build, as inventory fields. After writing one into
 * the inventory, call `site.lab("hosts")`: the mirror gets only the images that a site names.
 */
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";

/** A broker without passwords. Its image has `mosquitto_pub` and `mosquitto_sub` too. */
export const mosquitto = {
  image: applicationRecipes.mosquitto.image,
  command: ["mosquitto", "-c", "/mosquitto-no-auth.conf"],
  ports: [1883],
  memory: "64Mi",
};

/**
 * An application and its database, with a generated password. At port 8080 of `guestbook`, a POST
 * adds its body as a line, and every answer is "Guestbook\n" and all lines. While the database
 * refuses, it is status 503 and the reason.
 */
export const guestbook = {
  secrets: { password: "generated" },
  programs: {
    guestbook: {
      image: applicationRecipes.guestbook.image,
      ports: [8080],
      environment: {
        DATABASE_HOST: "db",
        DATABASE_NAME: "guestbook",
        DATABASE_USER: "guestbook",
        DATABASE_PASSWORD_FILE: "/etc/guestbook/password",
      },
      files: { "/etc/guestbook/password": "$(secret:password)" },
      memory: "64Mi",
    },
    db: {
      image: applicationRecipes.mariadb.image,
      command: ["--innodb-log-file-size=8M"],
      ports: [3306],
      environment: {
        MARIADB_DATABASE: "guestbook",
        MARIADB_USER: "guestbook",
        MARIADB_PASSWORD: "$(secret:password)",
        MARIADB_RANDOM_ROOT_PASSWORD: "1",
      },
      volumes: { "/var/lib/mysql": "1Gi" },
      memory: "512Mi",
    },
  },
};

/** Three small brokers, which are patient with each other: the lab's hosts share few processors. */
export const kafka = {
  namespace: "kafka",
  chart: "charts/kafka",
  timeout: "15m",
  values: {
    image: applicationRecipes.kafka.image,
    heap: "256m",
    memory: "768Mi",
    settings: {
      "log.cleaner.dedupe.buffer.size": 8388608,
      "broker.session.timeout.ms": 30000,
      "controller.quorum.election.timeout.ms": 10000,
      "controller.quorum.fetch.timeout.ms": 15000,
      "controller.quorum.request.timeout.ms": 10000,
      "metadata.max.idle.interval.ms": 0,
    },
  },
};

/** Pods that wait for `kubectl exec`, named like their hosts. One is left if any host is off. */
const clientsOf = (image: string) => ({
  programs: Object.fromEntries(
    ["node1", "node2"].map((host) => [host, { image, host, memory: "128Mi" }]),
  ),
});

export const kafkaClients = clientsOf(applicationRecipes.kcat.image);

/** Three small members. */
export const cassandra = {
  namespace: "cassandra",
  chart: "charts/cassandra",
  timeout: "15m",
  values: { image: applicationRecipes.cassandra.image, heap: "512M", memory: "1536Mi" },
};

export const cassandraClients = clientsOf(applicationRecipes.cql.image);

/** Home Assistant and Mosquitto as `optiplex` has them, but both at the load balancer. */
export function smartHome(): Record<string, object> {
  const { releases } = parse(readFileSync("stacks/optiplex.yaml", "utf8")) as {
    releases: Record<string, Record<string, unknown>>;
  };
  const assistant = releases["home-assistant"]!;
  delete assistant["address"];
  assistant["expose"] = { port: 8123 };
  return releases;
}
