/**
 * A node is lost under a database that is being written to. Each node here is also a control plane,
 * and has a monitor and an OSD. Not proved here: the kernel's CephFS driver, and the pauses, which
 * test/components/storage/python has.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Figure, printFigures } from "#bench/figures";
import { DataSite } from "../support/data-site";
import {
  awaitFailover,
  awaitRejoin,
  databaseNode,
  expectOneWriter,
  type Failure,
  failures,
  gatherOn,
  nodes,
  patiently,
  stageOf,
  witness,
} from "../support/failover";
import { suiteTest } from "../support/gate";
import { eventually } from "../support/site";
import { RowWriter } from "../support/soak/writer";

const metrics = "/var/lib/prometheus/node-exporter";
const figures: Figure[] = [];

let data: DataSite;
let writer: RowWriter;
beforeAll(async () => {
  data = await DataSite.raise((document) => {
    document.setIn(["storage", "failover", "afterSeconds"], 60);
    document.setIn(["releases", "book", "programs", "witness"], witness);
  });
  for (const node of nodes) await data.site.on(node, `mkdir -p ${metrics}`);
  writer = new RowWriter(data.site, "book");
});
afterAll(async () => {
  await writer.stop();
  printFigures("Seconds from the failure of a node until MariaDB commits on another", figures);
  await data.close("book");
});

const otherThan = (node: string) => nodes.find((other) => other !== node)!;
const ceph = (host: string, order: string) =>
  data.site.on(host, `cephadm shell -- ceph ${order} 2>/dev/null`);

async function awaitRow(): Promise<void> {
  const count = writer.acknowledged.length;
  await expect
    .poll(() => writer.acknowledged.length, { ...patiently, interval: 250 })
    .toBeGreaterThan(count);
}

async function expectIntact(): Promise<void> {
  await awaitRow();
  expect(await eventually("the rows", 120, () => writer.lostRows())).toEqual([]);
  await expectOneWriter(data);
}

/**
 * Waits until Ceph can spare a host, and puts the application beside the active metadata server.
 */
async function chooseNode(): Promise<string> {
  await expect
    .poll(() => ceph("node1", "health detail"), patiently)
    .not.toMatch(/_DOWN|PG_|MDS_|FS_/);
  const [node] = /node\d/.exec(await ceph("node1", "mds stat"))!;
  await gatherOn(data, node);
  await awaitRow();
  return node;
}

async function failOver(failure: Failure, title: string, delay: number): Promise<string> {
  const node = await chooseNode();
  const began = Date.now();
  await failure.begin(data.site, node);
  await awaitFailover(data, node);
  await awaitRow();
  figures.push([`${title}, afterSeconds: ${delay}`, (Date.now() - began) / 1000]);
  await expectIntact();
  expect(await data.site.on(otherThan(node), `cat ${metrics}/croft-failover.prom`)).toContain(
    `croft_host_fenced{fenced_host="${node}"} 1`,
  );
  return node;
}

async function expectRejoin(failure: Failure, node: string): Promise<void> {
  await failure.end(data.site, node);
  await awaitRejoin(data, node);
  await expectIntact();
  expect(await writesAfter(node, ":")).toBe("yes\n");
  await data.site.quiet(300);
}

const writesAfter = (node: string, text: string) =>
  data.site.on(
    node,
    `${text}; timeout 20 sh -c 'date >/srv/home/volumes/book/probe' && echo yes || echo no`,
  );

const remount = "systemctl restart croft-cephfs-home; sleep 5";

// Broken by: a taint alone; an eviction alone; blocklisting the host's address, which ends its
// metadata server.
test("a node that reaches Ceph but not the API is fenced, and rejoins by itself", async () => {
  const node = await failOver(failures.apiCut, "cut off from the API", 60);
  expect(await writesAfter(node, ":")).toBe("no\n");
  await expect
    .poll(
      () => data.site.on(node, "crictl ps -q --name '^(db|witness|traefik)$' 2>/dev/null"),
      patiently,
    )
    .toBe("");
  expect(await writesAfter(node, remount)).toBe("no\n");
  expect(await ceph(node, "osd stat")).toContain("3 up");
  expect(await ceph(node, "mds stat")).toContain(node);
  await expectRejoin(failures.apiCut, node);
});

suiteTest("so is one that crashes", async () => {
  await expectRejoin(failures.crash, await failOver(failures.crash, "crash", 60));
});

suiteTest("a reboot that takes longer than the delay fences nothing", async () => {
  const node = await chooseNode();
  await data.site.on(
    node,
    "systemd-run -q --on-active=1 --timer-property=AccuracySec=100ms poweroff",
  );
  await data.kubectl(`wait node/${node} --for=condition=Ready=Unknown --timeout=170s`);
  await sleep(40_000);
  expect(await stageOf(data, node)).toBe("");
  await data.site.lab("fault", "start", node);
  await awaitRejoin(data, node);
  await expectIntact();
});

suiteTest(
  "a running node that is declared offline stays fenced until it is declared present",
  async () => {
    const node = await databaseNode(data);
    data.edit((document) => document.setIn(["storage", "failover"], {}));
    const undo = data.edit((document) => document.setIn(["hosts", node, "state"], "offline"));
    await data.site.up();
    await awaitFailover(data, node);
    await expectIntact();
    expect(await data.site.preview()).toEqual([]);
    expect(await writesAfter(node, remount)).toBe("no\n");
    expect(await stageOf(data, node)).toBe("held");
    // The others can still mount.
    expect(await writesAfter(otherThan(node), remount)).toBe("yes\n");

    undo();
    await data.site.up();
    expect(await stageOf(data, node)).toBe("");
    expect(await writesAfter(node, ":")).toBe("yes\n");
    // The key must stay in the container, whose output goes to the journal.
    const caps = "cephadm shell -- sh -c 'ceph auth get client.home | grep caps' 2>/dev/null";
    expect(await data.site.on(node, caps)).not.toContain("network");
    await expectIntact();
    await data.site.quiet(120);
  },
);

suiteTest("the default delay fails a crash over too", async () => {
  await expectRejoin(failures.crash, await failOver(failures.crash, "crash", 180));
});
