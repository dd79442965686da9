import { awaitsEnd, waitsFor } from "./compose/service";
import type { Member } from "./members";
import { placeOneShots } from "./one-shots";

const vpnImage = /vpn|gluetun|wireguard|tailscale|nordlynx|zerotier|netbird/;

/** Turns the services that run to their end into init containers. */
export function withJobs(members: readonly Member[], release: string): Member[] {
  const ranked = [...members].sort((left, right) => rank(left, release) - rank(right, release));
  const placed = placeOneShots(ranked);
  const waiting = (job: Member) =>
    members.filter((member) => awaitsEnd(member.service, job.key) || placed.get(job) === member);
  const isJob = (member: Member) => waiting(member).length > 0;
  const all = members.map((member) => {
    // A Set is iterated to its end while it grows.
    const later = new Set(waiting(member));
    for (const member of later)
      if (isJob(member)) waiting(member).forEach((member) => later.add(member));
    const [target, ...others] = [...later]
      .filter((member) => !isJob(member))
      .sort((left, right) => rank(left, release) - rank(right, release));
    if (target === undefined || members.some(({ leader }) => leader === member.name)) return member;
    member.note(`runs to its end whenever ${target.name} starts, so it must be safe to repeat`);
    const apart = others.filter(({ pod }) => pod !== target.pod).map(({ name }) => name);
    if (apart.length > 0)
      member.note(`only ${target.name} waits for it; ${apart.join(", ")} may start before it ends`);
    return asJob(member, target);
  });
  for (const job of all)
    for (const next of all.filter(
      (member) => member.runBefore && awaitsEnd(member.service, job.key),
    ))
      if (next.runBefore === job.runBefore && next.name < job.name)
        job.warn(
          `runs after ${next.name}, because init containers run in name order; rename it to sort first`,
        );
  return all;
}

/** The main application is the one that should wait. */
const rank = ({ name, service }: Member, release: string) =>
  name === release ? 0 : service.ports?.length ? 1 : 2;

/** An init container has the network and the replicas of its pod, and serves nothing. */
function asJob(member: Member, target: Member): Member {
  const lost = /^(ports|expose|labels|healthcheck|hostname|domainname|network_mode|restart)$/;
  const service = Object.fromEntries(
    Object.entries(member.service).filter(([field]) => !lost.test(field)),
  );
  if (member.service.ports?.length) member.note("without ports: an init container has none");
  if (member.service.network_mode && member.pod !== target.pod)
    member.warn(`without network_mode: it has the network of ${target.name}`);
  return { ...member, service, leader: undefined, pod: target.pod, runBefore: target.name };
}

/** Whether the containers that share a member's network must wait until it is healthy. */
export function isSidecar(member: Member, members: readonly Member[]): boolean {
  const joiners = members.filter(({ leader }) => leader === member.name);
  const isVpn = vpnImage.test(`${member.name} ${member.service.image}`);
  return joiners.some(({ service }) => isVpn || waitsFor(service, member.key, "service_healthy"));
}
