import type { Draft } from "#inventory/draft";
import { type Finding, pathText } from "#inventory/fault";
import { labelReason } from "#inventory/schema/texts";
import { didYouMean } from "#inventory/suggest";
import { hostNetwork, isWithin } from "../containers/containers";
import { chartFields } from "../schema/chart";
import { containerFields } from "../schema/container";
import { draftPages } from "../schema/page";
import { mebibytesOf } from "../schema/quantities";
import { defaultMemoryLimit, unlimited } from "../schema/resources";
import { composeHabitFindings, probeFindings } from "./probes";
import {
  type DraftContainer,
  draftContainers,
  type DraftRelease,
  endsBecause,
  found,
  hasSource,
} from "./drafts";
import { jobFindings } from "./jobs";
import { isGuest, podFindings, podMembers } from "./pods";
import { secretFindings } from "./secrets";
import { chartVolumeFindings, mountFindings } from "./volumes";

const missingImage = "is missing; write a line like `image: docker.io/library/mariadb:11.8`";

/** Faults of releases from images, and of the secrets of all releases. */
export function containerFindings(draft: Draft): Finding[] {
  const containers = draftContainers(draft);
  return [
    ...Object.entries(draft.inventory.releases ?? {}).flatMap(([name, release = {}]) => [
      ...sourceFindings(draft, name, release),
      ...pageFindings(draft, name, release, containers),
    ]),
    ...containers.flatMap((container) => [
      ...found(container.path, nameReason(container, containers)),
      ...found(
        [...container.path, "image"],
        !hasSource(container.config, container.path, draft.isRefused) &&
          !draft.isRefused(container.path) &&
          missingImage,
      ),
      ...podFindings(draft, container, containers),
      ...probeFindings(draft, container),
      ...memoryFindings(draft, container),
      ...composeHabitFindings(container),
      ...jobFindings(draft, container, containers),
      ...hostFindings(draft, container, containers),
      ...Object.keys(container.config.environment ?? {}).flatMap((name) =>
        found(
          [...container.path, "environment", name],
          !/^[a-z_][\w.-]*$/i.test(name) &&
            "is not a valid variable name; rename it with letters, digits and _, like TIME_ZONE",
        ),
      ),
    ]),
    ...mountFindings(draft, containers),
    ...chartVolumeFindings(draft),
    ...secretFindings(draft, containers),
  ];
}

/**
 * A release has one of `chart`, `programs`, `image` and `build`, and only the fields that go with
 * it.
 */
function sourceFindings({ isRefused }: Draft, name: string, release: DraftRelease): Finding[] {
  const at = (field: string) => ["releases", name, field];
  const source = ["chart", "programs", "image", "build"].find(
    (field) => field in release || isRefused(at(field)),
  );
  const stray = (fields: readonly string[], reason: string) =>
    fields.flatMap((field) => found(at(field), field in release && reason));
  const containerKeys = Object.keys(containerFields);
  if (source === undefined)
    return containerKeys.some((field) => field in release)
      ? found(at("image"), missingImage)
      : found(at("chart"), "is missing; write a line like `chart: charts/visits`");
  const ofCharts = ["metrics", "host", ...(release.healthcheck === "none" ? ["healthcheck"] : [])];
  if (source === "chart")
    return stray(
      [...containerKeys.filter((field) => !ofCharts.includes(field)), "programs"],
      "is for releases from images, and a `chart` takes only `values`; remove this",
    );
  const isEmpty = release.programs !== undefined && Object.keys(release.programs).length === 0;
  return [
    ...stray(
      ["disk"],
      "belongs to a volume; remove it here, and write one like { size: 10Gi, disk: /mnt/big }",
    ),
    ...stray(
      ["version", "values", ...Object.keys(chartFields).filter((field) => field !== "disk")],
      "is for releases with a `chart`; remove this",
    ),
    ...(source === "programs"
      ? stray(containerKeys, "belongs to one of the `programs`; remove it here, and write it there")
      : []),
    ...found(
      at("programs"),
      isEmpty && "is empty; write a line like `programs: { db: { image: mariadb:11.8 } }`",
    ),
  ];
}

/**
 * A container's name is also that of its Service. The chart derives further names from it, with
 * "--".
 */
