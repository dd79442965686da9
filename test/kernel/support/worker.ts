import { afterAll, beforeAll, expect, test } from "vitest";
import type { Architecture } from "#inventory/site";
import { taggedFor } from "#lab/mirror/image-fill";
import { labImage } from "../../lab/support/images";
import { eventually } from "../../lab/support/site";
import { Guest } from "./guest";

/** In a folder of the pod's user. */
const saved = "/srv/home/visits/saved-at-reboot";

/** Serial numbers of the machine's disks. */
const disks = ["partitions", "lvm", "filesystem"];
const pathOf = (disk: string) => `/dev/disk/by-id/virtio-${disk}`;

/** The tests of a virtual machine that joins a cluster as a worker, and leaves it. */
export function workerTests(architecture: Architecture): void {
  let guest: Guest;

  beforeAll(async () => {
    guest = await Guest.start(architecture, disks);
  });

  afterAll(() => Guest.remove(guest));

  const kubectl = (words: string) => guest.site.on("workstation", `kubectl ${words}`);

  /**
   * The number of this visit, as the machine's pod tells it to another node. It counts on the
   * CephFS.
   */
  function visit(): Promise<number> {
    return eventually("the page of the machine's pod", 1200, async () => {
      const address = await kubectl(
        "get pods -l app=guest --field-selector status.phase=Running -o jsonpath={.items[*].status.podIP}",
      );
      const fetch =
        address === "" ? "sleep 10" : `curl -sf -m 30 http://${address}:8080/ || sleep 10`;
      const [, number] = /visit <b>(\d+)</.exec(await guest.site.on("node1", fetch)) ?? [];
      return number === undefined ? undefined : Number(number);
    });
  }

  test("it joins as a worker, and its pod answers through the pods' network", async () => {
    // It limits how long logind lets the kubelet delay a shutdown.
    await guest.machine.sh(
      "apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends unattended-upgrades",
    );
    await guest.declareWorker();
    await guest.up();
    expect(
      await kubectl(`get node ${guest.name} -o jsonpath={.status.nodeInfo.architecture}`),
    ).toBe(architecture);
    await guest.expectMesh();
    const released = await kubectl(
      "-n visits get deployment visits -o jsonpath={.spec.template.spec}",
    );
    const template = JSON.parse(released) as { containers: { image: string }[]; volumes: object[] };
    const containers = template.containers.map((container) => ({
      ...container,
      image: taggedFor(container.image, architecture),
      // Emulated, an answer may take more than the second after which the kubelet would end it.
      livenessProbe: undefined,
    }));
    // Needs more time to save than unattended-upgrades would leave it.
    const saver = {
      name: "saver",
      image: taggedFor(labImage("flannel"), architecture),
      command: [
        "sh",
        "-c",
        `trap 'sleep 40; echo saved >${saved}; exit' TERM; sleep infinity & wait`,
      ],
      volumeMounts: [{ name: "home", mountPath: "/srv/home" }],
    };
    const spec = {
      ...template,
      containers: [...containers, saver],
      volumes: [...template.volumes, { name: "home", hostPath: { path: "/srv/home" } }],
      nodeSelector: { "kubernetes.io/hostname": guest.name },
      terminationGracePeriodSeconds: 120,
    };
    const metadata = { name: "guest", labels: { app: "guest" } };
    const deployment = {
      ...{ apiVersion: "apps/v1", kind: "Deployment", metadata },
      spec: { selector: { matchLabels: metadata.labels }, template: { metadata, spec } },
    };
    await kubectl(`create -f - <<'END'\n${JSON.stringify(deployment)}\nEND`);
    expect(await visit()).toBeGreaterThan(0);
    expect(await guest.machine.sh("findmnt -no FSTYPE /srv/home")).toBe("ceph");
  });

  test("a reboot lets the pod save; afterwards it counts on, and the preview is empty", async () => {
    const before = await visit();
    await guest.site.on("node1", `rm -f ${saved}`);
    await guest.machine.reboot();
    expect(await guest.site.on("node1", `cat ${saved}`)).toBe("saved\n");
    expect(await visit()).toBeGreaterThan(before);
    expect(await guest.machine.sh("findmnt -no FSTYPE /srv/home")).toBe("ceph");
    expect(await guest.machine.sh("sysctl -n net.bridge.bridge-nf-call-iptables")).toBe("1");
    await guest.expectMesh();
    await guest.site.quiet(900);
  });

  test("disks with data are refused, with the commands that free them", async ({ skip }) => {
    skip(
      architecture !== "amd64",
      "the lab builds Ceph, which a storage host needs, for amd64 only",
    );
    const { site, machine } = guest;
    await machine.sh(
      `echo ',,L' | sfdisk --quiet ${pathOf("partitions")} && udevadm settle &&
      mkfs.ext4 -q ${pathOf("partitions")}-part1 && mkfs.ext4 -q ${pathOf("filesystem")} &&
      vgcreate --quiet old ${pathOf("lvm")} && lvcreate --quiet --extents 100%FREE --name home old &&
      mkfs.ext4 -q /dev/old/home && mount /dev/old/home /mnt`,
    );
    guest.declare({ roles: ["worker", "storage"], disks: disks.map(pathOf) });
    const refused = await site.run("pulumi", ["preview", "--non-interactive"]);
    const said = `${refused.stdout}\n${refused.stderr}`;
    expect(refused.code, said).not.toBe(0);
    for (const disk of disks) expect(said).toContain(`${pathOf(disk)} is not empty`);
    const commands = [...said.matchAll(/to discard its data, run: (.*)/g)].map(([, text]) => text!);
    for (const command of new Set(commands)) await machine.sh(command);
    const accepted = await site.run("pulumi", ["preview", "--non-interactive"]);
    expect(accepted.code, `${accepted.stdout}\n${accepted.stderr}`.slice(-4000)).toBe(0);
  });

  test("it leaves, and the site is as before", async () => {
    await kubectl("delete deployment guest");
    guest.undeclare();
    await guest.up();
    await guest.site.quiet(600);
    const left = "ip -o link show type wireguard; findmnt -no TARGET -t ceph; true";
    expect(await guest.machine.sh(left)).toBe("");
  });
}
