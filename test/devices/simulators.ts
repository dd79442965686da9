/**
 * Simulators of switches, on this machine. They speak what the makers document and no more; no real
 * device has been asked.
 * @see shelly-api-docs.shelly.cloud, Gen2, Switch; tasmota.github.io, Commands, Power;
 * digital-loggers.com/rest.html
 */
import { createHash } from "node:crypto";
import { createServer, type IncomingMessage, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { afterFile } from "../support/cleanup";

/** Outlets by number, from 1, as they are labelled. */
export type Outlets = Record<number, boolean>;

/** Where a simulator listens, until the test file ends. */
export interface Place {
  readonly host: string;
  /** 0: any that is free. */
  readonly port: number;
}

/** @returns the device's address: "http://127.0.0.1:41234" */
export async function serve(
  listener: RequestListener,
  place: Place = { host: "127.0.0.1", port: 0 },
): Promise<string> {
  const server = createServer(listener);
  await new Promise<void>((done, fail) => server.once("error", fail).listen(place, done));
  afterFile(() => void server.close());
  return `http://${place.host}:${(server.address() as AddressInfo).port}`;
}

export function shellySimulator(outlets: Outlets): Promise<string> {
  return serve((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://device");
    const was_on = outlets[1];
    if (pathname === "/rpc/Switch.Set" && searchParams.get("id") === "0") {
      outlets[1] = searchParams.get("on") === "true";
      response.end(JSON.stringify({ was_on }));
    } else if (pathname === "/rpc/Switch.GetStatus" && searchParams.get("id") === "0") {
      response.end(JSON.stringify({ id: 0, source: "http", output: outlets[1], apower: 8.9 }));
    } else response.writeHead(404).end();
  });
}

/** Tasmota hangs up on other requests, unless its SetOption128 is on. */
export function isFromOwnPage({ headers, socket }: IncomingMessage): boolean {
  return headers.referer?.startsWith(`http://${socket.localAddress}`) ?? false;
}

export function tasmotaSimulator(outlets: Outlets): Promise<string> {
  return serve((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://device");
    const [command, value] = (searchParams.get("cmnd") ?? "").toLowerCase().split(" ");
    if (pathname !== "/cm") return void response.writeHead(404).end();
    if (!isFromOwnPage(request)) return void response.destroy();
    if (command !== "power") return void response.end('{"Command":"Unknown"}');
    if (value !== undefined) outlets[1] = value === "on";
    response.end(JSON.stringify({ POWER: outlets[1] ? "ON" : "OFF" }));
  });
}

/** Its user is "admin". @param switched called after each change of an outlet */
export function digitalLoggersSimulator(
  outlets: Outlets,
  password: string,
  place?: Place,
  switched?: (outlet: number, on: boolean) => void,
): Promise<string> {
  const md5 = (...parts: string[]) => createHash("md5").update(parts.join(":")).digest("hex");
  const isKnown = ({ headers, method = "", url = "" }: IncomingMessage) => {
    const parameter = (name: string) =>
      new RegExp(`[ ,]${name}="?([^",]*)`).exec(headers.authorization ?? "")?.[1] ?? "";
    const secret = md5("admin", "Power", password);
    const parts = [parameter("nonce"), parameter("nc"), parameter("cnonce"), parameter("qop")];
    return (
      parameter("nonce") === "n1" &&
      parameter("uri") === url &&
      parameter("response") === md5(secret, ...parts, md5(method, url))
    );
  };
  return serve((request, response) => {
    const relay = /^\/restapi\/relay\/outlets\/(\d+)\/state\/$/.exec(request.url ?? "")?.[1];
    const outlet = Number(relay) + 1;
    const change = request.method === "PUT";
    if (!isKnown(request)) {
      const challenge = 'Digest realm="Power", nonce="n1", algorithm=MD5, qop="auth"';
      response.writeHead(401, { "WWW-Authenticate": challenge }).end();
    } else if (outlets[outlet] === undefined) response.writeHead(404).end();
    else if (!change) response.end(JSON.stringify(outlets[outlet]));
    else if (request.headers["x-csrf"] === undefined) response.writeHead(403).end();
    else
      void text(request).then((body) => {
        outlets[outlet] = body === "value=true";
        switched?.(outlet, outlets[outlet]);
        response.writeHead(204).end();
      });
  }, place);
}
