import { createSocket } from "node:dgram";
import type { Switch } from "./switch";

/**
 * Wakes a machine whose firmware and network card allow it. Nothing answers, so whether it worked shows only on the
 * machine itself.
 * @param network last address of the machine's network, which reaches all that is there
 * @see AMD, "Magic Packet Technology", publication 20213
 */
export function wakeOnLan(network: string, mac: string, port = 9): Switch {
  return {
    wakingCard: mac,
    on: () =>
      new Promise((resolve, reject) => {
        const socket = createSocket("udp4");
        const end = (error: Error | null) => {
          socket.close();
          if (error === null) resolve();
          else reject(error);
        };
        socket.once("error", end);
        socket.bind(() => {
          socket.setBroadcast(true);
          socket.send(magicPacket(mac), port, network, end);
        });
      }),
  };
}

function magicPacket(mac: string): Buffer {
  const address = Buffer.from(mac.replaceAll(":", ""), "hex");
  return Buffer.concat([Buffer.alloc(6, 0xff), ...Array.from({ length: 16 }, () => address)]);
}
