import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { parseAddress } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import { didYouMean } from "../../inventory/suggest";

const finding = (reason: string, ...fields: string[]): Finding[] => [
  { path: ["mesh", ...fields], reason },
];

/** Faults of `mesh.endpoint`, and of the fields that go with it. */
export function endpointFindings(draft: Draft): Finding[] {
  const { inventory, hosts, isRefused } = draft;
  const { mesh = {} } = inventory;
  if (isRefused(["mesh", "endpoint"])) return [];
  if (mesh.endpoint === undefined)
    return (["endpointHost", "dynamicDns"] as const)
      .filter((field) => mesh[field] !== undefined)
      .flatMap((field) =>
        finding(
          "needs the router's public name; add `endpoint: home.example.org` to `mesh`, or remove this",
          field,
        ),
      );
  if (hosts.length > 0 && hosts.every(({ facing }) => facing === "internet"))
    return finding(
      "no host is at home, so the router could forward to none; remove it",
      "endpoint",
    );
  return [...hostFindings(draft), ...dynamicDnsFindings(draft)];
}

function hostFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const name = inventory.mesh?.endpointHost;
  if (name === undefined || isRefused(["hosts"]) || isRefused(["hosts", name])) return [];
  const atHome = hosts.filter(({ facing }) => facing === "home").map((host) => host.name);
  if (atHome.includes(name)) return [];
  return finding(
    `no host at home is called ${shown(name)}; ${didYouMean(name, atHome)}`,
    "endpointHost",
  );
}

function dynamicDnsFindings({ inventory, isRefused }: Draft): Finding[] {
  const { endpoint = "", dynamicDns } = inventory.mesh ?? {};
  if (dynamicDns === undefined) return [];
  if (parseAddress(endpoint))
    return finding(
      `${endpoint} is an address, but \`dynamicDns\` keeps a name current; write one like home.example.org`,
      "endpoint",
    );
  const { provider, username } = dynamicDns;
  if (provider === undefined || isRefused(["mesh", "dynamicDns", "username"])) return [];
  if ((provider === "duckdns") === (username === undefined)) return [];
  const reason =
    provider === "duckdns"
      ? "Duck DNS has only a token, which is the stack secret `dynamicDnsPassword`; remove this"
      : provider === "cloudflare"
        ? "is missing; write a line like `username: example.org`, with the name of the zone"
        : "is missing; write a line like `username: me@example.org`";
  return finding(reason, "dynamicDns", "username");
}
