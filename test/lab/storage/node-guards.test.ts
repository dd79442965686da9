/**
 * What a node does for its pods by itself: at a reboot, with a dead mount, and with a wildcard in
 * its search domain. The reboot of a machine with its own kernel is in test/kernel.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { DataSite, shellRelease } from "../support/data-site";
import { eventually } from "../support/site";
import { statusOf } from "../support/status";

const serviceAddress = "10.77.0.241";

let data: DataSite;
beforeAll(async () => {
  data = await DataSite.raise((document) => {
    const ledger = shellRelease("echo start >>/data/log", "sleep 35; echo saved >>/data/log");
    document.setIn(["releases", "ledger"], { ...ledger, host: "node3" });
    document.setIn(["releases", "book", "programs", "db", "host"], "node3");
    document.setIn(["kubernetes", "serviceAddresses"], [`${serviceAddress}-10.77.0.242`]);
  });
});
afterAll(() => data.close("book", "ledger"));

const onNode = (text: string) => data.site.on("node3", text);

/** Its text, once the container can read it. */
const ledgerLog = () =>
  eventually("the ledger's log", 600, () =>
    data.inPod("ledger", "cat /data/log").catch(() => undefined),
  );

// Broken by: logind's default delay, or the 30 seconds of unattended-upgrades.
test("a plain reboot lets pods save to the CephFS, also with unattended-upgrades' limit", async () => {
  const limit = "/usr/lib/systemd/logind.conf.d/unattended-upgrades-logind-maxdelay.conf";
  onTestFinished(async () => void (await onNode(`rm -f ${limit}`)));
  await onNode(`printf '[Login]\\nInhibitDelayMaxSec=30\\n' | install -D -m 644 /dev/stdin ${limit}
    systemctl restart systemd-logind kubelet; until systemd-inhibit --list | grep -q kubelet; do sleep 1; done`);
  const rows = await data.rows("written before the reboot");
  await data.inPod("ledger", "echo start >/data/log");
  await onNode(
    "touch /run/not-rebooted; systemd-run -q --on-active=1 --timer-property=AccuracySec=100ms reboot",
  );
  await eventually("the reboot", 300, () =>
    onNode("test ! -e /run/not-rebooted").catch(() => undefined),
  );
  await data.kubectl("wait node/node3 --for=condition=Ready --timeout=170s");
  expect(await ledgerLog()).toBe("start\nsaved\nstart\n");
  await data.kubectl("-n book rollout status deployment/db --timeout=170s");
  expect(await data.rows()).toEqual(rows);
  await data.site.quiet(300);
});

test("a container with a dead mount is reported, and restarted without `pulumi up`", async () => {
  await onNode(`systemctl stop croft-mount-watchdog; systemctl kill -s KILL croft-cephfs-home; sleep 5
    until findmnt /srv/home; do sleep 1; done`);
  expect(await data.attention(/^pod ledger\//)).toEqual([
    expect.stringMatching(/^has a dead mount of the CephFS on node3/),
  ]);
  await onNode("systemctl start croft-mount-watchdog");
  expect(await ledgerLog()).toMatch(/start\n$/);
  expect(await data.attention(/^pod ledger\//)).toEqual([]);
});

test("a host that Ceph has evicted mounts again by itself", async () => {
  const before = await ledgerLog();
  await data.site.on(
    "node1",
    "cephadm shell ceph tell mds.home:0 session evict client_metadata.hostname=node3",
  );
  await expect.poll(ledgerLog, { timeout: 300_000, interval: 3000 }).toBe(`${before}start\n`);
  await data.site.quiet(300);
});

test("pods resolve outside names as their node does, and keep search domains without a wildcard", async () => {
  const newPods = async () => {
    await data.kubectl("-n kube-system delete pod -l k8s-app=kube-dns");
    await data.kubectl("-n kube-system rollout status deployment/coredns --timeout=120s");
    await data.kubectl("-n book delete pod -l app.kubernetes.io/name=app");
    await data.kubectl("-n book rollout status deployment/app --timeout=120s");
  };
  const onNodes = (text: string) =>
    Promise.all(["node1", "node2", "node3"].map((node) => data.site.on(node, text)));
  onTestFinished(async () => {
    await onNodes("cat /root/resolv.conf >/etc/resolv.conf; rm /root/resolv.conf");
    await data.site.on("gate", "systemctl stop router; ip address del 10.77.0.53/32 dev eth0");
    await newPods();
  });
  await onNodes("cp /etc/resolv.conf /root/resolv.conf");
  await data.site.on(
    "gate",
    `apt-get -qy install dnsmasq-base >/dev/null; ip address add 10.77.0.53/32 dev eth0
    systemd-run -q --collect -u router dnsmasq -k -C /dev/null --pid-file= -R -h -z -a 10.77.0.53 -I lo \\
      -A /wild.example/192.0.2.1 --host-record=weather.example.org,192.0.2.2 --host-record=nas.plain.example,192.0.2.3 -A '/#/'`,
  );
  await onNodes(
    "printf 'search plain.example wild.example\\nnameserver 10.77.0.53\\n' >/etc/resolv.conf",
  );
  await newPods();
  const resolve = (name: string) =>
    data.kubectl(
      `-n book exec deployment/app -- python3 -c 'import socket; print(socket.gethostbyname("${name}"), end="")'`,
    );
  const database = await data.kubectl("-n book get service db -o jsonpath={.spec.clusterIP}");
  expect(await Promise.all(["weather.example.org", "nas", "db", "db.book"].map(resolve))).toEqual([
    "192.0.2.2",
    "192.0.2.3",
    database,
    database,
  ]);
});

test("another device that answers ARP for a service address is reported", async () => {
  expect((await statusOf(data.site)).layers["addresses"]).toEqual({
    state: "ok",
    summary: "2 shared IPs, 0 conflicts",
  });
  // The gate announces no service address, so it stands for a printer.
  await data.site.on("gate", `ip address add ${serviceAddress}/32 dev eth0`);
  onTestFinished(
    async () => void (await data.site.on("gate", `ip address del ${serviceAddress}/32 dev eth0`)),
  );
  const mac = (await data.site.on("gate", "cat /sys/class/net/eth0/address")).trim();
  expect(await data.attention(/^10\./)).toEqual([
    expect.stringContaining(`another device, ${mac}, answers ARP`),
  ]);
});
