/**
 * Three members of charts/cassandra keep their rows while one host is off. Not proved here: the
 * official image, where the lab builds a substitute, and any load.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { quote } from "#provider/shell-file";
import { cassandra, cassandraClients } from "../support/applications";
import { nodes } from "../support/served";
import { LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
/** The client is on another host. */
const crashed = "node2";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  // Data outlive their release.
  await site.on("node1", "rm -rf /srv/home/volumes/cassandra");
  const document = parseDocument(before);
  document.setIn(["releases", "cql"], cassandraClients);
  document.setIn(["releases", "cassandra"], { ...cassandra, networkPolicy: { from: ["cql"] } });
  writeFileSync(inventory, document.toString());
  await site.lab("hosts");
  await site.up();
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.lab("fault", "start", crashed);
  await site.up();
  // A StatefulSet leaves its claims.
  await kubectl("-n cassandra delete pvc --all --wait=false");
});

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);

const client = `
import sys
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
session = Cluster(["cassandra.cassandra"], connect_timeout=30, control_connection_timeout=30).connect()
session.default_consistency_level = ConsistencyLevel.name_to_value[sys.argv[1]]
for row in session.execute(sys.argv[2], timeout=90):
    print(*row)
`;

/** @param members how many of them must answer */
const cql = (members: "ALL" | "QUORUM", statement: string) =>
  kubectl(
    `-n cql exec deployment/node1 -- python3 -c ${quote(client)} ${members} ${quote(statement)}`,
  );
const insert = (number: number) => `insert into notes.numbers (page, number) values (1, ${number})`;
const select = "select number from notes.numbers where page = 1";

const soon = <T>(ask: () => Promise<T>) => expect.poll(ask, { timeout: 600_000, interval: 5000 });

test("each host has a member, and each member the rows", async () => {
  const hosts = await kubectl("-n cassandra get pods -o jsonpath={.items[*].spec.nodeName}");
  expect(hosts.split(" ").sort()).toEqual(nodes);
  for (const statement of [
    "create keyspace if not exists notes with replication = {'class': 'SimpleStrategy', 'replication_factor': 3}",
    "create table if not exists notes.numbers (page int, number int, primary key (page, number))",
    insert(1),
  ])
    await soon(() => cql("ALL", statement)).toBe("");
  expect(await cql("ALL", select)).toBe("1\n");
  expect(await site.preview()).toEqual([]);
});

test("while a host is off, the others have its rows and take new ones", async () => {
  await site.lab("fault", "crash", crashed);
  await soon(() => cql("QUORUM", select)).toBe("1\n");
  await soon(() => cql("QUORUM", insert(2))).toBe("");
  await soon(() => cql("QUORUM", select)).toBe("1\n2\n");
  await expect(cql("ALL", select)).rejects.toThrow();
});

test("its member joins again when the host is back", async () => {
  await site.lab("fault", "start", crashed);
  await soon(() => cql("ALL", select)).toBe("1\n2\n");
  await site.quiet(300);
});
