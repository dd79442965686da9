/** What is healthy by itself and wrong together with something else. */
import { namesOf } from "#components/common/health-topic";
import type { Role } from "#inventory/site";
import { rows, words } from "#provider/text";
import { DAY_MILLISECONDS, dayOf, type Hazard, type Seen } from "./hazard";

/** Hosts whose systems are copies of one disk. */
export function sharedMachineIds(all: readonly Seen[]): Hazard[] {
  return sharing(all, ({ facts }) => facts["machine_id"]).map(([, copies]) => ({
    subject: namesOf(copies),
    problem:
      "they have the same /etc/machine-id, as copies of one disk do: a router may give them the same address",
    advice:
      "on all but one, run `rm -f /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup` and reboot; " +
      "first see that the router reserves their addresses by MAC",
  }));
}

/** Roles whose hosts stand in for each other. */
const REDUNDANT: readonly Role[] = ["control-plane", "storage", "load-balancer"];

/**
 * A new kernel reaches all hosts on the same day. With "now", they restart within the hour in which
 * apt's timer runs.
 */
export function jointRestarts(all: readonly Seen[]): Hazard[] {
  return sharing(all, ({ facts }) => facts["restarts_at"]).flatMap(([at, hosts]) => {
    const roles = REDUNDANT.filter(
      (role) => hosts.filter(({ host }) => host.roles.includes(role)).length > 1,
    );
    if (roles.length === 0) return [];
    const when = at.includes(":") ? `at ${at}` : "after the same update";
    return {
      subject: namesOf(hosts.filter(({ host }) => roles.some((role) => host.roles.includes(role)))),
      problem: `unattended-upgrades restarts them ${when}, though they stand in for each other (${roles.join(", ")})`,
      advice:
        'in /etc/apt/apt.conf.d, give each another Automatic-Reboot-Time, or set Automatic-Reboot to "false" and use `npx croft patch`',
    };
  });
}

/** An address with a lifetime is a lease. Those that keepalived or a person adds have none. */
export function twoLeases({ host, facts }: Seen): Hazard[] {
  const leases = rows(facts["leases"]).map((row) => {
    const [, device, , address = ""] = words(row);
    return { device, address: address.split("/")[0] };
  });
  return sharing(leases, ({ device }) => device).map(([device, same]) => ({
    subject: host.name,
    problem: `${device} has leased ${same.map(({ address }) => address).join(" and ")}: two DHCP clients seem to manage it, and either may change its address and routes`,
    advice: `\`pgrep -a 'dhclient|dhcpcd|NetworkManager|systemd-network'\` lists them: disable all but the one that gets ${host.address}, and reboot`,
  }));
}

/** Long enough for somebody who looks once a month. */
const WARNING_DAYS = 45;

/**
 * Passwords age even where nobody types them, and nothing warns a client that logs in by key. A day
 * that has passed evidently does not count on this host, which has accepted the login.
 */
export function endingLogin({ host, facts }: Seen, now: Date): Hazard[] {
  const [changed = NaN, maximum = NaN, end = NaN] = (facts["ageing"] ?? "")
    .split(":")
    .map((days) => (/^\d+$/.test(days) ? Number(days) : NaN));
  const today = Math.floor(now.getTime() / DAY_MILLISECONDS);
  return [
    { what: "password", day: changed + maximum, option: "--maxdays" },
    { what: "account", day: end, option: "--expiredate" },
  ]
    .filter(({ day }) => day >= today && day <= today + WARNING_DAYS)
    .map(({ what, day, option }) => ({
      subject: host.name,
      problem: `the ${what} of ${host.user} expires on ${dayOf(day * DAY_MILLISECONDS)}, which locks Croft out although it has a key`,
      advice: `run \`chage ${option} -1 ${host.user}\` there`,
    }));
}

/** The keys that several items have, each with these items. An empty key is none. */
function sharing<T>(items: readonly T[], keyOf: (item: T) => string | undefined): [string, T[]][] {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (key) groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return [...groups].filter(([, group]) => group.length > 1);
}
