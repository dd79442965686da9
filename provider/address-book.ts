import { inventoryOf, projectFolder } from "../inventory/project";
import type { Site } from "../inventory/site";
import { accessOf, type HostAccess } from "./access";
import type { HomeHosts } from "./ssh/outages";
import { standingOf } from "./ssh/standing";

/** How the current inventory says to reach each host, by host name. */
type Book = ReadonlyMap<string, HostAccess>;

interface StackEntry {
  readonly book: Book;
  /** Names of the hosts at home. */
  readonly atHome: readonly string[];
  readonly site?: Site;
}

/**
 * The current connection details of the hosts. A read happens before the Pulumi program runs and
 * gets the access from the state, whose address or host key may be outdated. So the inventory takes
 * precedence; the state counts only for hosts that have left it.
 */
export class AddressBook {
  private readonly stacks = new Map<string, Promise<StackEntry>>();
  /** Hosts that were stopped and are to be on again, and whether they are still off. */
  private readonly stillOff = new Map<string, Promise<boolean>>();

  constructor(
    private readonly folder = projectFolder(process.cwd()),
    private readonly overlay = process.env["CROFT_OVERLAY"],
  ) {}

  /** The value, with every access inside it taken from the stack's inventory. */
  async current<T>(urn: string, value: T): Promise<T> {
    return replaceAccess(value, (await this.entryOf(urn)).book);
  }

  /**
   * Like `current`, for use before this run has changed anything. A host that was stopped and is
   * now declared on counts as stopped while it does not answer, so that the run that switches it on
   * can start.
   * @param value from the state, or referring to hosts that were already read
   */
  async beforehand<T>(urn: string, value: T): Promise<T> {
    const { book } = await this.entryOf(urn);
    const adjusted = new Map(book);
    for (const { host, stopped } of accessesIn(value)) {
      const access = book.get(host);
      if (access === undefined || access.offline === true) continue;
      if (stopped === true && !this.stillOff.has(host)) this.stillOff.set(host, isOff(access));
      if (await this.stillOff.get(host))
        adjusted.set(host, { ...access, offline: true, stopped: true });
    }
    return replaceAccess(value, adjusted);
  }

  /** All hosts of the stack's inventory. */
  async hosts(urn: string): Promise<HostAccess[]> {
    return [...(await this.entryOf(urn)).book.values()];
  }

  /** Whether the stack's inventory has a host of this name. */
  async has(urn: string, host: string): Promise<boolean> {
    return (await this.entryOf(urn)).book.has(host);
  }

  /** The hosts that are switched off and on together, without those that are declared offline. */
  async homeHosts(urn: string): Promise<HomeHosts> {
    const { book, atHome, site } = await this.entryOf(urn);
    const stack = stackOf(urn);
    const hosts = atHome.map((name) => book.get(name)!).filter(({ offline }) => offline !== true);
    return { stack, hosts, reasons: (silent) => reasonsFor(silent, stack, site) };
  }

  private entryOf(urn: string): Promise<StackEntry> {
    const stack = stackOf(urn);
    let entry = this.stacks.get(stack);
    if (entry === undefined) {
      entry = this.load(stack);
      this.stacks.set(stack, entry);
    }
    return entry;
  }

  private async load(stack: string): Promise<StackEntry> {
    try {
      // Imported only when needed: it takes 0.1 s, which a run without a read can save.
      const { loadSite } = await import("../inventory/load.js");
      // Without the Pulumi program's full validation, a read could connect to an address that the
      // Pulumi program is about to reject.
      const { layers } = await import("../components/layers.js");
      const overlay = this.overlay === undefined ? {} : { overlay: this.overlay };
      const inventory = inventoryOf(this.folder, stack);
      const site = loadSite(layers, { stack, inventory, project: this.folder, ...overlay });
      const atHome = site.hosts.filter(({ facing }) => facing === "home").map(({ name }) => name);
      return { book: new Map(site.hosts.map((host) => [host.name, accessOf(host)])), atHome, site };
    } catch {
      // Not an error here: the Pulumi program reports every fault of the same file a moment later.
      return { book: new Map(), atHome: [] };
    }
  }
}

async function reasonsFor(
  silent: readonly string[],
  stack: string,
  site?: Site,
): Promise<readonly string[]> {
  if (site?.maas === undefined) return [];
  try {
    const { passwordsOf } = await import("../commands/device-passwords.js");
    const { reasonsOfMaas } = await import("../devices/maas/ask.js");
    return await reasonsOfMaas(
      site,
      stack,
      await passwordsOf(stack, { project: process.cwd(), env: process.env })("maas"),
      silent,
    );
  } catch {
    // The connection error is still reported, only without the details from MaaS.
    return [];
  }
}

/** Any other error is reported when the host is read. */
function isOff(access: HostAccess): Promise<boolean> {
  return standingOf(access).then(
    (standing) => standing === "silent",
    () => false,
  );
}

export function stackOf(urn: string): string {
  return /^urn:pulumi:([^:]+)::/.exec(urn)?.[1] ?? "";
}

/** Replaces every access inside a value by the book's entry for that host. */
export function replaceAccess<T>(value: T, book: Book): T {
  if (Array.isArray(value)) {
    return value.map((item: unknown) => replaceAccess(item, book)) as T;
  }
  if (typeof value !== "object" || value === null) {
    return value;
  }
  if (isAccess(value)) {
    const { jump } = value;
    // A host that has left the inventory may have a jump host that is still in it.
    const last = jump === undefined ? value : { ...value, jump: replaceAccess(jump, book) };
    return (book.get(value.host) ?? last) as T;
  }
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, replaceAccess(item as unknown, book)]),
  ) as T;
}

/** Every access inside a value, each host once. */
export function accessesIn(value: unknown): HostAccess[] {
  const found = new Map<string, HostAccess>();
  const visit = (item: unknown): void => {
    if (typeof item !== "object" || item === null) {
      return;
    }
    if (isAccess(item)) {
      found.set(item.host, item);
    } else {
      Object.values(item).forEach(visit);
    }
  };
  visit(value);
  return [...found.values()];
}

/** The same value without any access inside it. */
export function withoutAccess<T>(value: T): T {
  if (Array.isArray(value)) {
    return value.map((item: unknown) => withoutAccess(item)) as T;
  }
  if (typeof value !== "object" || value === null) {
    return value;
  }
  const kept = Object.entries(value).filter(
    ([, item]) => typeof item !== "object" || item === null || !isAccess(item as object),
  );
  return Object.fromEntries(kept.map(([key, item]) => [key, withoutAccess(item as unknown)])) as T;
}

function isAccess(value: object): value is HostAccess {
  return ["host", "address", "port", "user", "hostKey"].every((key) => key in value);
}
