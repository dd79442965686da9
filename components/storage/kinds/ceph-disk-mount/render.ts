import { shellScripts } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import { meshInterfaces, tincNetwork } from "#components/mesh/live/names";
import { diskPool } from "../../live/disk-names";
import type { CephDiskMountInputs } from "./resource";

const script = shellScripts(__dirname, "device.sh", { POOL: diskPool });
const program = script('disk=$2\nif [ "$1" = start ]; then attach; else detach; fi');

/** The files that a host needs for a disk. The mapping contains the key. */
export function renderFiles(inputs: CephDiskMountInputs) {
  const place = `${inputs.mountPoint}\n`;
  return { mapping: renderMapping(inputs), place, program, unit: renderUnit(inputs) };
}

/**
 * Without `exclusive`, two hosts would hand the lock back and forth, and corrupt the filesystem.
 * @see rbd(8), "Kernel rbd (krbd) options", and `rbd_add_parse_args` in Linux' drivers/block/rbd.c
 */
function renderMapping({ disk, client, key, monitors }: CephDiskMountInputs): string {
  const options = `name=${client},secret=${key},exclusive,lock_timeout=60,_pool_ns=${disk}`;
  return `${monitors.map(bracketed).join(",")} ${options} ${diskPool} ${disk} -\n`;
}

/**
 * Units stop in the reverse order, so the disk is unmounted while the mesh and this host's part of
 * Ceph still work.
 */
function renderUnit({ disk, mountPoint }: CephDiskMountInputs): string {
  const run = `/bin/sh /etc/croft/disks/${disk}/program`;
  return `[Unit]
Description=Virtual disk ${disk} at ${mountPoint}
After=network-online.target wg-quick@${meshInterfaces.wireguard}.service tinc@${tincNetwork}.service ceph.target
Wants=network-online.target
# After a power cut Ceph may take longer than any number of attempts.
StartLimitIntervalSec=0

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=${run} start ${disk}
ExecStopPost=${run} stop ${disk}
TimeoutStopSec=120
Restart=on-failure
RestartSec=10

[Install]
WantedBy=multi-user.target
`;
}
