import type { Draft } from "../../inventory/draft";
import { type Finding, pathText } from "../../inventory/fault";
import { labelReason } from "../../inventory/schema/texts";
import { didYouMean } from "../../inventory/suggest";
import { type DraftContainer, draftContainers, type DraftRelease, found } from "./drafts";
import { programFields } from "./container-schema";
import { hostNetwork, isWithin } from "./containers";
import { secretFindings } from "./validate-secrets";
import { mountFindings } from "./validate-volumes";

/** Faults of releases from images, and of the passwords of all releases. */
export function containerFindings(draft: Draft): Finding[] {
  const programs = draftContainers(draft);
  return [
    ...Object.entries(draft.inventory.releases ?? {}).flatMap(([name, release = {}]) => [
      ...sourceFindings(draft, name, release),
      ...pageFindings(draft, name, release, programs),
    ]),
    ...programs.flatMap((program) => [
      ...found(program.path, nameReason(program, programs)),
      ...networkFindings(draft, program, programs),
      ...hostFindings(draft, program, programs),
      ...Object.keys(program.words.environment ?? {}).flatMap((name) =>
        found(
          [...program.path, "environment", name],
          !/^[a-z_][\w.-]*$/i.test(name) &&
            "is not a variable's name; rename it with letters, digits and _, like TIME_ZONE",
        ),
      ),
    ]),
    ...mountFindings(draft, programs),
    ...secretFindings(draft, programs),
  ];
}

/** A release has one of `chart`, `programs` and `image`, and only the fields that go with it. */
function sourceFindings({ isRefused }: Draft, name: string, release: DraftRelease): Finding[] {
  const at = (field: string) => ["releases", name, field];
  const source = ["chart", "programs", "image"].find(
    (field) => field in release || isRefused(at(field)),
  );
  const stray = (fields: readonly string[], reason: string) =>
    fields.flatMap((field) => found(at(field), field in release && reason));
  const ofProgram = Object.keys(programFields);
  if (source === undefined)
    return ofProgram.some((field) => field in release)
      ? found(at("image"), "is missing; write a line like `image: docker.io/library/mariadb:11.8`")
      : found(at("chart"), "is missing; write a line like `chart: charts/visits`");
  if (source === "chart")
    return stray(
      [...ofProgram, "programs"],
      "is for releases from images, and a `chart` takes only `values`; remove this",
    );
  const isEmpty = release.programs !== undefined && Object.keys(release.programs).length === 0;
  return [
    ...stray(["version", "values"], "is for releases with a `chart`; remove this"),
    ...(source === "programs"
      ? stray(ofProgram, "belongs to one of the `programs`; remove it here, and write it there")
      : []),
    ...found(
      at("programs"),
      isEmpty && "has no program; write a line like `programs: { db: { image: mariadb:11.8 } }`",
    ),
  ];
}

function pageFindings(
  { isRefused }: Draft,
  name: string,
  { page, chart }: DraftRelease,
  all: readonly DraftContainer[],
): Finding[] {
  const path = ["releases", name, "page", "service"];
  if (page === undefined || isRefused(path)) return [];
  const { service } = page;
  const missing = (example: string) => `is missing; write a line like \`service: ${example}\``;
  if (chart !== undefined) return found(path, service === undefined && missing("wiki"));
  const names = all.filter(({ release }) => release === name).map((program) => program.name);
  const meant = service ?? name;
  if (
    names.length === 0 ||
    names.includes(meant) ||
    isRefused(["releases", name, "programs", meant])
  )
    return [];
  return found(
    path,
    service === undefined
      ? `${missing(names[0]!)}, with the program that has the page`
      : `${service} is no program of this release; ${didYouMean(service, names)}`,
  );
}

/** A program's name is that of a Service. The chart makes further names from it, with "--". */
function nameReason(program: DraftContainer, all: readonly DraftContainer[]): string | undefined {
  const { name, namespace, path } = program;
  const general =
    labelReason(name) ?? (name.length > 53 ? "has more than 53 characters; shorten it" : undefined);
  // The same is said of every release's name.
  if (general !== undefined) return path.length > 2 ? general : undefined;
  if (/^\d/.test(name)) return "a program's name cannot begin with a digit; begin it with a letter";
  if (name.includes("--"))
    return 'names with "--" are for what Croft adds to a program; choose another name';
  if (name === hostNetwork)
    return "`network: host` would not mean this program; choose another name";
  const first = all.find((other) => other.name === name && other.namespace === namespace)!;
  return first === program
    ? undefined
    : `${pathText(first.path)} has the same name in the namespace ${namespace}; rename one of the two`;
}

const joins = ({ words: { network } }: DraftContainer) =>
  network !== undefined && network !== hostNetwork;

function networkFindings(
  { isRefused }: Draft,
  program: DraftContainer,
  all: readonly DraftContainer[],
): Finding[] {
  const { words, path, release } = program;
  const { network = "" } = words;
  if (!joins(program) || isRefused(["releases", release, "programs", network])) return [];
  const leaders = all
    .filter((other) => other.release === release && !joins(other))
    .map(({ name }) => name);
  if (!leaders.includes(network)) {
    const advice = leaders.length === 0 ? "remove this" : didYouMean(network, leaders);
    return found(
      [...path, "network"],
      `${network} is no program of this release with a network of its own; ${advice}`,
    );
  }
  return ["host", "replicas"].flatMap((field) =>
    found(
      [...path, field],
      field in words && `is decided by ${network}, whose pod this program shares; remove this`,
    ),
  );
}

/** What only one machine has ties a pod to it. */
function hostFindings(
  draft: Draft,
  program: DraftContainer,
  all: readonly DraftContainer[],
): Finding[] {
  const workers = draft.hosts
    .filter(({ roles }) => roles.includes("worker"))
    .map(({ name }) => name);
  const path = [...program.path, "host"];
  if (!draft.rolesKnown || workers.length === 0 || joins(program) || draft.isRefused(path))
    return [];
  const { host } = program.words;
  if (host !== undefined)
    return found(
      path,
      !workers.includes(host) &&
        `${host} is no host with the role worker; ${didYouMean(host, workers)}`,
    );
  const [local] = all
    .filter(
      (other) =>
        other === program ||
        (other.release === program.release && other.words.network === program.name),
    )
    .flatMap(({ words: { devices = [], volumes = {} } }) => [
      ...devices.map(() => "/dev"),
      ...Object.values(volumes).map((volume) =>
        typeof volume === "object" ? volume.path : undefined,
      ),
    ])
    .filter((place) => place !== undefined && !mayBeShared(draft, place));
  return found(
    path,
    workers.length > 1 &&
      local !== undefined &&
      `is missing, and ${local} is not the same on every worker; write a line like \`host: ${workers[0]}\``,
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
