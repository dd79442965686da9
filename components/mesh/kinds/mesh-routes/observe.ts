import type { Answer } from "#provider/kind";
import { meshInterfaces } from "../../live/names";
import type { MeshRoutesInputs } from "./resource";
import { rulesInto } from "./rules";

/** The routes into the network as the host has them; undefined when there is none. */
export function observeRoutes(
  declared: MeshRoutesInputs,
  { facts }: Answer,
): MeshRoutesInputs | undefined {
  const { network, source, roaming } = declared;
  // The kernel adds these for the IPv6 addresses of its interfaces.
  const routes = lines(facts["routes"]).filter(
    (route) => !/ proto kernel .*metric 256/.test(route),
  );
  const ofRoaming = (route: string) =>
    roaming.includes(route.split(/[ /]/)[0]!) &&
    declared.carriers.includes(valueAfter(route, "dev"));
  const ofNetwork = routes.filter((route) => route.startsWith(`${network} `));
  const carriers = inOrder(
    ofNetwork.map((route) => [valueAfter(route, "dev"), valueAfter(route, "metric")]),
  );
  const files = lines(facts["files"]);
  if (routes.length === 0 && files.length === 0) return undefined;
  return {
    ...declared,
    source:
      ofNetwork.map((route) => sourceOf(route, source)).find((src) => src !== source) ?? source,
    carriers,
    services: observeServices(declared, carriers, lines(facts["services"])),
    atBoot: observeFiles(files),
    exceptions: [
      ...routes.filter((route) => !ofNetwork.includes(route) && !ofRoaming(route)),
      ...rulesInto(network, lines(facts["rules"])),
      ...strayAddresses(lines(facts["addresses"])),
    ].sort(),
  };
}

/**
 * Addresses of the mesh on other interfaces than its carriers. The host then answers itself in
 * place of the member.
 * @param found rows of "ADDRESS INTERFACE"
 */
function strayAddresses(found: readonly string[]): string[] {
  const carriers: readonly string[] = Object.values(meshInterfaces);
  return found
    .map((row) => row.split(" ") as [string, string])
    .filter(([, device]) => !carriers.includes(device))
    .map(([address, device]) => `address ${address} on ${device}`);
}

/** "ADDRESS INTERFACE" of such an exception; undefined for others. */
export function parseAddress(exception: string): string | undefined {
  const [, address, device] = /^address (\S+) on (\S+)$/.exec(exception) ?? [];
  return address === undefined ? undefined : `${address} ${device}`;
}

/** The service network, without the note that a read may add. */
export function routedServices({ services }: Pick<MeshRoutesInputs, "services">): string {
  return /^\S+\/\d+/.exec(services)?.[0] ?? "";
}

/**
 * Services must take the same carriers as the mesh. If not, says which they take, or that they have
 * no route.
 */
function observeServices(
  declared: MeshRoutesInputs,
  carriers: readonly string[],
  routes: readonly string[],
): string {
  const services = routedServices(declared);
  if (services === "") return "";
  const through = inOrder(
    routes.map((route) => [valueAfter(route, "dev"), valueAfter(route, "metric")]),
  );
  if (through.join() === carriers.join()) return services;
  return through.length === 0 ? "no route" : `${services} through ${through.join(", ")}`;
}

/**
 * The carriers after the next boot, in order, from rows of "NAME METRIC". A wrong metric is noted.
 */
function observeFiles(files: readonly string[]): string[] {
  const entries = files.map((file) => {
    const [name = "", ...metric] = file.split(" ");
    return [name, metric.join(" ")] as const;
  });
  // As `apply_routes` sets them.
  const metricAt = (index: number) => String(100 * (index + 1));
  return byMetric(entries).map(([name, metric], index) =>
    metric === metricAt(index) ? name : `${name} with metric "${metric}"`,
  );
}

/** An IPv6 route without a source uses its interface's own address. */
function sourceOf(route: string, own: string): string {
  const source = valueAfter(route, "src");
  return source === "" && own.includes(":") ? own : source;
}

/** The value after a keyword in a line of `ip route`. */
function valueAfter(route: string, key: string): string {
  return new RegExp(` ${key} (\\S+)`).exec(route)?.[1] ?? "";
}

type Metric = readonly [carrier: string, metric: string];

function inOrder(carriers: readonly Metric[]): string[] {
  return byMetric(carriers).map(([name]) => name);
}

/** What is not a number counts as 0, like a missing metric. */
function byMetric(carriers: readonly Metric[]): Metric[] {
  const rank = ([, metric]: Metric) => Number(metric) || 0;
  return [...carriers].sort((a, b) => rank(a) - rank(b));
}

/** A route with several next hops, which `ip` prints on lines of their own, becomes one line. */
function lines(text = ""): string[] {
  return text
    .replace(/\s*\n\s*(?=nexthop )/g, " ")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
}
