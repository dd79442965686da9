import { createHash } from "node:crypto";
import type { Finding } from "../fault";
import { isMapping } from "../is-mapping";
import { contains, isLoopback, parseAddress, parseNetwork } from "../network";
import { ownValue } from "../source";

export type Keys = readonly string[];

/** The host in a URL, in "HOST:PORT" or in "NAME@HOST"; an address or name is returned as it is. */
export function hostIn(endpoint: string): string {
  if (parseAddress(endpoint)) return endpoint;
  const url = endpoint.includes("://") ? endpoint : `tcp://${endpoint}`;
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, "") : endpoint;
}

/**
 * An address at which nothing answers, in a network that is reserved for tests. It depends only on
 * the real one, so that other edits of the inventory do not change it. @see RFC 2544
 */
export function placeholderFor(host: string): string {
  const [third = 0, fourth = 0] = createHash("sha256").update(host).digest();
  return `198.18.${third}.${1 + (fourth % 254)}`;
}

/**
 * Edits a copy of an inventory for its twin, and records the changes. The inventory has not been
 * validated yet.
 */
export class TwinEditor {
  readonly value: unknown;
  readonly changes: Finding[] = [];

  /** @param network the twin's own, as a CIDR */
  constructor(
    inventory: unknown,
    private readonly network: string,
  ) {
    this.value = structuredClone(inventory);
  }

  get(...path: Keys): unknown {
    return path.reduce((at, key) => (isMapping(at) ? ownValue(at, key) : undefined), this.value);
  }

  /** Empty if there is no text at this path. */
  text(...path: Keys): string {
    const value = this.get(...path);
    return typeof value === "string" ? value : "";
  }

  /** The keys of a mapping, sorted. */
  keys(...path: Keys): string[] {
    const value = this.get(...path);
    return isMapping(value) ? Object.keys(value).sort() : [];
  }

  /** The paths that exist for a pattern like "hosts.*.power". */
  find(pattern: string): Keys[] {
    const descend = (paths: Keys[], step: string) =>
      paths.flatMap((path) =>
        this.keys(...path).flatMap((key) => ([key, "*"].includes(step) ? [[...path, key]] : [])),
      );
    return pattern.split(".").reduce(descend, [[]]);
  }

  /** Sets fields of a mapping, and removes those that are undefined. */
  set(path: Keys, fields: Readonly<Record<string, unknown>>): void {
    const mapping = this.get(...path);
    if (!isMapping(mapping)) return;
    for (const [key, value] of Object.entries(fields))
      if (value === undefined) delete mapping[key];
      else mapping[key] = value;
  }

  drop(path: Keys, cause?: string): void {
    this.set(path.slice(0, -1), { [path.at(-1)!]: undefined });
    const reason = `is left out of the twin${cause ? `, since ${cause}` : ""}`;
    this.changes.push({ path, reason, warning: true });
  }

  /** Records that `path` is replaced, and sets these fields beside it. */
  replace(path: Keys, by: string, fields: Readonly<Record<string, unknown>>): void {
    this.set(path.slice(0, -1), fields);
    this.changes.push({ path, reason: `is replaced in the twin by ${by}`, warning: true });
  }

  /** Whether an endpoint is in the twin's own network, as a test server is. */
  isInTwin(endpoint: string): boolean {
    return isIn(this.network, hostIn(endpoint));
  }

  /**
   * Whether an endpoint cannot lead out of the twin, which has its own mesh and its own cluster.
   */
  isInternal(endpoint: string): boolean {
    const host = hostIn(endpoint);
    const services = this.keys("releases").map(
      (release) => `${release}.${this.text("releases", release, "namespace") || release}`,
    );
    return (
      this.isInTwin(host) ||
      isLoopback(host) ||
      isIn(this.text("mesh", "network"), host) ||
      /\.svc(\.cluster\.local\.?)?$/.test(host) ||
      services.includes(host)
    );
  }
}

function isIn(cidr: string, host: string): boolean {
  const [network, address] = [parseNetwork(cidr), parseAddress(host)];
  return network !== undefined && address !== undefined && contains(network, address);
}
