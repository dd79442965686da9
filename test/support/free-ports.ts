import { randomInt } from "node:crypto";
import { createServer } from "node:net";

/**
 * Different ports of the loopback interface that are free now, below the range from which the
 * kernel assigns ports. A server that is off for a while finds its port still free, and a client
 * that connects meanwhile is not connected to itself, which can happen in that range.
 * @see ip-sysctl of Linux, ip_local_port_range
 */
export async function freePorts(count: number): Promise<number[]> {
  const found = new Set<number>();
  while (found.size < count) {
    const port = randomInt(20_000, 32_768);
    if (await isFree(port)) found.add(port);
  }
  return [...found];
}

function isFree(port: number): Promise<boolean> {
  const server = createServer();
  return new Promise((resolve) => {
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
