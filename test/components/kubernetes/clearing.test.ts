/**
 * Clearing a node must not delete what is in its volumes. The script runs in the real shell, on
 * stand-in files.
 */
import { expect, test } from "vitest";
import { onNode } from "../../support/scripts";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const file = "kubelet/pods/a/volumes/nfs/data";
const clear = { text: onNode("cleanup_node") };

/**
 * A node with one volume, whose data are a folder of its own while it is mounted.
 * @param umount shell text of the stand-in for umount @param commands other stand-ins
 */
const nodeWith = (umount: string, commands: Readonly<Record<string, string>> = {}) =>
  new StandInHost(
    {
      ...commands,
      awk: '[ ! -e "$host/kubelet/pods/a/volumes/nfs" ] || echo "$host/kubelet/pods/a/volumes/nfs"',
      umount,
      // The machine that runs the test keeps its own.
      ...Object.fromEntries(
        ["systemctl", "ip", "iptables-save", "ip6tables-save"].map((name) => [name, "exit 1"]),
      ),
      "iptables-restore": "cat >/dev/null",
      "ip6tables-restore": "cat >/dev/null",
    },
    { [file]: "somebody's", "etc/kubelet.conf": "", "data/member/db": "" },
  );

// Broken by: going on after "target is busy".
test("a volume that a process of the host uses is detached before the folder is deleted", async () => {
  const node = nodeWith('[ "$1" = --lazy ] && mv "$2" "$host/volume"');
  await node.run(access("a"), clear);
  expect(node.text("volume/data")).toBe("somebody's");
  expect(node.text("etc/kubelet.conf")).toBeUndefined();
});

test("a volume that stays mounted keeps its data, and the error names it", async () => {
  const node = nodeWith("exit 1");
  await expect(node.run(access("a"), clear)).rejects.toThrow(
    /unmount them by hand.*kubelet\/pods\/a\/volumes\/nfs/,
  );
  expect(node.text(file)).toBe("somebody's");
});

// Broken by: taking "Device or resource busy" for a failure. The host could neither leave nor join
// again.
test.each([
  ["is emptied", ":", undefined],
  ["that cannot be emptied stops the run", 'echo kept >"$host/data/kept"', "kept\n"],
])("a disk of its own for etcd %s", async (_, remains, left) => {
  const rm = `/bin/rm "$@"
    case " $* " in *" $host/data "*) mkdir "$host/data"; ${remains}; echo "$host/data: busy" >&2; exit 1 ;; esac`;
  const node = nodeWith('/bin/rm -r "$1"', { rm });
  const clearing = node.run(access("a"), clear);
  if (left === undefined) await clearing;
  else await expect(clearing).rejects.toThrow("data: busy");
  expect(node.text("data/kept")).toBe(left);
});
