import { bracketed } from "#provider/text";
import { meshInterfaces } from "#components/mesh/live/names";
import { fencingClient } from "../../fencing/places";
import { clientPaths, renderConfiguration, renderKeyring } from "../../live/client-files";
import { fuseArguments } from "../../live/fuse-options";
import type { CephMountInputs } from "./resource";

/** By path. The keyring and the fstab contain the key. Only the kernel driver needs the fstab. */
export function renderFiles(inputs: CephMountInputs): Readonly<Record<string, string>> {
  const { client, key, fsid, monitors, fencingKey } = inputs;
  const paths = clientPaths(inputs.filesystem);
  return {
    [paths.conf]: renderConfiguration(fsid, monitors),
    [paths.keyring]: renderKeyring(`client.${client}`, key),
    [paths.table]: renderTable(inputs),
    ...(fencingKey && {
      [paths.fencing_keyring]: renderKeyring(`client.${fencingClient}`, fencingKey),
    }),
  };
}

/**
 * One line that passes the key to the kernel's driver without showing it on a command line, and
 * without mount's own helper, whose package has a hundred dependencies. That helper also translates
 * `fs=`, which the driver itself calls `mds_namespace=`.
 * @see `ceph_mount_parameters` in Linux' fs/ceph/super.c, and fstab(5)
 */
function renderTable({ filesystem, client, key, monitors, mountPoint }: CephMountInputs): string {
  const options = `name=${client},secret=${key},mds_namespace=${filesystem},noatime,_netdev`;
  return `${monitors.map(bracketed).join(",")}:/ ${mountPoint} ceph ${options} 0 0\n`;
}

/**
 * The unit for one driver. Both are only ordered after the mesh and the host's own Ceph daemons and
 * do not require them: the monitors may run elsewhere, and start in their own time.
 */
export function renderUnit(driver: "kernel" | "fuse", inputs: CephMountInputs): string {
  const { filesystem, client, mountPoint } = inputs;
  const { conf, keyring, table } = clientPaths(filesystem);
  const clear = `ExecStartPre=-/bin/umount --lazy --quiet ${mountPoint}`;
  const service =
    driver === "kernel"
      ? [
          "Type=oneshot",
          "RemainAfterExit=yes",
          clear,
          `ExecStart=/bin/mount --internal-only --fstab ${table} ${mountPoint}`,
          `ExecStop=/bin/umount --lazy ${mountPoint}`,
        ]
      : [
          "Type=exec",
          clear,
          `ExecStart=/usr/bin/ceph-fuse -f --conf ${conf} --keyring ${keyring}` +
            ` --id ${client} --client_fs ${filesystem} ${fuseArguments} ${mountPoint} -o noatime`,
          `ExecStopPost=-/bin/umount --lazy --quiet ${mountPoint}`,
        ];
  return [
    "[Unit]",
    `Description=CephFS ${filesystem} at ${mountPoint}`,
    `After=network-online.target wg-quick@${meshInterfaces.wireguard}.service ceph.target`,
    "Wants=network-online.target",
    "# After a power cut the monitors may take longer than any number of attempts.",
    "StartLimitIntervalSec=0",
    "",
    "[Service]",
    ...service,
    "# A daemon that fails comes back; a person's umount ends it in peace, and stays for a preview to show.",
    "Restart=on-failure",
    "RestartSec=3",
    "",
    "[Install]",
    "WantedBy=multi-user.target",
    "",
  ].join("\n");
}
