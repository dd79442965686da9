import { Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent, type AgentOptions, type RequestOptions } from "node:https";
import { Slots } from "#provider/ssh/slots";
import { type Answer, exchange } from "./exchange";

/**
 * A preview reads hundreds of objects at once. Each further connection costs both ends a TLS
 * handshake.
 */
const maxConnections = 8;

/**
 * A few keep-alive connections to one server, for any number of requests. Close it, or they stay
 * open.
 */
export class Connections {
  private readonly agent: HttpAgent;
  private readonly slots = new Slots(maxConnections);
  private answers = 0;
  /** The latest failure during which the server answered no other request either. */
  private outage: Error | undefined;

  /** @param server "https://192.0.2.1:6443"; "http:" too */
  constructor(
    private readonly server: string,
    tls: AgentOptions,
  ) {
    const Agent = server.startsWith("https:") ? HttpsAgent : HttpAgent;
    this.agent = new Agent({ keepAlive: true, maxSockets: maxConnections, ...tls });
  }

  /**
   * One request, whose timeout begins when it gets a connection. In an outage, those that wait for
   * one fail together, instead of each after a timeout of its own.
   * @throws Error as `exchange` does
   */
  exchange(
    path: string,
    options: RequestOptions,
    milliseconds: number,
    body?: string,
  ): Promise<Answer> {
    const past = this.outage;
    return this.slots.use(async () => {
      options.signal?.throwIfAborted();
      if (this.outage && this.outage !== past) throw this.outage;
      const { agent, answers } = this;
      try {
        const answer = await exchange(
          `${this.server}${path}`,
          { ...options, agent },
          milliseconds,
          body,
        );
        this.answers += 1;
        return answer;
      } catch (error) {
        if (this.answers === answers && !options.signal?.aborted) this.outage = error as Error;
        throw error;
      }
    });
  }

  close(): void {
    this.agent.destroy();
  }
}
