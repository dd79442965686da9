/** When a balancer's host considers haproxy silent. `socat` and `systemctl` are stand-ins. */
import { expect, test } from "vitest";
import { READ } from "#components/loadbalancer/live/facts";
import { access } from "../../provider/support/world";
import { StandInHost } from "../kubernetes/stand-in-host";

const there = "/dev/null";
const goneFrom = "/dev/none";

/**
 * @param socket its path @param socat what it does if the socket exists @param main process ID of
 * the service
 */
async function silent(socket: string, socat: string, main: string) {
  const host = new StandInHost({ socat, systemctl: `echo ${main}`, timeout: 'shift; "$@"' });
  // No test creates a socket: any existing file counts as one.
  const text = READ.replaceAll("/run/haproxy/admin.sock", socket);
  return (await host.probe(access, { text: text.replaceAll("-S", "-e") })).facts["silent"];
}

// Broken by: taking a missing socket for a stopped haproxy. A running one without a socket cannot
// be read.
test.each<[string, string, string, string, string | undefined]>([
  ["it answers", there, "echo Name: HAProxy", "7", undefined],
  ["it accepts the connection and says nothing", there, ":", "7", "yes"],
  ["it does not accept the connection", there, "exit 124", "7", "yes"],
  ["nothing listens", there, "exit 1", "7", undefined],
  ["its socket is gone", goneFrom, "exit 1", "7", "yes"],
  ["its socket is gone because it does not run", goneFrom, "exit 1", "0", undefined],
  ["systemd does not know it", goneFrom, "exit 1", "", undefined],
  ["it does not run, and the socket's folder is missing", "/nowhere/none", "exit 1", "0", "yes"],
])("whether haproxy is silent if %s", async (_, socket, socat, main, said) =>
  expect(await silent(socket, socat, main)).toBe(said),
);
