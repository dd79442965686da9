import { randomBytes } from "node:crypto";
import { send } from "../http";

/**
 * MaaS answers a change only when it has reached the machine's power controller, and is slow to
 * list while it installs.
 */
const TIMEOUT_SECONDS = { list: 60, change: 240 };

/** A machine, as MaaS describes it. */
export interface MaasMachine {
  readonly system_id: string;
  readonly hostname: string;
  /** "Ready", "Deploying", "Deployed", "Failed deployment". */
  readonly status_name: string;
  /** "noble"; "" for one that has no system. */
  readonly distro_series: string;
  readonly tag_names: readonly string[];
  readonly ip_addresses: readonly string[];
}

/**
 * Client for version 2.0 of the MaaS REST API.
 * @see canonical.com/maas/docs, "API v2 reference" and "API login"
 */
export class MaasClient {
  private readonly base: string;

  /**
   * @param url "http://192.168.1.2:5240/MAAS"
   * @param key "CONSUMER:TOKEN:SECRET", from the user's preferences in MaaS
   */
  constructor(
    url: string,
    private readonly key: string,
  ) {
    if (!/^[^\s:]+:[^\s:]+:[^\s:]+$/.test(key))
      throw new Error("a MaaS API key has three parts separated by colons; copy all of it");
    this.base = `${url}/api/2.0/`;
  }

  async machines(): Promise<readonly MaasMachine[]> {
    return (await (await this.call("machines/", TIMEOUT_SECONDS.list)).json()) as MaasMachine[];
  }

  /**
   * Deploys a machine that is ready. Returns once the deployment has started.
   * @param userData for cloud-init
   */
  async deploy(id: string, ubuntu: string, userData: string): Promise<void> {
    const user_data = Buffer.from(userData).toString("base64");
    await this.act(`${encodeURIComponent(id)}/?op=deploy`, { distro_series: ubuntu, user_data });
  }

  /** Allocates a machine that is ready. */
  async allocate(id: string): Promise<void> {
    await this.act("?op=allocate", { system_id: id });
  }

  /** Powers a machine off and releases it. Returns once the release has started. */
  async release(id: string, disks: "erase" | "keep"): Promise<void> {
    // Both ends of each disk. Overwriting all of it takes hours.
    const fields = disks === "erase" ? { erase: "true", quick_erase: "true" } : {};
    await this.act(`${encodeURIComponent(id)}/?op=release`, fields);
  }

  private async act(path: string, fields: Record<string, string>): Promise<void> {
    const body = new FormData();
    for (const [name, value] of Object.entries(fields)) body.append(name, value);
    await this.call(`machines/${path}`, TIMEOUT_SECONDS.change, { method: "POST", body });
  }

  private async call(path: string, seconds: number, request: RequestInit = {}): Promise<Response> {
    const headers = { Authorization: authorization(this.key), Accept: "application/json" };
    const answer = await send(this.base + path, { ...request, headers }, seconds);
    if (answer.ok) return answer;
    const { host } = new URL(this.base);
    if (answer.status === 401) throw new Error(`MaaS at ${host} refuses the API key`);
    const body = (await answer.text()).trim().slice(0, 300);
    throw new Error(`MaaS at ${host} answers ${answer.status}: ${body || answer.statusText}`);
  }
}

/**
 * MaaS gives consumers no secret, so that the signature begins with its separator.
 * @see RFC 5849, 3.4.4 and 3.5.1
 */
function authorization(key: string): string {
  const [consumer = "", token = "", secret = ""] = key.split(":");
  const fields = {
    oauth_version: "1.0",
    oauth_signature_method: "PLAINTEXT",
    oauth_consumer_key: consumer,
    oauth_token: token,
    oauth_signature: `&${encodeURIComponent(secret)}`,
    oauth_timestamp: String(Math.floor(Date.now() / 1000)),
    oauth_nonce: randomBytes(8).toString("hex"),
  };
  const quoted = Object.entries(fields).map(
    ([name, value]) => `${name}="${encodeURIComponent(value)}"`,
  );
  return `OAuth ${quoted.join(", ")}`;
}
