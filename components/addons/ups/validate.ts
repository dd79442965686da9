import type { Draft, DraftHost } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import type { Site } from "#inventory/site";
import { didYouMean } from "#inventory/suggest";
import { type Listener, tcp } from "#inventory/validate/contract";
import type { ComponentFault } from "../../common/refuse";
import type { Secrets } from "../../common/secrets";
import {
  defaultDelays,
  defaultDriver,
  machineOf,
  nutPort,
  upsPasswordSetting,
  writingPort,
} from "./schema";

function isPowered({ inventory: { ups } }: Draft, { name, facing }: DraftHost): boolean {
  if (ups === undefined) return false;
  return name === ups.host || (ups.powers?.includes(name) ?? facing === "home");
}

export function upsListeners(draft: Draft, host: DraftHost): Listener[] {
  return [
    ...(draft.inventory.ups?.host === host.name ? tcp("the NUT server", nutPort) : []),
    ...(isPowered(draft, host) ? tcp("the UPS's shutdown", writingPort) : []),
  ];
}

export function upsFindings(draft: Draft): Finding[] {
  const { ups } = draft.inventory;
  if (ups === undefined) return [];
  return [
    ...sourceFindings(draft),
    ...unknownHost(draft, ups.host, ["ups", "host"]),
    ...(ups.powers ?? []).flatMap((name, n) => unknownHost(draft, name, ["ups", "powers", n])),
    ...optionFindings(draft),
  ];
}

function unknownHost({ hosts, isRefused }: Draft, name: string | undefined, path: Path): Finding[] {
  const names = hosts.map((host) => host.name);
  if (name === undefined || names.includes(name)) return [];
  if (isRefused(["hosts"]) || isRefused(["hosts", name])) return [];
  return [{ path, reason: `there is no host ${shown(name)}; ${didYouMean(name, names)}` }];
}

/** Either `host` or `server`, and only the fields that go with it. */
function sourceFindings(draft: Draft): Finding[] {
  const { inventory, hosts, isRefused } = draft;
  const ups = inventory.ups!;
  const has = (field: keyof typeof ups) => ups[field] !== undefined;
  const at = (field: string, reason: string) => ({ path: ["ups", field], reason });
  if (has("host"))
    return (["server", "user"] as const)
      .filter(has)
      .map((field) =>
        at(field, "is for an existing NUT server, but the UPS has a `host`; remove it"),
      );
  if (ups.server === undefined) {
    if (isRefused(["ups", "host"]) || isRefused(["ups", "server"])) return [];
    const reason = `is missing \`host\`, or \`server\` for an existing NUT server; add it like \`host: ${hosts[0]?.name ?? "pi1"}\``;
    return [{ path: ["ups"], reason }];
  }
  const machine = machineOf(ups.server);
  const own = hosts.find(
    (host) => isPowered(draft, host) && [host.name, host.address, host.mesh].includes(machine),
  );
  if (own !== undefined)
    return [
      at(
        "server",
        `${own.name} is one of the hosts that shut down; write \`host: ${own.name}\` instead`,
      ),
    ];
  // After a shutdown that the server knows nothing of, nobody would cut the power, and the hosts
  // would stay off.
  return (["driver", "port", "options", "shutdownAfter"] as const)
    .filter(has)
    .map((field) =>
      at(field, "is a setting of the NUT server itself; remove it, and set it there"),
    );
}

function optionFindings({ inventory }: Draft): Finding[] {
  const { options = {}, driver = defaultDriver } = inventory.ups!;
  const at = (name: string, reason: string) => ({ path: ["ups", "options", name], reason });
  const findings = Object.entries(options).flatMap(([name, value]) => {
    if (name === "driver" || name === "port")
      return at(name, `belongs in \`ups.${name}\`; remove it here`);
    if (!/^[a-z][\w.-]*$/i.test(name)) return at(name, "is not the name of an option; remove it");
    // NUT drops other characters.
    return /^[ -~]*$/.test(String(value))
      ? []
      : at(name, "has characters other than printable ASCII; remove it");
  });
  const delays = { ...defaultDelays, ...options };
  const [off, on] = [Number(delays.offdelay), Number(delays.ondelay)];
  // The driver does not warn. Some models need an `ondelay` of 0 or -1.
  if (driver !== defaultDriver || !(on > 0 && on <= off)) return findings;
  const field = "ondelay" in options ? "ondelay" : "offdelay";
  const reason = `the UPS may stay off, since \`ondelay\` (${on}) is not above \`offdelay\` (${off}); write \`ondelay: ${off + 60}\``;
  return [...findings, at(field, reason)];
}

export function upsPasswordFaults({ ups }: Site, secrets: Secrets): ComponentFault[] {
  if (ups === undefined || secrets.get(upsPasswordSetting) !== undefined) return [];
  const set = `npx croft secret set ${upsPasswordSetting}`;
  const reason =
    "server" in ups
      ? `has no password for the user ${ups.user} in the stack's configuration; run "${set}"`
      : `has no password for its NUT server in the stack's configuration; run "openssl rand -hex 32 | ${set}"`;
  return [{ path: "ups", reason }];
}
