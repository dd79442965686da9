import { z } from "zod";
import { quoted, shown } from "../one-line";
import { didYouMean } from "../suggest";
import { networkOf, parseAddress, parseNetwork } from "../network";

/**
 * The string types of an inventory. Each reports what is wrong with a value, and what to write
 * instead. Validation across fields is in inventory/validate.
 */

/** RFC 1123: a name that is valid for a host, a Kubernetes object and a Ceph filesystem. */
export const labelPattern = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/**
 * The label that a name comes closest to: "my-nas" for "My_NAS.lan". Undefined if there is none.
 */
export function labelLike(name: string): string | undefined {
  const label = name
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\..*|[\p{M}\p{C}']/gu, "")
    .replace(/[ _-]+/g, "-")
    .replace(/^-|-$/g, "");
  return labelPattern.test(label) && /[a-z]/.test(label) && !nonString.test(label)
    ? label
    : undefined;
}

/**
 * Why a name is not a DNS label, or would not be parsed as a string; undefined if it is valid.
 * @param taken names that must not be suggested instead
 */
export function labelReason(name: string, taken: readonly string[] = []): string | undefined {
  if (!labelPattern.test(name)) {
    const meant = labelLike(name);
    return meant === undefined || taken.includes(meant)
      ? `${quoted(name)} is not a DNS label; use up to 63 letters a-z, digits and - (not at the ends)`
      : `${quoted(name)} may have only a-z, digits and inner hyphens; write ${meant} wherever this name appears`;
  }
  return nonString.test(name)
    ? `"${name}" is a boolean, number or date in YAML 1.1, which some tools on the hosts use; choose another name`
    : undefined;
}

/**
 * Values that are not strings in YAML 1.1, which kubeadm and Ceph's orchestrator use.
 * Names of digits alone are quoted for them.
 */
const nonString =
  /^(y|yes|n|no|on|off|true|false|null|0x[0-9a-f]+|0b[01]+|\d+e\d+|\d{4}-\d\d?-\d\d?)$/;

/** A string for which `reason` returns nothing. */
export function text(reason: (value: string) => string | undefined) {
  return z.string().superRefine((value, context) => {
    const message = reason(value);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  });
}

export const dnsLabel = text(labelReason).meta({ pattern: labelPattern.source });

/** An enumeration, whose error suggests the closest value. */
export function oneOf<const Values extends readonly [string, ...string[]]>(values: Values) {
  return z.enum(values, {
    error: (issue) =>
      typeof issue.input === "string"
        ? `${quoted(issue.input)} is unknown; ${didYouMean(issue.input, values)}`
        : undefined,
  });
}

export const ipAddress = (example: string) =>
  text((value) =>
    parseAddress(value)
      ? undefined
      : `${shown(value)} is not an IP address; ${withoutPrefix(value) ?? `write one like ${example}`}`,
  );

/** What to write in place of an address with a prefix length. */
function withoutPrefix(value: string): string | undefined {
  const [, address = ""] = /^(.+)\/\d+$/.exec(value) ?? [];
  return parseAddress(address) ? `write only ${address}` : undefined;
}

const hostNamePattern =
  /^(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$/i;

export const addressOrName = text(addressReason);

export const domainName = text((value) =>
  addressReason(value) === undefined && parseAddress(value) === undefined
    ? undefined
    : `${shown(value)} is not a domain; write one like example.org or home.internal`,
);

/** The same for a host, whose user and port have fields of their own. */
export const sshAddress = text((value) => {
  const [, user, rest = value] = /^([^@]+)@(.*)$/.exec(value) ?? [];
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d+))?$/.exec(rest) ?? [];
  const address = bracketed ?? plain ?? rest;
  const more = [...(user ? [`user: ${user}`] : []), ...(port ? [`port: ${port}`] : [])];
  const reason = addressReason(value);
  if (reason === undefined || address === value || addressReason(address) !== undefined)
    return reason;
  const fields = [`address: ${address}`, ...more].join(" and ");
  return `${shown(value)} is more than an address; write ${fields}`;
});

