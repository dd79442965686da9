import { LabSite } from "./site";

const stack = "mesh";

/** The section `mesh` without its network: what differs between the steps of a migration. */
export interface MeshConfig {
  readonly kind: "wireguard" | "tinc" | "both";
  readonly prefer?: "wireguard" | "tinc";
}

/** Three separate hosts and a laptop with a mesh and nothing else. */
export class MeshSite {
  readonly hosts = ["node1", "node2", "node-3"];

  private constructor(readonly site: LabSite) {}

  static async make(config: MeshConfig): Promise<MeshSite> {
    LabSite.declare(stack, meshInventory(config));
    return new MeshSite(await LabSite.bare(stack));
  }

  /** Removes the hosts and their inventory, also after {@link make} has failed. */
  static remove(): Promise<void> {
    return LabSite.remove(stack);
  }

  /** Declares another mesh without applying it. */
  declare(config: MeshConfig): void {
    LabSite.declare(stack, meshInventory(config));
  }

  /** Address in the mesh. */
  addressOf(host: string): string {
    return addresses[host]!;
  }

  on(host: string, text: string): Promise<string> {
    return this.site.on(host, text);
  }

  /** Output of a preview that is refused. @throws Error if it is not */
  async refusal(): Promise<string> {
    const done = await this.site.run("pulumi", ["preview", "--non-interactive"]);
    if (done.code === 0) throw new Error(`the preview was not refused\n${done.stdout}`);
    return `${done.stdout}\n${done.stderr}`;
  }

  /**
   * Opens a TCP connection from each host to the next one's mesh address, on which lines go back
   * and forth from now on.
   */
  async talk(): Promise<void> {
    for (const host of this.hosts) {
      const unit = "systemd-run --quiet --collect --unit";
      await this.on(host, `${unit}=croft-echo python3 -c '${echo}' ${addresses[host]}`);
    }
    for (const [index, host] of this.hosts.entries()) {
      const next = this.hosts[(index + 1) % this.hosts.length]!;
      const unit = "systemd-run --quiet --collect --unit=croft-talk";
      await this.on(host, `sleep 1; ${unit} python3 -c '${talk}' ${addresses[next]}`);
    }
  }

  /** Number of answered lines on each connection so far; undefined for a connection that broke. */
  async heard(): Promise<(number | undefined)[]> {
    const counts = this.hosts.map(async (host) => {
      // The file exists only from the first answer on.
      const said = await this.on(
        host,
        "systemctl is-active croft-talk; cat /run/croft-talk || echo 0",
      );
      const [state, count] = said.trim().split("\n");
      return state === "active" ? Number(count) : undefined;
    });
    return Promise.all(counts);
  }
}

const addresses: Readonly<Record<string, string>> = {
  node1: "10.75.0.11",
  node2: "10.75.0.12",
  "node-3": "10.75.0.13",
};

/** The site's inventory. */
export function meshInventory({ kind, prefer }: MeshConfig): string {
  const hosts = Object.entries(addresses).map(
    ([name, mesh], n) => `  ${name}: { class: box, address: 10.77.9.1${n}, mesh: ${mesh} }`,
  );
  return [
    `site: ${stack}`,
    "defaults: 2027",
    "classes:",
    "  box: { architecture: amd64 }",
    "hosts:",
    ...hosts,
    "peers:",
    "  laptop: { mesh: 10.75.0.100 }",
    "mesh:",
    `  kind: ${kind}`,
    ...(prefer === undefined ? [] : [`  prefer: ${prefer}`]),
    "  network: 10.75.0.0/24",
    "",
  ].join("\n");
}

/** Returns every line that it receives. */
const echo = `
import socket, sys, threading
server = socket.create_server((sys.argv[1], 7777))
def serve(peer):
    for line in peer.makefile("rb"):
        peer.sendall(line)
while True:
    threading.Thread(target=serve, args=(server.accept()[0],), daemon=True).start()
`;

/**
 * Exits, and its unit with it, if an answer is 20 seconds late or wrong. The count is renamed into
 * place, so that a reader never finds it empty.
 */
const talk = `
import os, socket, sys, time
peer = socket.create_connection((sys.argv[1], 7777), 20)
answers = peer.makefile("rb")
count = 0
while True:
    line = b"%d %s\\n" % (count, b"x" * 2000)
    peer.sendall(line)
    assert answers.readline() == line
    count += 1
    with open("/run/.croft-talk", "w") as counted:
        counted.write(str(count))
    os.replace("/run/.croft-talk", "/run/croft-talk")
    time.sleep(0.05)
`;
