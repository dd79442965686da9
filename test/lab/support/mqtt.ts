import { connect } from "node:net";

/** Only for less than 128 bytes, whose length is one byte. @see MQTT 3.1.1, chapter 2 */
function packet(type: number, ...parts: readonly (string | readonly number[])[]): Buffer {
  const body = parts.flatMap((part) =>
    typeof part === "string" ? [0, part.length, ...Buffer.from(part)] : part,
  );
  return Buffer.from([type, body.length, ...body]);
}

/**
 * Whether the broker at this address hands a message back to the client that has subscribed to it
 * and sent it.
 */
export function brokerAnswers(
  host: string,
  seconds = 2,
  login: readonly [user: string, password: string] | [] = [],
): Promise<boolean> {
  const flags = login.length > 0 ? 0xc2 : 0x02;
  const message = packet(0x30, "croft/test", "hello");
  const socket = connect({ host, port: 1883, signal: AbortSignal.timeout(seconds * 1000) });
  socket.write(
    Buffer.concat([
      packet(0x10, "MQTT", [4, flags, 0, 60], "", ...login),
      packet(0x82, [0, 1], "croft/test", [0]),
      message,
    ]),
  );
  let heard = Buffer.alloc(0);
  return new Promise((resolve) => {
    socket.on("data", (bytes: Buffer) => {
      heard = Buffer.concat([heard, bytes]);
      if (heard.includes(message) && socket.writable) socket.end(packet(0xe0));
    });
    socket.on("error", () => undefined).on("close", () => resolve(heard.includes(message)));
  });
}