function addressReason(value: string): string | undefined {
  if (parseAddress(value)) return undefined;
  // Many tools read a name that ends in a number as an address, and one that begins like an address
  // was meant as one.
  const numeric = /(^|\.)\d+$|^\d+\.\d+\./.test(value) || value.includes(":");
  return hostNamePattern.test(value) && !numeric
    ? undefined
    : `${shown(value)} is neither an IP address nor a host name; ${withoutPrefix(value) ?? "write one like 192.168.1.11 or nas.lan"}`;
}

export const network = (example: string) =>
  text((value) => {
    if (parseNetwork(value)) return undefined;
    const meant = networkOf(value);
    return meant === undefined
      ? `${shown(value)} is not a network; write an address and a prefix length, like ${example}`
      : `${shown(value)} is an address inside a network; write the network itself, ${meant}`;
  });

export const absolutePath = text((value) =>
  /^(\/[^/\p{Cc}]+)+$/u.test(value) && !/\/\.{1,2}(\/|$)/.test(value)
    ? undefined
    : `${shown(value)} is not a plain absolute path; write one like /srv/home, without "..", "//" or a final slash`,
);

/**
 * The path appears in systemd units and mount tables, and each escapes other characters
 * differently.
 */
export const mountPoint = text((value) => {
  const reason = absolutePath.safeParse(value).error?.issues[0]?.message;
  if (reason !== undefined) return reason;
  return /^[\w./-]+$/.test(value)
    ? undefined
    : `${shown(value)} has characters other than letters, digits, ".", "_" and "-"; write a path like /srv/home`;
});

export const relativePath = text((value) =>
  /^[^/\p{Cc}]+(\/[^/\p{Cc}]+)*$/u.test(value) && !/(^|\/)\.{1,2}(\/|$)/.test(value)
    ? undefined
    : `${shown(value)} is not a plain relative path; avoid "./", "..", "//" and a slash at either end`,
);

/** A port number, TCP or UDP. */
export const port = z.int().min(1).max(65535);

/**
 * Taken from the text itself, because the URL parser turns "http://192.168.1" into a URL of
 * 192.168.0.1.
 */
export function hostOf(url: string): string {
  return /^https?:\/\/(?:\[([^\]]*)\]|([^:/]*))/.exec(url)?.slice(1).join("") ?? "";
}

/** @param path whether the URL may have a path */
export function httpUrl(example: string, { path }: { readonly path: boolean }) {
  return text((value) => {
    // The parser accepts what a configuration file does not: spaces, missing slashes, an empty
    // query.
    const strict = /^https?:\/\/[^\s?#@\\"'`<>{}|^]+$/.test(value) && URL.canParse(value);
    // The value may contain a password, so the message does not repeat it.
    if (value.includes("@"))
      return `has a user or password, but an inventory holds no secrets; write one like ${example}`;
    if (!strict || new URL(value).port === "0" || !addressOrName.safeParse(hostOf(value)).success)
      return `${shown(value)} is not a base URL; write one like ${example}`;
    return path || new URL(value).pathname === "/"
      ? undefined
      : `${shown(value)} has a path, but images come from the root of a registry; write one like ${example}`;
  });
}

/** @param reason why a well-formed version is refused anyway; undefined if it is not */
export function version(
  pattern: RegExp,
  example: string,
  reason: (value: string) => string | undefined = () => undefined,
) {
  return text((value) => {
    if (pattern.test(value)) return reason(value);
    const bare = value.trim().replace(/^v/i, "");
    const meant = [bare, `v${bare}`].find((candidate) => pattern.test(candidate));
    if (meant !== undefined) return `${shown(value)} is invalid; write ${meant}`;
    const advice = /(^|\D)0\d/.test(value)
      ? "write its numbers without leading zeros"
      : /\d+\.\d+\.\d+/.test(value)
        ? "write only its three numbers"
        : "write all three numbers";
    return `${shown(value)} is invalid; ${advice}, as in ${example}`;
  }).meta({ pattern: pattern.source });
}

/**
 * Entries by name. The names are checked elsewhere, so that an invalid one does not hide faults
 * below it.
 */
export function named<Entry extends z.ZodType>(entry: Entry) {
  return z
    .record(z.string(), entry)
    .meta({ propertyNames: { type: "string", pattern: labelPattern.source } });
}
