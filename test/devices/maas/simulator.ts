/**
 * A simulator of MaaS 2.0, on 127.0.0.1. It speaks what Canonical documents and no more; no real
 * MaaS has been asked.
 * @see canonical.com/maas/docs, "API v2 reference" and "API login"
 */
import type { IncomingMessage } from "node:http";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { MaasMachine } from "#devices/maas/client";
import { serve } from "../simulators";

/** What happens to the machines themselves. */
export interface Hardware {
  /** Ends when the new system answers. @param userData for cloud-init */
  install(hostname: string, userData: string): Promise<void>;
  erase(hostname: string): Promise<void>;
  cutPower(hostname: string): Promise<void>;
}

const nothing: Hardware = {
  install: () => Promise.resolve(),
  erase: () => Promise.resolve(),
  cutPower: () => Promise.resolve(),
};

export class MaasSimulator {
  readonly key = "consumer:token:secr&t";
  readonly machines = new Map<string, MaasMachine>();
  /** By name, what cloud-init got. */
  readonly userData = new Map<string, string>();
  /** Machines whose installation fails. */
  readonly broken = new Set<string>();
  /** Why machines could not be installed or erased. */
  readonly failures: unknown[] = [];
  /** Whose disks were erased, and how: "opti1 quickly". */
  readonly erased: string[] = [];
  /** How long a power controller takes. The answer to a change waits for it. */
  controllerMilliseconds = 0;

  constructor(private readonly hardware = nothing) {}

  /** @returns the address that its users type */
  async start(): Promise<string> {
    const url = await serve((request, response) => {
      const answer = (code: number, body: unknown) =>
        response.writeHead(code).end(typeof body === "string" ? body : JSON.stringify(body));
      if (!this.isKnown(request)) return void answer(401, "Unrecognised signature: POST");
      this.answer(request).then(
        ([code, body]) => answer(code, body),
        (error: unknown) => answer(500, String(error)),
      );
    });
    return `${url}/MAAS`;
  }

  add(hostname: string, more: Partial<MaasMachine> = {}): void {
    const machine = {
      system_id: `id-${hostname}`,
      hostname,
      status_name: "Ready",
      distro_series: "",
      tag_names: [],
      ip_addresses: [],
      ...more,
    };
    this.machines.set(machine.system_id, machine);
  }

  /** The signature of a consumer without a secret, and all of it percent-encoded. */
  private isKnown({ headers: { authorization = "" } }: IncomingMessage): boolean {
    const [consumer, token, secret = ""] = this.key.split(":");
    const parameter = (name: string) =>
      decodeURIComponent(new RegExp(`[ ,]${name}="([^"]*)"`).exec(authorization)?.[1] ?? "");
    return (
      authorization.startsWith("OAuth ") &&
      parameter("oauth_signature_method") === "PLAINTEXT" &&
      parameter("oauth_consumer_key") === consumer &&
      parameter("oauth_token") === token &&
      parameter("oauth_signature") === `&${encodeURIComponent(secret)}` &&
      /^\d+$/.test(parameter("oauth_timestamp")) &&
      parameter("oauth_nonce") !== ""
    );
  }

  private async answer(request: IncomingMessage): Promise<[number, unknown]> {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://maas");
    if (pathname === "/MAAS/api/2.0/machines/" && request.method === "GET")
      return [200, [...this.machines.values()]];
    const type = request.headers["content-type"] ?? "";
    const body = new Response(new Uint8Array(await buffer(request)), {
      headers: { "Content-Type": type },
    });
    const form = await body.formData();
    const id =
      request.url === "/MAAS/api/2.0/machines/?op=allocate"
        ? String(form.get("system_id"))
        : (/^\/MAAS\/api\/2\.0\/machines\/([^/]+)\/$/.exec(pathname)?.[1] ?? "");
    const machine = this.machines.get(id);
    if (machine === undefined) return [404, "No Machine matches the given query."];
    const { hostname, status_name: state } = machine;
    switch (searchParams.get("op")) {
      case "allocate":
        if (state !== "Ready") return [409, "No available machine matches constraints"];
        this.become(id, { status_name: "Allocated" });
        break;
      case "deploy": {
        if (!["Ready", "Allocated"].includes(state))
          return [409, `Can't deploy a machine that is in the '${state}' state`];
        const userData = Buffer.from(String(form.get("user_data")), "base64").toString();
        this.userData.set(hostname, userData);
        const distro_series = String(form.get("distro_series"));
        this.become(id, { status_name: "Deploying", distro_series });
        const installed = this.broken.has(hostname)
          ? Promise.reject(new Error("broken"))
          : this.hardware.install(hostname, userData);
        this.follow(id, installed, ["Deployed", "Failed deployment"]);
        break;
      }
      case "release":
        if (["Ready", "Releasing"].includes(state)) break;
        if (form.get("erase") === "true") {
          this.erased.push(
            `${hostname} ${form.get("quick_erase") === "true" ? "quickly" : "fully"}`,
          );
          this.become(id, { status_name: "Disk erasing", distro_series: "" });
          this.follow(id, this.hardware.erase(hostname), ["Ready", "Failed disk erasing"]);
        } else {
          this.become(id, { status_name: "Releasing", distro_series: "" });
          this.follow(id, this.hardware.cutPower(hostname), ["Ready", "Releasing failed"]);
        }
        break;
      default:
        return [400, "Unrecognised operation"];
    }
    await sleep(this.controllerMilliseconds);
    return [200, this.machines.get(id)];
  }

  /** @param ends the machine's state after this has succeeded, and after it has failed */
  private follow(id: string, work: Promise<void>, [done, failed]: readonly [string, string]): void {
    work.then(
      () => this.become(id, { status_name: done }),
      (error: unknown) => {
        this.become(id, { status_name: failed });
        this.failures.push(error);
      },
    );
  }

  private become(id: string, more: Partial<MaasMachine>): void {
    this.machines.set(id, { ...this.machines.get(id)!, ...more });
  }
}
