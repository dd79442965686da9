import assert from "node:assert/strict";
import { resolve } from "node:path";
import type { VirtualMachine } from "#lab/machine/machine";
import { type MachineArgs, startMachine } from "./site";

/**
 * An emulated processor is many times slower than a real one, and the timeouts of Kubernetes are
 * not made for that.
 */
export const slowdown = 8;

/** The variables that give Croft the slow clock of this machine. */
export const slowClockOf = (machine: VirtualMachine, { NODE_OPTIONS = "" }: NodeJS.ProcessEnv) => ({
  NODE_OPTIONS: `${NODE_OPTIONS} --require ${resolve("dist/test/kernel/support/slow-clock.js")}`,
  CROFT_TEST_CLOCK: JSON.stringify({ since: machine.startedAt, slowdown }),
});

/** A swap device as the installer sets it up, and the resolver and apt sources of a cloud image. */
const setUp = String.raw`set -e
mkswap -q /dev/disk/by-id/virtio-swap
echo '/dev/disk/by-id/virtio-swap none swap sw 0 0' >>/etc/fstab
systemctl daemon-reload; swapon -a

sed -n 's/^nameserver /DNS=/p' /etc/resolv.conf >>/etc/systemd/resolved.conf
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
systemctl restart systemd-resolved

mkdir /etc/apt/mirrors
sources=$(find /etc/apt/sources.list* -type f)
for url in $(grep -Eoh 'https?://\S+' $sources | sort -ru); do
  list=$(mktemp /etc/apt/mirrors/XXXX.list)
  echo "$url" >"$list"; chmod 644 "$list"
  sed -i "s|$url|mirror+file://$list|" $sources
done`;

/**
 * Starts a Debian 13 with all in which users' machines differ from the lab's containers, and checks
 * that it has it.
 */
export async function startStandardDebian(
  stack: string,
  args: MachineArgs,
): Promise<VirtualMachine> {
  const machine = await startMachine(stack, {
    ...args,
    release: "trixie",
    slowdown,
    disks: ["swap"],
  });
  await machine.sh(setUp);
  const facts =
    await machine.sh(`stat -fc %T /sys/fs/cgroup; aa-enabled; swapon --noheadings --show=TYPE
    grep ^nameserver /etc/resolv.conf; grep -Erho 'mirror.file|https?:' /etc/apt/sources.list* | uniq; test ! -e /proc/config.gz`);
  assert.deepEqual(facts.split("\n"), [
    "cgroup2fs",
    "Yes",
    "partition",
    "nameserver 127.0.0.53",
    "mirror+file",
  ]);
  return machine;
}
