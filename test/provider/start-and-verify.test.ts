import { expect, test } from "vitest";
import { StandInHost } from "../components/kubernetes/stand-in-host";
import { scriptFrom } from "../support/scripts";
import { access } from "./support/world";

/**
 * A unit whose process exits after it has been polled `polls` times; systemd restarts it if
 * `restarts` is true.
 */
const unit = (type: string, polls: number, restarts: boolean) => `
case $*:$host in
  *is-active*)
    echo poll >>$host/polls
    [ $(wc -l <$host/polls) -lt ${polls} ] || ${restarts} ;;
  *Type*) echo ${type} ;;
  *InvocationID*) [ $(cat $host/polls 2>/dev/null | wc -l) -lt ${polls} ] && echo 1 || echo 2 ;;
esac`;

// Broken by: considering a daemon started because systemd has just created its process.
test.each<[string, string, number, boolean, boolean]>([
  ["stays up", "simple", 99, false, true],
  ["exits after a moment", "simple", 4, false, false],
  ["exits after a moment and is restarted", "exec", 4, true, false],
  ["has notified systemd that it is ready", "notify", 4, false, true],
])("a unit that %s", async (_title, type, polls, restarts, up) => {
  const journalctl = "echo no luck today";
  const host = new StandInHost({ systemctl: unit(type, polls, restarts), sleep: "", journalctl });
  const started = host.run(access, {
    text: scriptFrom("provider/systemd.sh", "set -e; start_and_verify restart time.service"),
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
])("last log lines: %s", async (_title, log, expected) => {
  const journalctl = `for last; do :; done; case $last in ${log} ;; esac`;
  const host = new StandInHost({ journalctl });
  const { stdout } = await host.run(access, {
    text: scriptFrom("provider/systemd.sh", "last_log_lines kubelet.service"),
  });
  expect(stdout.trim()).toBe(expected);
});
