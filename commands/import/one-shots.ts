import { awaitsEnd, type Service, waitsFor } from "./compose/service";
import { isDatabase } from "./databases";
import { aliasesOf, hostPattern } from "./docker-names";
import { type Member, slug } from "./members";
import { routesOf } from "./routes";

// Compose has no field for a service that ends. Unless another waits for that, only its name and
// restart policy show it.

const jobName =
  /(^|-)(init(db|iali[sz]er?)?|migrat(e|ions?|or)|setup|seed(er)?|bootstrap|prepare|configur(e|ator)|install(er)?|create(db|buckets?)?|chown|chmod|permissions|collectstatic)(-|$)/;

const policyOf = ({ restart, deploy }: Service) =>
  deploy?.restart_policy?.condition ?? restart ?? "";
const keepsRunning = ({ service }: Member) =>
  /^(always|unless-stopped|any)$/.test(policyOf(service));
const dependsOn = ({ service }: Member, { key }: Member) =>
  Object.hasOwn(service.depends_on ?? {}, key);
const commandOf = ({ entrypoint = [], command = [] }: Service) => [...entrypoint, ...command];
const sourceOf = ({ service }: Member) => service.image ?? JSON.stringify(service.build);

/**
 * Finds the services that end although no other waits for that. It warns of those that cannot
 * safely become init containers.
 * @param members the main application first
 * @returns for each of the others, the member that it runs before
 */
export function placeOneShots(members: readonly Member[]): Map<Member, Member> {
  const unawaited = members.filter(
    ({ key }) => !members.some((member) => awaitsEnd(member.service, key)),
  );
  const jobs = unawaited.filter((member) => seemsToEnd(member, members));
  const placed = new Map<Member, Member>();
  for (const job of jobs) {
    const needed = neededBy(job, members);
    // An init container that needs its own pod would wait for ever.
    const able = unawaited.filter(
      (member) =>
        !jobs.includes(member) &&
        !needed.some(({ pod }) => pod === member.pod) &&
        (dependsOn(member, job) || !isDatabase(member.service)),
    );
    const target =
      able.find((member) => dependsOn(member, job)) ??
      able.find((member) => sourceOf(member) === sourceOf(job));
    // With `on-failure`, it has succeeded at every `docker compose up`. Any other may fail once its
    // work is done, and would then keep the application from starting.
    const isRepeatable = policyOf(job.service).startsWith("on-failure");
    if (target && keepsRunning(target) && isRepeatable && isNamedLikeJob(job))
      placed.set(job, target);
    else
      job.warn(
        "seems to run only once, but would be restarted whenever it ends; remove it if the copied data already has its result, or " +
          (target
            ? `write \`runBefore: ${target.name}\` if it is safe to repeat`
            : "write `runBefore` with a container that it does not need"),
      );
  }
  return placed;
}

function isNamedLikeJob({ name, service }: Member): boolean {
  // In "migrate && serve", the last command decides.
  const last = commandOf(service)
    .join(" ")
    .replace(/[\s;]+$/, "")
    .split(/&&|[;\n]| -- /)
    .at(-1)!;
  // An option may be a server's, and so are init systems such as /init and dumb-init.
  const words = last.replace(/(^|\s)(-\S+|\S*(\/|dumb-|docker-)init(?!\S))/g, "");
  return jobName.test(name) || jobName.test(slug(words));
}

function seemsToEnd(member: Member, members: readonly Member[]): boolean {
  const { key, name, service } = member;
  const {
    ports = [],
    expose = [],
    healthcheck: { test: [check = "NONE"] = [], disable } = {},
  } = service;
  const serves =
    [...ports, ...expose, ...routesOf(service)].length > 0 ||
    (check !== "NONE" && !disable) ||
    members.some(
      (member) => member.leader === name || waitsFor(member.service, key, "service_healthy"),
    );
  const command = commandOf(service).join(" ");
  if (serves || keepsRunning(member) || /sleep inf|tail -f|while (true|:)/i.test(command))
    return false;
  const standsOut = policyOf(service) !== "" && command !== "" && members.some(keepsRunning);
  return (
    (isNamedLikeJob(member) || standsOut) &&
    !members.some((other) => other !== member && connects(other, member, members))
  );
}

/** The members that must run while a job does, with the job itself. */
function neededBy(job: Member, members: readonly Member[]): Member[] {
  // A Set is iterated to its end while it grows.
  const needed = new Set([job]);
  for (const member of needed)
    for (const other of members)
      if (dependsOn(member, other) || connects(member, other, members)) needed.add(other);
  return [...needed];
}

function connects({ service }: Member, to: Member, members: readonly Member[]): boolean {
  const names = [
    to.name,
    ...[...aliasesOf(members)].flatMap(([name, member]) => (member === to ? [name] : [])),
  ];
  const variables = Object.entries(service.environment ?? {}).map(
    ([name, value]) => `${name}=${value}`,
  );
  const text = [...commandOf(service), ...variables].join(" ");
  const links = (service.links ?? []).map((link) => link.split(":")[0]);
  return links.includes(to.key) || names.some((name) => hostPattern(name).test(text));
}
