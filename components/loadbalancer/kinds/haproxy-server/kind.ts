import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import {
  balancerFacts,
  type BalancerFacts,
  READ,
  type ServerLine,
  serversIn,
} from "../../live/facts";
import type { HaproxyServerInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_server");
const REMOVE = script("remove_server");

async function apply(session: Session, inputs: HaproxyServerInputs, mode: "changed" | "always") {
  const { access, backend, server, address, port } = inputs;
  const vars = { backend, server, target: renderTarget(address, port), mode };
  await session.run(access, { text: APPLY, vars });
}

export const kind: Kind<HaproxyServerInputs> = {
  type: "croft:loadbalancer:Server",
  onChange: {
    access: "silent",
    backend: "replace",
    server: "replace",
    address: "update",
    port: "update",
    administration: "update",
  },

  id: ({ access, backend, server }) => `${access.host}:${backend}/${server}`,

  describe({ op, inputs: { access, backend, server, address, port } }) {
    const subject = onHost(access);
    if (op === "delete")
      return { subject, verb: "drain and remove", object: `${server} of ${backend}` };
    return {
      subject,
      verb: "route",
      object: `${backend} to ${server} at ${renderTarget(address, port)}`,
    };
  },

  async read(reader, declared) {
    const facts = balancerFacts(await reader.probe(declared.access, { text: READ }));
    const inputs = observeServer(declared, facts);
    return inputs === undefined ? undefined : { inputs };
  },

  create: (session, inputs) => apply(session, inputs, "changed"),

  // A state set through the runtime socket is in no file: only a new process forgets it.
  update: (session, _olds, news) => apply(session, news, "always"),

  async delete(session, { access, backend, server }) {
    await session.run(access, { text: REMOVE, vars: { backend, server } });
  },
};

/**
 * What follows the name in a "server" line.
 * @see HAProxy 2.6 Configuration Manual, chapter 4.2, server
 */
export function renderTarget(address: string, port: number): string {
  return `${bracketed(address)}:${port}`;
}

/**
 * The server as the balancer has it, from its own file, haproxy.cfg and the running process. If
 * they disagree, the value that differs from the declared one is shown. A server that is missing
 * from haproxy.cfg or from the running process is "absent".
 *
 * @returns undefined if no trace of it is left
 */
export function observeServer(
  declared: HaproxyServerInputs,
  facts: BalancerFacts,
): HaproxyServerInputs | undefined {
  const mine = (row: { backend: string; server: string }) =>
    row.backend === declared.backend && row.server === declared.server;
  const part = facts.parts.find(mine);
  const line = serversIn(facts.config ?? "").find(mine);
  const live = facts.servers?.find(mine);
  if (part === undefined && line === undefined && live === undefined) return undefined;

  const targets = [part, line].flatMap((row) => (row === undefined ? [] : [targetOf(row)]));
  if (live !== undefined) targets.push(live);
  const complete = part !== undefined && line !== undefined;
  const running = facts.servers === undefined ? "ready" : (live?.administration ?? "absent");
  return {
    ...declared,
    address: firstDifferent(
      declared.address,
      targets.map((target) => target.address),
    ),
    port: firstDifferent(
      declared.port,
      targets.map((target) => target.port),
    ),
    administration: complete ? running : "absent",
  };
}

/** The first value that differs from the expected one, if any. */
function firstDifferent<T>(expected: T, values: readonly T[]): T {
  return values.find((value) => value !== expected) ?? expected;
}

/**
 * Croft sets no options after the target. Any that are found count as part of the address, and so
 * as a difference.
 */
function targetOf({ rest }: ServerLine): { address: string; port: number } {
  const match = /^\[?([^\]\s]+?)\]?:(\d+)$/.exec(rest);
  return match === null
    ? { address: rest, port: 0 }
    : { address: match[1]!, port: Number(match[2]) };
}
