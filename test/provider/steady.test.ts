import { expect, test } from "vitest";
import { StandInHost } from "../components/kubernetes/stand-in-host";
import { scriptFrom } from "../support/scripts";
import { access } from "./support/world";

/** A unit whose program ends when somebody has looked at it `$looks` times; systemd starts it anew with $restarts. */
const unit = (type: string, looks: number, restarts: boolean) => `
case $*:$host in
  *is-active*)
    echo look >>$host/looks
    [ $(wc -l <$host/looks) -lt ${looks} ] || ${restarts} ;;
  *Type*) echo ${type} ;;
  *InvocationID*) [ $(cat $host/looks 2>/dev/null | wc -l) -lt ${looks} ] && echo 1 || echo 2 ;;
esac`;

// Broken by: taking a program for started because systemd has just created its process.
test.each<[string, string, number, boolean, boolean]>([
  ["stays up", "simple", 99, false, true],
  ["ends after a moment", "simple", 4, false, false],
  ["ends after a moment and is started anew", "exec", 4, true, false],
  ["has told systemd that it is ready", "notify", 4, false, true],
])("a unit that %s", async (_title, type, looks, restarts, up) => {
  const journalctl = "echo no luck today";
  const host = new StandInHost({ systemctl: unit(type, looks, restarts), sleep: "", journalctl });
  const started = host.run(access, {
    text: scriptFrom("provider/systemd.sh", "set -e; steadily restart time.service"),
  });
  if (up) await started;
  else await expect(started).rejects.toThrow(/time.service is not running.*\n.*no luck today/);
});

const kubelet = `I1220 10:00:01.000001    7 server.go:528] "Kubelet version" kubeletVersion="v1.36.5"
E1220 10:00:02.000001    7 run.go:72] "command failed" err="failed to run Kubelet: checkpoint is corrupted"
I1220 10:00:02.000002    7 server.go:1] "Bye"`;
const panic = `panic: freepages: failed to get all reachable pages
goroutine 1 [running]:
go.etcd.io/bbolt.(*DB).failed(0xc000, {0x1, 0x2})
	/src/db.go:1 +0x1f`;

test.each([
  ["the error", `_SYSTEMD_UNIT=*) printf '%s\\n' '${kubelet}'`, kubelet.split("\n")[1]],
  ["the start of a stack trace", `_*) printf '%s\\n' '${panic}'`, panic.split("\n")[0]],
  ["the last line, if none names an error", "_*) echo one; echo two", "two"],
  ["those of systemd about a unit that never ran", "UNIT=*) echo Masked.", "Masked."],
])("last words: %s", async (_title, said, expected) => {
  const journalctl = `for last; do :; done; case $last in ${said} ;; esac`;
  const host = new StandInHost({ journalctl });
  const { stdout } = await host.run(access, {
    text: scriptFrom("provider/systemd.sh", "last_log_lines kubelet.service"),
  });
  expect(stdout.trim()).toBe(expected);
});
