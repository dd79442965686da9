/**
 * Three fresh machines get Kubernetes and Ceph from `init`. Each is then replaced, in another way,
 * while a database is being written to. Each test continues where the one before has ended. Not
 * proved here: a recovery that takes hours, and a tiebreaker.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { guestbook } from "../support/applications";
import { expectResolvedSince, lookupsOn } from "../support/lookups";
import { addressIn } from "../support/own-site";
import {
  changes,
  labCeph,
  login,
  preparation,
  RecoverySite,
  sudo,
  yesTo,
} from "../support/recovery";
import { Machines } from "../support/machines";
import { eventually } from "../support/site";
import { RowWriter } from "../support/soak/writer";

const stack = "storage-hosts";
const hosts = ["a", "b", "c"];
const site = new RecoverySite(stack, [...hosts, "d"]);
const { addressOf, croft, kubectl } = site;
const virtualIp = addressIn(stack, 10);
const long = { timeout: 3_600_000 };
const patiently = { timeout: 300_000, interval: 2000 };

let writer: RowWriter | undefined;
beforeAll(() => site.create({ storage: labCeph }));
afterAll(async () => {
  await writer?.stop();
  await site.remove();
});

const diskOf = (machine: string) => `/dev/disk/by-id/croft-${machine}-disk0`;
const ceph = (order: string) =>
  site.machines.on(site.controlPlane, `cephadm shell -- ceph ${order} 2>/dev/null`);

/** The UUID and the state of each OSD. */
async function osds(): Promise<string[]> {
  const dump = JSON.parse(await ceph("osd dump --format json")) as {
    osds: { osd: number; uuid: string; up: number }[];
  };
  return dump.osds.map(({ uuid, up }) => `${uuid} ${up ? "up" : "down"}`);
}

async function awaitRow(): Promise<void> {
  const count = writer!.acknowledged.length;
  await expect.poll(() => writer!.acknowledged.length, patiently).toBeGreaterThan(count);
}

async function moveDatabaseTo(host: string): Promise<void> {
  const others = hosts.filter((other) => other !== host).join(" ");
  await kubectl(`cordon ${others}`);
  await kubectl("-n book delete pods --all");
  await kubectl("-n book wait pods --all --for condition=Ready --timeout 300s");
  await kubectl(`uncordon ${others}`);
  await awaitRow();
}

async function expectWhole(replaced: string, since: Date): Promise<void> {
  await awaitRow();
  expect(await eventually("the rows", 120, () => writer!.lostRows())).toEqual([]);
  for (const host of hosts.filter((other) => other !== replaced))
    await expectResolvedSince(site, host, since);
  expect(await croft("status || :")).toContain("etcd healthy on 3 of 3");
  expect(
    await kubectl(
      "-n kube-system exec etcd-a -- etcdctl member list --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/peer.crt --key /etc/kubernetes/pki/etcd/peer.key | wc -l",
    ),
  ).toBe("3\n");
  expect((await osds()).map((osd) => osd.split(" ")[1])).toEqual(["up", "up", "up"]);
  // Debian's clients need the older type of key, of which Ceph warns on every site.
  const warnings = async () =>
    (await ceph("health detail")).match(/^\[(WRN|ERR)\] (?!AUTH_INSECURE_).*/gm) ?? [];
  await expect.poll(warnings, patiently).toEqual([]);
  await site.expectEmptyPreview();
}

test("`init` offers Ceph and a virtual IP, and the site comes up", long, async () => {
  const shown = await site.user.type(
    `npx croft init home ${hosts.map((name) => `me@${addressOf(name)}`).join(" ")}`,
    ...hosts.flatMap(() => login),
    yesTo("Use these roles?"),
    changes,
    ...hosts.map(() => sudo),
    yesTo("Use them for Ceph?"),
    ["Virtual IP [none]", virtualIp],
    ["[a:/srv/backups]", "c:/srv/backups"],
    ["[none]", ""],
    ["Your domain [none]", ""],
  );
  for (const host of hosts) expect(shown).toContain(`${host}: ${diskOf(host)} (10 GiB)`);
  site.edit({
    "releases.book": { ...guestbook, page: { name: "book", service: "guestbook", port: 8080 } },
  });
  for (const host of hosts) site.edit(lookupsOn(host));
  await site.firstUp();
  writer = new RowWriter(site.machines, "book", { domain: "home.internal", address: virtualIp });
  await awaitRow();
});

test(
  "the machine with the database is destroyed, and an interrupted replacement continues",
  long,
  async () => {
    await moveDatabaseTo("a");
    const before = await osds();
    const since = new Date();
    await (await Machines.of(stack)).erase("a");
    site.controlPlane = "b";

    const line = `host replace a me@${addressOf("d")}`;
    const declined = await croft(`! ${line} --yes`, ...login, sudo, ["Use them for Ceph?", "no"]);
    expect(declined).toContain(`write them after the address: a USER@ADDRESS,${diskOf("d")}`);
    await site.user.type(`ssh-keyscan ${addressOf("d")} >>~/.ssh/known_hosts`);
    const withDisk = `${line},${diskOf("d")} --yes`;
    await site.killAt(/without the releases/, `npx croft ${withDisk}`);
    // The database runs elsewhere, on two replicas, and the third is not given up yet.
    await awaitRow();
    expect((await osds()).map((osd) => osd.split(" ")[0])).toEqual(
      before.map((osd) => osd.split(" ")[0]),
    );

    expect(await croft(withDisk)).toContain("Ceph has recovered, and has purged 1 former OSD.");
    await expectWhole("a", since);
    expect((await osds()).filter((osd) => before.includes(osd))).toHaveLength(2);
  },
);

test("a running machine is replaced only while Ceph can spare it", long, async () => {
  await site.reinstall("a");
  await moveDatabaseTo("b");
  const line = `host replace b me@${addressOf("a")}`;
  const osdOfC = (verb: string) => site.machines.on("c", `systemctl ${verb} --all 'ceph-*@osd.*'`);
  await osdOfC("stop");
  const refusal = await croft(`! ${line},${diskOf("a")}`, ...preparation);
  expect(refusal).toContain("Ceph cannot spare b now");
  await osdOfC("start");
  await expect.poll(() => ceph("health detail"), patiently).not.toMatch(/OSD_|PG_/);

  const since = new Date();
  site.controlPlane = "c";
  await croft(line, yesTo("Is it the same?"), yesTo("Use them for Ceph?"), yesTo("Replace b?"));
  await expectWhole("b", since);
  expect(
    await site.machines.on(
      "b",
      "podman ps -q; systemctl list-unit-files --no-legend --state enabled 'ceph-*-*.target' || :",
    ),
  ).toBe("");
});

test("a reinstalled machine keeps the OSD on its disk", long, async () => {
  const before = await osds();
  const since = new Date();
  await site.reinstall("c", { keepsDisks: true });
  site.controlPlane = "d";
  const shown = await croft(
    `host replace c me@${addressOf("c")}`,
    ...preparation,
    yesTo("Go on with empty repositories?"),
    yesTo("Replace c?"),
  );
  expect(shown).toContain(`${diskOf("c")} keeps its OSD.`);
  await expectWhole("c", since);
  expect(await osds()).toEqual(before);
});
