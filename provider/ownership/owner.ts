/** Decides whose a host is, and words the refusal. */
import { printable } from "../../inventory/one-line";
import { command } from "../../inventory/suggest";
import type { HostAccess } from "../access";
import type { StackState, StateResource } from "../stack-state";
import { sha256 } from "../text";
import type { HostRecord } from "./record";

/** Has the user's consent to take hosts from another stack: "nuc:3f9a12cd,nas:77b0e4a1". */
export const takeOverVariable = "CROFT_TAKE_OVER";

/**
 * The moment of a site's first run, to the nanosecond. The engine saves it before any host is
 * touched, and every later state of the site has it, also one of an older Croft, or one that was
 * renamed or imported. A `destroy` ends it.
 * @returns "" for an empty state
 */
export const identityOf = ({ resources }: StackState): string =>
  resources.find(({ type }) => type === "pulumi:pulumi:Stack")?.created ?? "";

/** The resources that stand for the state's hosts. */
export const machinesIn = ({ resources }: StackState): StateResource[] =>
  resources.filter(({ type }) => type === "croft:host:Machine");

export const accessOfMachine = ({ inputs }: StateResource) => inputs!["access"] as HostAccess;

/** A host, and what it says about its owner. */
export interface RecordedHost {
  readonly access: HostAccess;
  readonly record: HostRecord;
}

/**
 * Whether the stack with this state has set the host up. One without an identity is recognised by
 * its key or its address.
 */
export function isOwn(state: StackState, { access, record }: RecordedHost): boolean {
  if (!record.isInUse) return false;
  if (record.run?.identity !== undefined) return record.run.identity === identityOf(state);
  return machinesIn(state)
    .map(accessOfMachine)
    .some(
      ({ hostKey, address, port }) =>
        hostKey === access.hostKey || (address === access.address && port === access.port),
    );
}

/**
 * It holds for one machine and its present owner, so a variable that stays in a shell takes nothing
 * else.
 */
const consentFor = ({ access, record }: RecordedHost): string =>
  `${access.host}:${sha256(`${access.hostKey.split(" ")[1]} ${record.run?.identity ?? ""}`).slice(0, 8)}`;

/** Whether another stack has the host, and the user has not consented to taking it over. */
export const isForeign = (state: StackState, host: RecordedHost, env: NodeJS.ProcessEnv): boolean =>
  host.record.isInUse &&
  !isOwn(state, host) &&
  !(env[takeOverVariable] ?? "").split(",").includes(consentFor(host));

/** "2026-12-01 10:00:00 UTC" */
export const utcText = (time: string) => `${time.slice(0, 19).replace("T", " ")} UTC`;

/** "the stack home of /home/me/datacentre, which last ran at 2026-12-01 10:00:00 UTC on laptop" */
export function describeOwner({ run }: HostRecord): string {
  const owner = run?.stack
    ? `the stack ${run.stack} of ${run.folder}`
    : "a stack of an older Croft";
  if (run === undefined) return `${owner}, or has lost the record of its stack`;
  return printable(`${owner}, which last ran at ${utcText(run.startedAt)} on ${run.workstation}`);
}

/** @param hosts those that are foreign */
export function describeRefusal(stack: string, hosts: readonly RecordedHost[]): string {
  const consents = hosts.map(consentFor).join(",");
  return [
    ...hosts.map(({ access, record }) => `${access.host} belongs to ${describeOwner(record)}.`),
    `This stack, ${stack}, does not have that stack's state, and so changes no host. Choose one of these:`,
    "  - For a second site, write other machines into its inventory.",
    `  - If it is the same site, get its state with \`${command("restore", `state --stack ${stack}`)}\` or \`pulumi stack import\`.`,
    "  - To move a host here, remove it from the inventory of its stack and run `pulumi up` there, or destroy that stack.",
    "  - If that state is lost, the machine is a clone, or it was off at a `destroy`, take it over. The other stack loses it, and it",
    `    gets this stack's keys. Name only the hosts that you mean: export ${takeOverVariable}=${consents}`,
    "See docs/concepts/state.md#a-host-belongs-to-one-stack",
  ].join("\n");
}
