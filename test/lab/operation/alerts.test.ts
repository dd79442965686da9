/**
 * The site that `init` writes tells its owner what is wrong, and the advice leads out. Each test
 * continues where the one before has ended. The receiver is Debian's ntfy.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { twinNetwork } from "#lab/twin/plan";
import { ensureNtfy, startNtfy } from "../../support/ntfy";
import { guestbook } from "../support/applications";
import { notes, RecoverySite } from "../support/recovery";

const stack = "help";
const site = new RecoverySite(stack, ["nuc", "nas"]);
const { croft, kubectl } = site;
const { gateway } = twinNetwork(stack);
const port = 18_080;
const patiently = { timeout: 240_000, interval: 2000 };

let ntfy: Awaited<ReturnType<typeof startNtfy>>;
const lines = async () => (await ntfy.messages()).flatMap(({ message }) => message.split("\n"));
const expectMessage = (line: string) => expect.poll(lines, patiently).toContain(line);

beforeAll(async () => {
  await site.create();
  await ensureNtfy();
  ntfy = await startNtfy(`${gateway}:${port}`);
});
afterAll(async () => {
  await site.remove();
  await ntfy.stop();
});

const on = (machine: string, line: string) => site.machines.on(machine, line);
const visit = () =>
  on(
    "workstation",
    `curl -sk -m 5 --noproxy '*' --connect-to ::${site.addressOf("nuc")}: https://book.home.internal/ || :`,
  );
const page = "Guestbook\nfirst\n";

test(
  "the first `up` sends a test message, and the new site has no problem",
  { timeout: 3_600_000 },
  async () => {
    await site.init(["nuc", "nas"], ntfy.topic);
    site.edit({
      releases: {
        book: { ...guestbook, page: { name: "book", service: "guestbook", port: 8080 } },
        wiki: notes("1Gi"),
      },
    });
    await site.firstUp();
    expect(await lines()).toContain("This is a test of the alerts of home");
    await site.rows(["book/guestbook", "wiki"], "first");
    expect(await croft("status")).not.toMatch(/!!|no receiver/);
  },
);

test("`up` repairs the host ports after a restart of the firewall, and pods that run on an edit", async () => {
  await kubectl(
    `-n book get secret guestbook-files -o json | sed -E 's/("etc-guestbook[^"]*": )"[^"]*"/\\1"d3Jvbmc="/' | kubectl --kubeconfig /etc/kubernetes/admin.conf replace -f -`,
  );
  await kubectl("-n book delete pod -l app.kubernetes.io/name=guestbook");
  await expect.poll(visit, patiently).toContain("Access denied");
  await kubectl(
    `-n kube-flannel patch $(kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-flannel get configmap -o name | grep flannel) -p '{"data":{"net-conf.json":"{}"}}'`,
  );
  const flannel = () => kubectl("-n kube-flannel get pods -o name");
  const before = await flannel();
  await on("nuc", "systemctl restart nftables");
  expect(await visit()).toBe("");
  const shown = await croft("preview");
  expect(shown).toContain("the firewall rules for the host ports of a pod are missing");
  expect(shown).toContain("started on this edit, and will restart");
  expect(await site.up()).not.toContain("test message");
  await expect.poll(visit, patiently).toBe(page);
  expect(await flannel()).not.toBe(before);
  await site.expectEmptyPreview();
});

test("a container that cannot write to its data is reported", async () => {
  await on("nuc", "chown -R 1234 /srv/croft-local/wiki/wiki-data/data");
  const shown = await croft("! status");
  expect(shown).toContain("wiki runs as 1000:1000, and cannot write to its data in /data");
  await on("nuc", /`(chown .*?)`/.exec(shown)![1]!);
  await croft("status");
});

test("30 pods begin to fail, which takes ten minutes to become an alert", async () => {
  await kubectl("create deployment broken --replicas 0 --image Invalid/IMAGE/name");
  await kubectl(
    `patch deployment broken -p '{"spec":{"replicas":30,"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"nuc"}}}}}'`,
  );
  await expect
    .poll(async () => (await kubectl("get pods")).match(/InvalidImageName/g), patiently)
    .toHaveLength(30);
});

test("a release's failed backup and a damaged repository are sent, and resolved", async () => {
  await site.start("nas");
  await on(
    "nas",
    `cd /srv/backups/nas/data/0; printf damage | dd of="$(ls -S | head -n 1)" bs=1 seek=20000 conv=notrunc
    find /var/lib/croft/backups -type d -name checks -prune -exec rm -r {} +`,
  );
  await expect(site.start("nas")).rejects.toThrow();
  await on("nuc", "cd /srv/croft-local/wiki/wiki-data; mv data away");
  await expect(site.start("nuc")).rejects.toThrow("has no folder");
  const summaries = [
    "The backup repository of nas is damaged",
    "The backup of the release wiki has failed",
  ];
  for (const summary of summaries) await expectMessage(summary);

  await on("nas", "echo YES | sh /usr/local/lib/croft/backup-check.sh --repair");
  await site.start("nas");
  await on("nuc", "cd /srv/croft-local/wiki/wiki-data; mv away data");
  await croft("backup --release wiki");
  for (const summary of summaries) await expectMessage(`Resolved: ${summary}`);
});

test("without the backup machine, the application answers, and the owner is told", async () => {
  await site.machines.lab("fault", "crash", "nas");
  const night = expect(site.start("nuc")).rejects.toThrow();
  await expectMessage("nas does not answer");
  for (let n = 0; n < 10; n++) expect(await visit()).toBe(page);
  await night;
  await expectMessage("The backup of nuc has failed");
});

test("the preview says that an upgrade cannot be backed up then, and its advice works", async () => {
  const tidy = {
    image: guestbook.programs.guestbook.image,
    entrypoint: ["python3", "-V"],
    schedule: "0 0 29 2 *",
  };
  site.edit({ "hosts.nas.state": "offline", "releases.book.programs.tidy": tidy });
  const reason = /nas, which has the backups, is declared offline[^]*upgrade-without-backup/;
  expect(await croft("preview")).toMatch(reason);
  expect(await croft("! up --yes -- --skip-preview")).toMatch(
    /book was not upgraded .* is declared offline/,
  );
  expect(await visit()).toBe(page);
  site.edit({ "releases.book.allow": ["upgrade-without-backup"] });
  expect(await croft("! up --yes -- --skip-preview")).toContain(
    "The changes are applied, but the state is not backed up",
  );
  expect(await kubectl("-n book get cronjobs -o name")).toContain("tidy");
});

test("the 30 pods arrive as one short message", async () => {
  const outage = async () =>
    (await ntfy.messages()).find(({ title }) => /^PodFailing: 3\d firing/.test(title))?.message ??
    "";
  await expect
    .poll(outage, { ...patiently, timeout: 840_000 })
    .toMatch(/^(The pod \S+ keeps failing\n){10}\.\.\. and 2\d more.*\n\n.*says why.*$/);
  expect(await croft("! status")).not.toContain("notifications by");
});

test("`status` reports failed notifications, and its advice shows the cause", async () => {
  await ntfy.stop();
  await kubectl("delete deployment broken");
  const problem = /notifications by webhook have failed in the last five minutes\s+`(.*?)` on nuc/;
  await expect
    .poll(() => croft("status || :"), { timeout: 360_000, interval: 20_000 })
    .toMatch(problem);
  expect(await on("nuc", problem.exec(await croft("! status"))![1]!)).toContain(
    "Connection refused",
  );
});