function nameReason(container: DraftContainer, all: readonly DraftContainer[]): string | undefined {
  const { name, namespace, path } = container;
  const general =
    labelReason(name) ?? (name.length > 53 ? "has more than 53 characters; shorten it" : undefined);
  // The same fault is already reported for the release's name.
  if (general !== undefined) return path.length > 2 ? general : undefined;
  if (/^\d/.test(name))
    return "a container's name cannot begin with a digit; begin it with a letter";
  if (name.includes("--"))
    return 'names with "--" are reserved for objects that Croft adds; choose another name';
  if (name === hostNetwork)
    return "`network: host` would not mean this container; choose another name";
  const first = all.find((other) => other.name === name && other.namespace === namespace)!;
  return first === container
    ? undefined
    : `${pathText(first.path)} has the same name in the namespace ${namespace}; rename one of the two`;
}

/** The API refuses a request above the limit. */
function memoryFindings({ isRefused }: Draft, { path, config }: DraftContainer): Finding[] {
  const { memory = defaultMemoryLimit, memoryRequest } = config;
  if (memoryRequest === undefined || memory === unlimited || isRefused([...path, "memory"]))
    return [];
  return found(
    [...path, "memoryRequest"],
    mebibytesOf(memoryRequest) > mebibytesOf(memory) &&
      `is more than the container's limit, which \`memory\` sets; write ${memory}`,
  );
}

/** A device or local folder ties a pod to one host. */
function hostFindings(
  draft: Draft,
  container: DraftContainer,
  all: readonly DraftContainer[],
): Finding[] {
  const workers = draft.hosts
    .filter(({ roles }) => roles.includes("worker"))
    .map(({ name }) => name);
  const path = [...container.path, "host"];
  if (!draft.rolesKnown || workers.length === 0 || isGuest(container) || draft.isRefused(path))
    return [];
  const { host } = container.config;
  if (host !== undefined)
    return found(
      path,
      ![...workers, draft.inventory.volumes?.defaultHost].includes(host) &&
        `${host} is not a host with the role worker; ${didYouMean(host, workers)}`,
    );
  const [local] = podMembers(container, all)
    .flatMap(({ config: { devices = [], volumes = {} } }) => [
      ...devices.map(() => "/dev"),
      ...Object.values(volumes).map((volume) =>
        typeof volume === "object" ? volume.path : undefined,
      ),
    ])
    .filter((place) => place !== undefined && !mayBeShared(draft, place));
  const hasLocalVolume = podMembers(container, all).some(({ config: { volumes = {} } }) =>
    Object.values(volumes).some((volume) => typeof volume === "object" && volume.local === true),
  );
  const why = hasLocalVolume
    ? "a local volume is on the disk of one worker"
    : local && `${local} is not the same on every worker`;
  return found(
    path,
    workers.length > 1 &&
      why &&
      `is missing, and ${why}; write a line like \`host: ${workers[0]}\``,
  );
}

/** Also true if a mount point was refused: that is the fault then. */
function mayBeShared({ inventory: { storage, nfs }, isRefused }: Draft, path: string): boolean {
  const mountPoints = [
    ...(storage ? [storage.filesystem?.mountPoint] : []),
    ...(nfs ? [nfs.mountPoint] : []),
  ];
  return (
    isRefused(["storage"]) ||
    isRefused(["nfs"]) ||
    mountPoints.some((point) => point === undefined || isWithin(path, point))
  );
}

const missing = (example: string) => `is missing; write a line like \`service: ${example}\``;

/** The backend of each ingress route of a release must exist. */
function pageFindings(
  { isRefused }: Draft,
  name: string,
  release: DraftRelease,
  all: readonly DraftContainer[],
): Finding[] {
  const own = all.filter((container) => container.release === name);
  const names = own.filter(({ config }) => !endsBecause(config)).map((container) => container.name);
  return draftPages(name, release).flatMap(({ service, at }) => {
    const path = [...at, "service"];
    if (isRefused(at) || isRefused(path)) return [];
    if (release.chart !== undefined) return found(path, service === undefined && missing("wiki"));
    const meant = service ?? name;
    const ending = endsBecause(own.find((container) => container.name === meant)?.config);
    if (names.length === 0 && ending) return found(at, `${meant} ${ending}; remove this`);
    if (
      names.length === 0 ||
      names.includes(meant) ||
      isRefused(["releases", name, "programs", meant])
    )
      return [];
    return found(
      path,
      service === undefined
        ? `${missing(names[0]!)}, with the container that serves the web app`
        : `${service} ${ending ?? "is not a container of this release"}; ${didYouMean(service, names)}`,
    );
  });
}
