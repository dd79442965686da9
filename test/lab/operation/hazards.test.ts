/**
 * Hazards are brought about, show in no preview, are found by `croft status`, and go away with its
 * advice. The silence is in operation/monitoring. Not proved here: what they lead to, since
 * containers do not boot from disks. Kernels, leases and unattended-upgrades are stand-ins, so for
 * the first two the test does what the advised commands would.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { attention, commandIn } from "../support/hazards";
import { LabSite } from "../support/site";

interface Case {
  readonly subject: string;
  readonly problem: RegExp;
  /** Where it is brought about. The advice is followed on the first. */
  readonly hosts: readonly [string, ...string[]];
  readonly cause: () => string;
  readonly follow: (advice: string) => string;
}

let site: LabSite;
let loopNumber: string;
let node1sId: string;
const folder = mkdtempSync(join(tmpdir(), "croft-hazards-"));
const image = join(folder, "image");
const aptFile = "/etc/apt/apt.conf.d/99hazard";
const onGate = { subject: "gate", hosts: ["gate"] } as const;

const cases: readonly Case[] = [
  {
    ...onGate,
    problem: /requires LABEL=photos for \/mnt\/photos/,
    cause: () => "echo 'LABEL=photos /mnt/photos ext4 defaults 0 2' >>/etc/fstab",
    follow: () => "sed -i '/photos/s/defaults/defaults,nofail/' /etc/fstab",
  },
  {
    ...onGate,
    problem: /mounts \/dev\/sdy at \/mnt\/films/,
    cause: () => `mknod /dev/sdy b 7 ${loopNumber}; mknod /dev/sdz b 7 ${loopNumber}
      echo '/dev/sdy /mnt/films ext4 nofail 0 2' >>/etc/fstab`,
    follow: (advice) => `id=$(${commandIn(advice)}); sed -i "s|^/dev/sdy|UUID=$id|" /etc/fstab`,
  },
  {
    ...onGate,
    problem: /\/srv\/music is not in \/etc\/fstab/,
    cause: () => "mkdir /srv/music; mount /dev/sdz /srv/music",
    follow: () =>
      'echo "UUID=$(blkid -o value -s UUID /dev/sdz) /srv/music ext4 nofail 0 2" >>/etc/fstab',
  },
  {
    ...onGate,
    problem: /6\.1\.0-10-hazard, has no initrd/,
    cause: () =>
      "cd /boot; echo x | tee vmlinuz-6.1.0-9-hazard initrd.img-6.1.0-9-hazard vmlinuz-6.1.0-10-hazard",
    follow: () => "echo x >/boot/initrd.img-6.1.0-10-hazard",
  },
  {
    ...onGate,
    problem: /cmdline\.txt has 2 lines/,
    cause: () => "printf 'root=/dev/mmcblk0p2\\ncgroup_enable=memory\\n' >/boot/cmdline.txt",
    follow: () => "sed -i 'N; s/\\n/ /' /boot/cmdline.txt",
  },
  {
    ...onGate,
    problem: /eth0 has leased 192\.0\.2\.1 and 192\.0\.2\.2/,
    cause: () =>
      "for n in 1 2; do ip address add 192.0.2.$n/32 dev eth0 valid_lft 900 preferred_lft 900; done",
    follow: () => "ip address del 192.0.2.2/32 dev eth0",
  },
  {
    ...onGate,
    problem: /the password of root expires/,
    cause: () => 'chage --lastday "$(date +%F)" --maxdays 30 root',
    follow: commandIn,
  },
  {
    subject: "gate, node1",
    hosts: ["gate"],
    problem: /the same \/etc\/machine-id/,
    cause: () => `echo ${node1sId} >/etc/machine-id`,
    follow: commandIn,
  },
  {
    subject: "node2, node3",
    hosts: ["node2", "node3"],
    problem: /restarts them at 02:00/,
    cause: () => `ln -s /bin/true /usr/local/bin/unattended-upgrade
      echo 'APT::Periodic::Unattended-Upgrade "1";
        Unattended-Upgrade { Automatic-Reboot "true"; Automatic-Reboot-Time "02:00"; };' >${aptFile}`,
    follow: () => `sed -i s/02:00/03:00/ ${aptFile}`,
  },
];

/**
 * Keywords of each kind of hazard. Whatever else needs a person, such as the workstation's full
 * disk, is not this test's.
 */
const anyHazard = /fstab|initrd|cmdline|has leased|locks Croft out|machine-id|restarts them/;
const hazards = async () =>
  (await attention(site)).filter(({ problem }) => anyHazard.test(problem));

beforeAll(async () => {
  site = await LabSite.open();
  await site.on(
    "gate",
    "tar -C / -cf /root/hazards.tar --ignore-failed-read etc/fstab etc/shadow etc/machine-id var/lib/dbus/machine-id",
  );
  node1sId = (await site.on("node1", "cat /etc/machine-id")).trim();
  const make = `truncate -s 16M ${image} && mke2fs -q -t ext4 ${image} && losetup --find --show ${image}`;
  loopNumber = (await site.on("workstation", make)).trim().replace("/dev/loop", "");
});

afterAll(async () => {
  for (const host of ["node2", "node3"])
    await site.on(host, `rm -f ${aptFile} /usr/local/bin/unattended-upgrade`);
  await site.on(
    "gate",
    `umount /srv/music; rmdir /srv/music; rm -f /dev/sdy /dev/sdz /boot/*-hazard /boot/cmdline.txt
      ip address flush dev eth0 to 192.0.2.0/24
      tar -C / -xf /root/hazards.tar && rm /root/hazards.tar`,
  );
  await site.on("workstation", `losetup -j ${image} | cut -d: -f1 | xargs -r losetup -d`);
  rmSync(folder, { recursive: true });
});

test("a healthy lab has no hazard", async () => expect(await hazards()).toEqual([]));

test("hazards show in no preview, are found, and go away with their advice", async () => {
  for (const { hosts, cause } of cases)
    for (const host of hosts) await site.on(host, `set -e; ${cause()}`);
  const { steps, remarks } = await site.previewWithRemarks();
  expect(steps).toEqual([]);
  expect(JSON.stringify(remarks)).not.toMatch(anyHazard);

  const found = await hazards();
  const seen = JSON.stringify(found, undefined, 2);
  expect(found.length, seen).toBe(cases.length);
  for (const { subject, problem, hosts, follow } of cases) {
    const matching = found.find((hazard) => problem.test(hazard.problem));
    expect(matching?.subject, `${problem} in ${seen}`).toBe(subject);
    await site.on(hosts[0], `set -e; ${follow(matching!.advice)}`);
  }
  expect(await hazards()).toEqual([]);
});
