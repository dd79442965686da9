import { architectures, roles } from "../../inventory/schema/host";
import { didYouMean } from "../../inventory/suggest";
import { parseLine, UsageError, yesOption } from "../command-line";
import type { NewHost } from "./files";

export const form = "[HOST=][USER@]ADDRESS[,ATTRIBUTE...]";

/**
 * A machine on the command line. Its `address` may be an alias in the SSH configuration, and its
 * `name` may be empty.
 */
export type Machine = Pick<
  NewHost,
  "name" | "address" | "user" | "architecture" | "roles" | "disks"
>;

export interface InitArgs {
  /** Name of the site and of its stack. */
  readonly site: string;
  /** Empty if none is named. */
  readonly machines: readonly Machine[];
  /** Whether the program is to be an index.ts. */
  readonly typescript: boolean;
  /** A destination, or "none". @default absent: the user is asked */
  readonly backups?: string;
  /** A receiver, or "none". @default absent: the user is asked */
  readonly alerts?: string;
  /** Whether the empty disks go to Ceph. @default absent: the user is asked, and --yes declines */
  readonly ceph?: boolean;
  /** An address, or "none". @default absent: the user is asked */
  readonly virtualIp?: string;
  /** That of the web apps, or "none". @default absent: the user is asked */
  readonly domain?: string;
  readonly dnsProvider?: string;
  readonly yes?: boolean;
}

/** The command line that only switches an existing project to TypeScript. */
export interface SwitchArgs {
  readonly typescript: true;
}

/** Parses one machine argument. @throws UsageError */
export function parseMachine(text: string): Machine {
  const [, name = "", user, address, rest = ""] =
    /^(?:([^=,]+)=)?(?:([^@,=]+)@)?([^,=@\s]+)(?:,(.*))?$/.exec(text) ?? [];
  if (address === undefined) throw new UsageError(`${text} is not a machine; write it as ${form}`);
  const given = rest.split(",").filter((attribute) => attribute !== "");
  const known: readonly string[] = [...roles, ...architectures];
  const invalid = given.find(
    (attribute) => !known.includes(attribute) && !attribute.startsWith("/dev/"),
  );
  if (invalid !== undefined)
    throw new UsageError(
      `${name || address}: ${invalid} is unknown; ${didYouMean(invalid, known)}`,
    );
  const architecture = architectures.find((architecture) => given.includes(architecture));
  return {
    name,
    address,
    ...(user === undefined ? {} : { user }),
    ...(architecture === undefined ? {} : { architecture }),
    roles: roles.filter((role) => given.includes(role)),
    disks: given.filter((attribute) => attribute.startsWith("/dev/")),
  };
}

/** @throws UsageError */
export function parseInit(line: readonly string[]): InitArgs | SwitchArgs {
  const { values, positionals } = parseLine(line, {
    typescript: { type: "boolean" },
    backups: { type: "string" },
    alerts: { type: "string" },
    ceph: { type: "string" },
    "virtual-ip": { type: "string" },
    domain: { type: "string" },
    "dns-provider": { type: "string" },
    ...yesOption,
  });
  const { typescript = false, backups, alerts, ceph, "virtual-ip": virtualIp, yes } = values;
  const { domain, "dns-provider": dnsProvider } = values;
  const [site, ...machines] = positionals;
  if (site === undefined && typescript) return { typescript };
  if (site === undefined || /[=@]/.test(site))
    throw new UsageError("the site's name is missing; write one like home");
  if (ceph !== undefined && ceph !== "yes" && ceph !== "no")
    throw new UsageError(`--ceph ${ceph}: write yes or no`);
  const parsed = machines.map(parseMachine);
  if (ceph !== undefined && parsed.some((machine) => machine.roles.length > 0))
    throw new UsageError(
      "--ceph is for proposed roles; with written ones, add `,storage` to each storage host",
    );
  return {
    site,
    machines: parsed,
    typescript,
    ...(backups && { backups }),
    ...(alerts && { alerts }),
    ...(ceph && { ceph: ceph === "yes" }),
    ...(virtualIp && { virtualIp }),
    ...(domain && { domain }),
    ...(dnsProvider && { dnsProvider }),
    ...(yes && { yes }),
  };
}
