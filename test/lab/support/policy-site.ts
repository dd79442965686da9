/**
 * Releases on the control plane `solo` and on a worker, and the connections between them that
 * network policies admit and drop.
 */
import { expect } from "vitest";
import { quote } from "#provider/shell-file";
import { connections, server } from "./connections";
import { labImage } from "./images";
import type { LabSite } from "./site";

/** Their addresses at home. */
export interface Nodes {
  readonly solo: string;
  readonly guest: string;
}

const nas = "192.168.77.5";
/** @see RFC 5737 */
const internet = "203.0.113.10";

/**
 * Shell texts for the two nodes, which make `solo` the NAS and the internet too. A reboot undoes
 * them.
 */
export const surroundings = ({ solo }: Nodes) => ({
  solo: `for it in ${nas} ${internet}; do ip address replace $it dev lo; done`,
  guest: `for it in ${nas} ${internet}; do ip route replace $it via ${solo}; done
    printf %s ${quote(server)} >/run/serve.pl && systemd-run --quiet perl /run/serve.pl 8099`,
});

export const serving = (host: string, ...ports: number[]) => ({
  image: labImage("flannel"),
  entrypoint: ["perl", "/serve.pl", ...ports.map(String)],
  files: { "/serve.pl": server },
  memory: "128Mi",
  ports,
  host,
});

/** The release `portal` admits every request with a cookie. */
export const forwardAuth = { url: "http://portal.portal.svc:8080/" };

export const policyReleases = (worker: string) => ({
  blog: {
    programs: { blog: serving(worker, 8080), cache: serving(worker, 8080) },
    page: { name: "blog", port: 8080, from: "internet" },
    networkPolicy: { to: [nas] },
  },
  wiki: {
    ...serving(worker, 8080),
    page: { name: "wiki", port: 8080, login: {} },
  },
  db: {
    ...serving(worker, 8080, 9090),
    expose: { port: 9090 },
    networkPolicy: { from: ["blog", "hub"] },
  },
  portal: {
    ...serving(worker, 8080),
    page: { name: "portal", port: 8080, from: "internet" },
    environment: { STATUS: "401" },
    networkPolicy: { toWebApps: true },
  },
  far: serving("solo", 8080),
  hub: { ...serving("solo", 8099), network: "host", user: 1000 },
});

/**
 * Connections that the policies admit, and those that they drop, by the release that opens them.
 */
const targets = (
  { solo, guest }: Nodes,
  linkLocal: string,
): Record<string, Record<"open" | "dropped", Record<string, string>>> => ({
  blog: {
    open: {
      "its own second pod": "cache:8080",
      "itself, by its Service": "blog:8080",
      "a release that names it": "db.db:8080",
      "the internet": `${internet}:8099`,
      "an address in `to`": `${nas}:8099`,
    },
    dropped: {
      "a release on its node": "wiki.wiki:8080",
      "that release's link-local address": `${linkLocal}%eth0:8080`,
      "a release on another node": "far.far:8080",
      "the home network": `${solo}:8099`,
      "the mesh": "10.66.0.1:8099",
      "its own node": `${guest}:8099`,
      "the web apps": `${solo}:443`,
      "the API": "kubernetes.default:443",
    },
  },
  portal: {
    open: {
      "the web apps": `${solo}:443`,
    },
    dropped: { "the home network": `${solo}:8099`, "an exposed port": "db.db:9090" },
  },
  wiki: {
    open: {
      "the home network": `${solo}:8099`,
      "its own node": `${guest}:8099`,
      "the web apps": `${solo}:443`,
      "an exposed port": "db.db:9090",
    },
    dropped: { "a release that does not name it": "db.db:8080", "a public one": "blog.blog:8080" },
  },
  far: {
    open: { "an exposed port": "db.db:9090" },
    dropped: { "a release that does not name it": "db.db:8080" },
  },
  hub: {
    open: { "a release that names it": "db.db:8080" },
    dropped: { "a release that does not name it": "wiki.wiki:8080" },
  },
});

export const patiently = { timeout: 300_000, interval: 1000 };

/** @param others what becomes of the connections that the policies forbid */
export async function expectConnections(
  site: LabSite,
  nodes: Nodes,
  others: "dropped" | "open",
  only = /./,
): Promise<void> {
  const addresses = () =>
    site.on("workstation", "kubectl -n wiki exec deployment/wiki -- ip -6 address show dev eth0");
  await expect.poll(addresses, patiently).toContain("fe80:");
  const linkLocal = /fe80:[\w:]+/.exec(await addresses())![0];
  const chosen = Object.entries(targets(nodes, linkLocal)).filter(([release]) =>
    only.test(release),
  );
  const all = (some: object, result: string) =>
    Object.fromEntries(Object.keys(some).map((name) => [name, result]));
  const tried = () =>
    Promise.all(
      chosen.map(async ([release, { open, dropped }]) => [
        release,
        await connections(site, release, { ...open, ...dropped }),
      ]),
    );
  await expect
    .poll(tried, patiently)
    .toEqual(
      chosen.map(([release, { open, dropped }]) => [
        release,
        { ...all(open, "open"), ...all(dropped, others) },
      ]),
    );
}
