/** The site of web/access.test.ts, and what stands in for the world around it. */
import { once } from "node:events";
import { createServer as createHttpServer, type RequestListener } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { stringify } from "yaml";
import { twinNetwork } from "#lab/twin/plan";
import { certifiedFor } from "../../support/certificate";
import { labImage } from "./images";
import { addressIn } from "./own-site";
import { LabSite } from "./site";

export const stack = "access";
export const domain = "apps.test";
export const { gateway } = twinNetwork(stack);
const at = (n: number) => addressIn(stack, n);
export const addresses = { router: at(2), gate: at(10), node: at(11), edge: at(20), phone: at(50) };

const app = (name: string, page: object) => ({
  image: labImage("visits"),
  environment: { VISITS_DIRECTORY: "/data", NODE_NAME: name },
  tmpfs: { "/data": "8Mi" },
  memory: "64Mi",
  page: { name, port: 8080, ...page },
});

/** Fields to add to sections, or to replace there. */
export interface Changes {
  readonly hosts?: object;
  readonly peers?: object;
  readonly neighbours?: object;
  readonly mesh?: object;
  readonly web?: object;
  readonly notes?: object;
}

/** A rented server as the load balancer, and two hosts at home. */
export function declare(changes: Changes = {}): void {
  const { edge, gate, node, router } = addresses;
  const box = (...roles: string[]) => ({ architecture: "amd64", roles });
  const inventory = {
    site: stack,
    defaults: 2027,
    domain: "home.test",
    classes: { box: box(), node: box("control-plane", "worker"), vps: box("load-balancer") },
    hosts: {
      edge: { class: "vps", address: edge, facing: "internet", mesh: "10.66.0.20" },
      gate: { class: "box", address: gate, behind: "home", mesh: "10.66.0.10" },
      node: { class: "node", address: node, behind: "home", mesh: "10.66.0.11" },
      ...changes.hosts,
    },
    peers: changes.peers ?? { phone: { mesh: "10.66.0.100" } },
    neighbours: changes.neighbours ?? { router: { address: router } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24", ...changes.mesh },
    dns: {},
    kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 3 },
    web: {
      domain,
      certificates: "own",
      from: "home",
      users: ["me", "guest"],
      pages: { echo: `http://${gate}:8070`, nas: `http://${gate}:8070` },
      fromInternet: ["echo"],
      logins: { echo: { except: ["/api"] } },
      ...changes.web,
    },
    releases: {
      photos: app("photos", {}),
      blog: app("blog", { from: "internet" }),
      notes: app("notes", { from: "internet", login: { except: ["/livez"] }, ...changes.notes }),
    },
  };
  LabSite.declare(stack, stringify(inventory, { aliasDuplicateObjects: false }));
}

/** Declares the phone and the router as hosts, so that the lab creates machines for them. */
export function declareAllMachines(): void {
  const host = (address: string, mesh: string) => ({ class: "box", address, mesh });
  const hosts = {
    phone: host(addresses.phone, "10.66.0.100"),
    router: host(addresses.router, "10.66.0.2"),
  };
  declare({ hosts, peers: {}, neighbours: {} });
}

/**
 * A web server that answers with what it was told about the user. At /auth, it is a service for
 * forward authentication that knows one cookie. @see authelia.com, "Proxy Authorization"
 */
export const echoServer = `
from http.server import *
class Echo(BaseHTTPRequestHandler):
    def do_GET(self):
        known = self.headers["Cookie"] == "session=me"
        if self.path != "/auth": self.send_response(200)
        elif known:
            self.send_response(200)
            self.send_header("Remote-User", "me")
        else:
            self.send_response(302)
            self.send_header("Location", "https://sso.${domain}/")
        self.end_headers()
        told = [self.headers[name] for name in ("Authorization", "Remote-User", "Remote_User")]
        self.wfile.write(" ".join(value or "-" for value in told).encode())
ThreadingHTTPServer(("", 8070), Echo).serve_forever()
`;

/**
 * Sends a datagram to every UDP port of an address, and prints the TCP ports that accept a
 * connection.
 */
export const tryAllPorts = `
import select, socket, sys
datagrams = socket.socket(type=socket.SOCK_DGRAM)
for first in range(1, 65536, 900):
    ports, waiting = {}, select.poll()
    for port in range(first, min(first + 900, 65536)):
        datagrams.sendto(b"x", (sys.argv[1], port))
        one = socket.socket()
        one.setblocking(False)
        one.connect_ex((sys.argv[1], port))
        ports[one.fileno()] = one, port
        waiting.register(one, select.POLLOUT)
    select.select([], [], [], 0.2)
    for number, event in waiting.poll(0):
        if event == select.POLLOUT: print(ports[number][1])
    for one, _ in ports.values(): one.close()
`;

/**
 * A provider of dynamic DNS with one account.
 * @see help.dyn.com, "Perform Update" and "Return Codes"
 */
export class DynDnsProvider {
  /** The addresses of names. */
  readonly records = new Map<string, string>();
  /** What it tells clients that their address is. */
  publicAddress = "198.51.100.1";
  readonly password = "it's a \\ ${HOME} #password";
  readonly identity = certifiedFor(gateway, -1, 30);

  private readonly update: RequestListener = ({ url, headers }, response) => {
    const { pathname, searchParams } = new URL(url!, "https://provider.test");
    const [hostname, myip] = [searchParams.get("hostname"), searchParams.get("myip")];
    if (pathname !== "/nic/update" || !hostname || !myip) return void response.end("notfqdn");
    if (headers.authorization !== `Basic ${btoa(`me:${this.password}`)}`)
      return void response.end("badauth");
    const code = this.records.get(hostname) === myip ? "nochg" : "good";
    this.records.set(hostname, myip);
    response.end(`${code} ${myip}`);
  };

  private readonly servers = [
    createServer({ cert: this.identity.certificate, key: this.identity.key }, this.update),
    createHttpServer((_, response) => response.end(this.publicAddress)),
  ];

  /** @returns the section `mesh.dynamicDns` */
  async start(): Promise<object> {
    await Promise.all(this.servers.map((server) => once(server.listen(0, gateway), "listening")));
    const [update, check] = this.servers.map((server) => (server.address() as AddressInfo).port);
    const provider = `https://${gateway}:${update}/nic/update`;
    return { provider, username: "me", checkIp: `http://${gateway}:${check}/` };
  }

  stop(): void {
    for (const server of this.servers) server.close();
  }
}
