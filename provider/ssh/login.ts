import { type AnyAuthMethod, type IdentityCallback, OpenSSHAgent, type ParsedKey } from "ssh2";
import type { Credentials } from "./credentials";
import type { Identity } from "./identity";

/**
 * sshd's default LoginGraceTime. An agent asks for its approvals one after another, so it covers
 * several hosts.
 */
export const APPROVAL_SECONDS = 120;

/**
 * The key that worked last time. It is offered first, because sshd 9.8 and later block a client
 * after several failed logins.
 */
const accepted = new WeakMap<Credentials, Identity>();

/**
 * Offers keys one by one, over as many connections as that takes: sshd disconnects after six
 * (MaxAuthTries).
 */
export class Login {
  private readonly untried: Identity[];
  private current: Identity | undefined;

  constructor(private readonly credentials: Credentials) {
    const first = accepted.get(credentials);
    this.untried = [...new Set([...(first ? [first] : []), ...credentials.identities])];
  }

  /** Whether the last connection has ruled out a key, and another one is left. */
  get canContinue(): boolean {
    return this.current !== undefined && this.untried.length > 0;
  }

  /**
   * ssh2's `authHandler` for one connection.
   * @param onSigning called when the agent may ask its user for an approval
   */
  handler(
    username: string,
    onSigning: () => void,
  ): (methodsLeft: unknown) => AnyAuthMethod | false {
    this.current = undefined;
    return (methodsLeft) => {
      if (methodsLeft === null) return { type: "none", username };
      this.current = this.untried.shift();
      if (this.current === undefined) return false;
      const { key, agent } = this.current;
      return agent === undefined
        ? { type: "publickey", username, key }
        : { type: "agent", username, agent: new AgentWithOneKey(agent, key, onSigning) };
    };
  }

  succeeded(): void {
    if (this.current) accepted.set(this.credentials, this.current);
  }
}

class AgentWithOneKey extends OpenSSHAgent {
  constructor(
    socket: string,
    private readonly key: ParsedKey,
    private readonly onSigning: () => void,
  ) {
    super(socket);
  }

  override getIdentities(done: IdentityCallback<ParsedKey>): void {
    done(undefined, [this.key]);
  }

  /** Only a signature still needs the agent's socket. */
  override getStream(...args: Parameters<OpenSSHAgent["getStream"]>): void {
    this.onSigning();
    super.getStream(...args);
  }
}

/** Whether the last login needed the agent, so that the next one may wait for an approval. */
export const usesAgent = (credentials: Credentials) =>
  accepted.get(credentials)?.agent !== undefined;
