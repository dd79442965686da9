/**
 * A cluster with its volumes on NFS, laid out like the example `pi`: the control plane exports them
 * and backs them up, and a worker with Debian's own kernel runs MariaDB on them. The control plane
 * is a container, so its server is NFS-Ganesha; kernel/nfs tests the kernel's. Each test continues
 * where the one before has ended. Not proved here: a NAS, from which the backups read over NFS too.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import type { VirtualMachine } from "../../lab/machine/machine";
import { guestbook } from "../lab/support/applications";
import { bookOn } from "../lab/support/book";
import { addressesIn, inventoryOf, kubernetes } from "../lab/support/own-site";
import { LabSite } from "../lab/support/site";
import { startMachine } from "./support/site";

const stack = "nfs-volumes";
const worker = addressesIn(stack, 50);
const directory = "/srv/share";
const volume = "/srv/home/volumes/book/db-var-lib-mysql/data";

const serveWithGanesha = `set -e
apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends nfs-ganesha nfs-ganesha-vfs
systemctl disable --now nfs-ganesha
# A container's root filesystem has no file handles.
mkdir /var/share ${directory}
mount --bind /var/share ${directory}
cat >/etc/ganesha/ganesha.conf <<END
NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; }
NFSV4 { Graceless = true; Only_Numeric_Owners = true; }
# Without caches, it sees local changes at once, as the kernel's server does.
MDCACHE { Dir_Chunk = 0; }
EXPORT {
  Export_Id = 1; Path = ${directory}; Pseudo = ${directory}; Attr_Expiration_Time = 0;
  FSAL { Name = VFS; }
  CLIENT { Clients = ${worker.mesh}; Access_Type = RW; Squash = No_Root_Squash; }
}
END
dpkg-divert --no-rename /lib/systemd/system/nfs-server.service
cat >/lib/systemd/system/nfs-server.service <<END
[Service]
RuntimeDirectory=ganesha
ExecStart=/usr/bin/ganesha.nfsd -F -L STDERR
[Install]
WantedBy=multi-user.target
END`;

let site: LabSite;
let machine: VirtualMachine;
const { must, rows } = bookOn(() => site, stack);

/** @param hostKey the machine's. Without it, the site has only the container. */
function declare(hostKey?: string): void {
  const sections = {
    kubernetes,
    // The lab would replace a server that it finds when it creates the container.
    nfs: hostKey && { host: "one", directory, mountPoint: "/srv/home" },
    volumes: { class: "shared" },
    backups: { to: "one:/srv/backups" },
    releases: { book: { ...guestbook, timeout: "30m" } },
  };
  const document = parseDocument(
    inventoryOf(stack, { one: ["control-plane", "worker"] }, sections),
  );
  if (hostKey !== undefined) {
    // The taint spares the emulated processor all other pods.
    const taints = ["emulated:NoSchedule"];
    document.setIn(["hosts", "machine"], {
      class: "box",
      roles: ["worker"],
      taints,
      hostKey,
      ...worker,
    });
    document.setIn(["releases", "book", "programs", "db", "host"], "machine");
  }
  LabSite.declare(stack, document.toString());
}

beforeAll(async () => {
  // The lab creates a container for each host that it finds in the inventory.
  declare();
  site = await LabSite.bare(stack);
  await site.on("one", serveWithGanesha);
  machine = await startMachine(stack, { name: "machine", number: 50 });
  declare(machine.hostKey);
  await site.up();
});
afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
});

test("a database on NFS is backed up by the host that exports it", async () => {
  expect(await rows("saved")).toEqual(["saved"]);
  expect(await machine.sh("findmnt -N $(pgrep -xo mariadbd) -no FSTYPE /var/lib/mysql")).toBe(
    "nfs4",
  );
  await must("backup", "--release", "book");
  expect(await rows("later")).toEqual(["saved", "later"]);
});

// Broken by: a pod that starts on the replaced directory, which its node has cached under the old
// name.
test("it starts on the restored files, also on a node that has just looked up its volume", async () => {
  // The restarts of a crashing container look it up too.
  const lookUp = `while pgrep -x mariadbd; do ls ${volume}/..; sleep 1; done`;
  await machine.sh(`test -d ${volume} && systemd-run --quiet sh -c '${lookUp}'`);
  await must("restore", "--release", "book", "--yes");
  expect(await rows()).toEqual(["saved"]);
});

test("the preview is empty", () => site.quiet(300));
