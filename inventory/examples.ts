import ipaddr from "ipaddr.js";
import type { Draft } from "./draft";
import type { Finding } from "./fault";
import { canonical, contains, lastAddress, type Network, parseNetwork } from "./network";
import { shown } from "./one-line";

const usual = { local: parseNetwork("192.168.1.0/24")!, mesh: parseNetwork("10.66.0.0/24")! };

/**
 * Users copy the schema's examples, which are not specific to a site. This adapts them to use a class that exists, and
 * addresses that no machine or other example has.
 */
export function withFittingExamples(findings: readonly Finding[], draft: Draft): Finding[] {
  const { classes = {}, peers = {}, mesh } = draft.inventory;
  const taken = new Set(
    [
      ...draft.hosts.flatMap((host) => [host.address, host.mesh]),
      ...Object.values(peers).map((peer) => peer?.mesh),
    ].map((address = "") => canonical(address)),
  );
  const freeIn = (network: Network) => (example: string) => {
    const free = addressesOf(network, example).find((address) => !taken.has(address)) ?? example;
    taken.add(free);
    return free;
  };
  const [className = "node"] = Object.hasOwn(classes, "node") ? [] : Object.keys(classes);
  const fitting = (example: string) =>
    example
      .replace(/\b192\.168\.1\.11\b/, freeIn(usual.local))
      .replace(/\b10\.66\.0\.[1-9]\d*/, freeIn(parseNetwork(mesh?.network ?? "") ?? usual.mesh))
      .replace("class: node", () => `class: ${shown(className)}`);
  return findings.map((finding) => ({
    ...finding,
    reason: finding.reason.replace(/; write (one|a line) like [^;]*$/, fitting),
  }));
}

/** Addresses for machines among the first 256 of a network, starting with the one that ends like the example. */
function addressesOf(network: Network, example: string): string[] {
  const start = Number(example.split(".").at(-1));
  const head = network.address.toByteArray().slice(0, -1);
  const reserved = [network.address, lastAddress(network)].map(String);
  return Array.from({ length: 256 }, (_, n) => ipaddr.fromByteArray([...head, (start + n) % 256]))
    .filter((address) => contains(network, address))
    .map(String)
    .filter((address) => !reserved.includes(address));
}
