import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

const name = "croft-outside";

/** Answers on the ports among its arguments, and prints where each connection arrived. */
const server = `
const listening = process.argv.slice(1).map((port) => new Promise((done) =>
  net.createServer((socket) => {
    console.log(socket.localAddress + ":" + port);
    socket.on("error", () => {}).end();
  }).listen(port, "0.0.0.0", done)));
Promise.all(listening).then(() => console.log("ready"));`;

/**
 * Test servers in a network namespace, to which the workstation has routes as it has to a real
 * site.
 */
export class OutsideWorld {
  /** "ADDRESS:PORT" of each connection so far. */
  readonly connections: string[] = [];
  private process?: ChildProcess;

  /** @param workstation its own address on the link */
  async start(workstation: string, addresses: readonly string[], ports: readonly number[]) {
    this.stop();
    const ip = (line: string) => execFileSync("ip", line.split(" "));
    ip(`netns add ${name}`);
    ip(`link add ${name} up type veth peer name eth0 netns ${name}`);
    ip(`address add ${workstation}/32 dev ${name}`);
    ip(`-n ${name} link set eth0 up`);
    for (const address of addresses) {
      ip(`-n ${name} address add ${address}/32 dev eth0`);
      ip(`route add ${address}/32 dev ${name}`);
    }
    ip(`-n ${name} route add default dev eth0`);
    const child = spawn("ip", ["netns", "exec", name, "node", "-e", server, ...ports.map(String)]);
    this.process = child;
    const lines = createInterface(child.stdout);
    await once(lines, "line");
    lines.on("line", (line) => this.connections.push(line));
  }

  stop(): void {
    this.process?.kill();
    execFileSync("sh", ["-c", `ip link delete ${name}; ip netns delete ${name}; :`], {
      stdio: "ignore",
    });
  }
}
