import { meshInterfaces } from "../components/mesh/live/names";
import { MeshSite } from "../test/lab/support/mesh-site";
import { column, printFigures, say } from "./figures";

interface CarrierRun {
  readonly megabits: number;
  /** CPU seconds that the daemons of both ends used for 10^9 bytes. */
  readonly cpuPerGigabyte: number;
}

type Carrier = "tinc" | "wireguard";

const seconds = 10;
const rounds = 3;
const [from, to] = ["node1", "node2"] as const;

/**
 * `npm run bench -- mesh`: TCP throughput over tinc and WireGuard, and the CPU time of their
 * daemons. Takes two minutes.
 */
export async function mesh(): Promise<void> {
  say("creating three hosts, connected by both carriers");
  try {
    const site = await MeshSite.make({ kind: "both" });
    await site.site.up();
    const runs: Record<Carrier, CarrierRun[]> = { tinc: [], wireguard: [] };
    for (let round = 0; round < rounds; round++)
      for (const carrier of ["tinc", "wireguard"] as const) {
        runs[carrier].push(await run(site, carrier));
        say(`${carrier}: ${JSON.stringify(runs[carrier].at(-1))}`);
      }
    const both = (field: keyof CarrierRun) =>
      [column(runs.tinc, field), column(runs.wireguard, field)] as const;
    printFigures("One TCP connection over tinc, against wireguard-go", [
      ["Mbit/s", ...both("megabits")],
      ["CPU seconds per gigabyte", ...both("cpuPerGigabyte")],
    ]);
  } finally {
    await MeshSite.remove();
  }
}

async function run(site: MeshSite, carrier: Carrier): Promise<CarrierRun> {
  const device = meshInterfaces[carrier];
  const address = site.addressOf(to);
  const spent = async () => {
    const both = await Promise.all([from, to].map((host) => site.on(host, cost)));
    return both.reduce((sum, text) => sum + cpuSeconds(text)[carrier]!, 0);
  };
  const unit = "systemd-run --quiet --collect --unit=croft-bench";
  await site.on(to, `${unit} python3 -c '${sink}' ${address} ${device}; sleep 1`);
  try {
    const before = await spent();
    const bytes = Number(
      await site.on(from, `python3 -c '${source}' ${address} ${device} ${seconds}`),
    );
    const cpu = (await spent()) - before;
    return { megabits: (bytes * 8) / seconds / 1e6, cpuPerGigabyte: cpu / (bytes / 1e9) };
  } finally {
    await site.on(to, "systemctl stop croft-bench || true");
  }
}

/** CPU seconds that each daemon has used, from one line "NAME TICKS" per daemon. */
function cpuSeconds(text: string): Readonly<Record<string, number>> {
  const rows = text
    .trim()
    .split("\n")
    .map((line) => line.split(" ") as [string, string]);
  return Object.fromEntries(rows.map(([name, ticks]) => [name, Number(ticks) / 100]));
}

/** User and system ticks; Linux counts a hundred per second. @see proc(5), /proc/pid/stat */
const cost = `
for pair in tinc:tincd wireguard:wireguard-go; do
  pid=$(pgrep -o -x "$(echo "\${pair#*:}" | cut -c1-15)")
  echo "\${pair%:*} $(awk '{ print $14 + $15 }' "/proc/$pid/stat" 2>/dev/null || echo 0)"
done`;

/** Bound to the carrier's interface, so that answers leave through the one that is measured. */
const sink = `
import socket, sys
server = socket.socket()
server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
server.setsockopt(socket.SOL_SOCKET, 25, sys.argv[2].encode())
server.bind((sys.argv[1], 7778))
server.listen()
peer = server.accept()[0]
while peer.recv(1 << 20):
    pass
`;

const source = `
import socket, sys, time
peer = socket.socket()
peer.setsockopt(socket.SOL_SOCKET, 25, sys.argv[2].encode())
peer.connect((sys.argv[1], 7778))
end = time.time() + float(sys.argv[3])
sent = 0
while time.time() < end:
    sent += peer.send(b"x" * (1 << 16))
print(sent)
`;
