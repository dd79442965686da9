import type { Draft } from "#inventory/draft";
import { type Finding, type Path, pathText } from "#inventory/fault";
import { absolutePath } from "#inventory/schema/texts";
import { didYouMean } from "#inventory/suggest";
import { type DraftContainer, found } from "./drafts";
import { claimName, isWithin } from "../containers/containers";
import { podMembers } from "./pods";

/** Helm keeps a release in one Secret of at most 1 MiB, with each file twice, and encoded. */
const maxKibibytes = 200;

interface Claim {
  readonly container: DraftContainer;
  readonly path: Path;
  readonly name: string;
  /** Whether the inventory gives that name. */
  readonly named: boolean;
  readonly size: string;
  readonly local: boolean;
  readonly disk: string | undefined;
  /** The container of its pod that has a `host`. */
  readonly placed: DraftContainer | undefined;
}

/** Faults of the containers' `volumes` and `files`. */
export function mountFindings(draft: Draft, containers: readonly DraftContainer[]): Finding[] {
  const { isRefused } = draft;
  const findings = containers.flatMap(placeFindings);
  const claims: Claim[] = [];
  for (const container of containers) {
    for (const [mountPath, written = {}] of Object.entries(container.config.volumes ?? {})) {
      const path = [...container.path, "volumes", mountPath];
      const volume = typeof written === "string" ? { size: written } : written;
      if (volume.path !== undefined) {
        const reason = "is for a volume that Croft creates, not for a `path`; remove this";
        findings.push(
          ...["size", "name", "local", "disk"].flatMap((field) =>
            found([...path, field], field in volume && reason),
          ),
        );
      } else if (volume.size !== undefined) {
        const { size, name = claimName(container.name, mountPath) } = volume;
        const placed = podMembers(container, containers).find(({ config }) => config.host);
        const local = "local" in volume && volume.local === true;
        const disk = "disk" in volume ? volume.disk : undefined;
        const notLocal =
          !local &&
          !isRefused([...path, "local"]) &&
          "is for a local volume; add `local: true`, or remove this";
        findings.push(
          ...found([...path, "disk"], disk && (notLocal || sharedDiskReason(draft, disk))),
        );
        const claim = { container, path, name, named: "name" in volume, size, local, disk, placed };
        findings.push(...claims.flatMap((other) => clash(claim, other)).slice(0, 1));
        claims.push(claim);
      } else if (!isRefused([...path, "size"]) && !isRefused([...path, "path"]))
        findings.push({ path, reason: "is missing `size` or `path`; add it like `size: 10Gi`" });
    }
  }
  return findings;
}

function sharedDiskReason(
  { inventory: { storage, nfs } }: Draft,
  disk: string,
): string | undefined {
  const shared = [storage?.filesystem?.mountPoint, nfs?.mountPoint].find(
    (point) => point && isWithin(disk, point),
  );
  return (
    shared &&
    `is on the shared filesystem ${shared}; write a disk of the host itself, like /mnt/big`
  );
}

/** Faults of the `host` and `disk` of charts. */
export function chartVolumeFindings(draft: Draft): Finding[] {
  const { inventory, hosts, rolesKnown, isRefused } = draft;
  const workers = hosts.filter(({ roles }) => roles.includes("worker")).map(({ name }) => name);
  if (!rolesKnown || workers.length === 0) return [];
  return Object.entries(inventory.releases ?? {}).flatMap(
    ([name, { chart, host, disk, prerender } = {}]) => {
      const at = (field: string) => ["releases", name, field];
      if (chart === undefined || (host ?? disk) === undefined) return [];
      if (prerender === false)
        return found(
          at(host ? "host" : "disk"),
          "needs the rendered chart, which `prerender: false` rules out; remove this",
        );
      const isPlaced =
        (host ?? inventory.volumes?.defaultHost) !== undefined || isRefused(at("host"));
      return [
        ...found(
          at("host"),
          host &&
            !workers.includes(host) &&
            `${host} is not a host with the role worker; ${didYouMean(host, workers)}`,
        ),
        ...found(
          at("host"),
          !isPlaced &&
            `is missing, and ${disk} is a disk of one worker; write a line like \`host: ${workers[0]}\``,
        ),
        ...found(at("disk"), disk && sharedDiskReason(draft, disk)),
      ];
    },
  );
}

function clash(claim: Claim, other: Claim): Finding[] {
  if (claim.name !== other.name) return [];
  const { name, path, container } = claim;
  // The same name written twice means one volume. In two namespaces, it would silently become two.
  const meant = claim.named && other.named;
  if (meant && container.release === other.container.release) return disagreements(claim, other);
  // Such as the default name from before its mount path changed, which containers of the same name
  // have in common.
  const isOwn = [claim, other].every((claim) => name.startsWith(`${claim.container.name}-`));
  if (meant && !isOwn)
    return found(
      [...path, "name"],
      `${name} is already claimed by releases.${other.container.release}, and releases can share only a \`path\`; write another`,
    );
  return found(
    path,
    container.namespace === other.container.namespace &&
      `would be the volume ${name}, as ${pathText(other.path)} is; write { size: ${claim.size}, name: ${name.slice(0, 61)}-2 }`,
  );
}

/** Between two mounts of one volume. */
function disagreements({ name, path, size, local, disk, placed }: Claim, other: Claim): Finding[] {
  const there = pathText(other.container.path);
  const [host, otherHost] = [placed, other.placed].map((container) => container?.config.host);
  return [
    ...found(
      [...path, "size"],
      size !== other.size && `${name} has another size in ${there}; write ${other.size}`,
    ),
    ...found(
      [...path, "local"],
      local !== other.local &&
        (local
          ? `${name} is not local in ${there}; remove this`
          : `${name} is local in ${there}; write a line like \`local: true\``),
    ),
    ...found(
      [...path, "disk"],
      disk !== other.disk &&
        `${name} is on another disk in ${there}; ${other.disk ? `write a line like \`disk: ${other.disk}\`` : "remove this"}`,
    ),
    ...found(
      [...(placed?.path ?? path), "host"],
      local &&
        other.local &&
        host &&
        otherHost &&
        host !== otherHost &&
        `the local volume ${name} is on the disk of ${otherHost} in ${there}; write a line like \`host: ${otherHost}\``,
    ),
  ];
}

function placeFindings({ path, config }: DraftContainer): Finding[] {
  const { volumes = {}, files = {}, tmpfs = {} } = config;
  const places = Object.entries({ volumes, files, tmpfs }).flatMap(([field, entries]) =>
    Object.keys(entries).map((place) => ({ field, place })),
  );
  const size = Math.ceil(Buffer.byteLength(Object.values(files).join("")) / 1024);
  return [
    ...places.flatMap((place) => {
      const at = [...path, place.field, place.place];
      if (!absolutePath.safeParse(place.place).success || place.place.includes(":"))
        return found(
          at,
          "is not a plain absolute path; rename it to the mount path in the container, like /data",
        );
      if (place.field === "tmpfs")
        return found(at, place.place in volumes && "is one of the `volumes` too; remove this");
      const covers =
        place.field === "files" &&
        places.some((other) => other !== place && isWithin(other.place, place.place));
      return found(
        at,
        covers &&
          "must be a folder, since the container has other `files` or `volumes` in it; remove this",
      );
    }),
    ...found(
      [...path, "files"],
      size > maxKibibytes &&
        `have ${size} KiB, but only ${maxKibibytes} fit; remove them here, and keep them in a volume`,
    ),
  ];
}
