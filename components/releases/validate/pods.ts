import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { didYouMean } from "#inventory/suggest";
import { isNamespacedSysctl } from "../schema/container";
import { hostNetwork, podOf } from "../containers/containers";
import { type DraftContainer, found } from "./drafts";

const joins = ({ config: { network } }: DraftContainer) =>
  network !== undefined && network !== hostNetwork;

const isInit = ({ config }: DraftContainer) => config.runBefore !== undefined;

/** Whether a container runs in the pod of another. */
export const isGuest = (container: DraftContainer): boolean =>
  joins(container) || isInit(container);

const siblingsOf = ({ release }: DraftContainer, all: readonly DraftContainer[]) =>
  all.filter((other) => other.release === release);

/** The containers in the same pod, this one included. */
export function podMembers(
  container: DraftContainer,
  all: readonly DraftContainer[],
): DraftContainer[] {
  const siblings = siblingsOf(container, all);
  const configs = Object.fromEntries(siblings.map(({ name, config }) => [name, config]));
  return siblings.filter(({ name }) => podOf(name, configs) === podOf(container.name, configs));
}

/**
 * Faults of the fields that put containers into one pod, and of those that apply to a whole pod.
 */
export function podFindings(
  draft: Draft,
  container: DraftContainer,
  all: readonly DraftContainer[],
): Finding[] {
  const siblings = siblingsOf(container, all);
  const sysctls = sysctlFindings(container, podMembers(container, all));
  if (isInit(container)) return [...initFindings(draft, container, siblings), ...sysctls];
  if (joins(container)) return [...networkFindings(draft, container, siblings), ...sysctls];
  const { name, path, config } = container;
  return [
    ...found(
      [...path, "hostname"],
      config.hostname !== undefined &&
        config.network === hostNetwork &&
        "is that of the node with `network: host`; remove this",
    ),
    ...found(
      [...path, "sidecar"],
      config.sidecar === true &&
        !siblings.some((other) => other.config.network === name) &&
        `is for a container whose network others share, and none has \`network: ${name}\`; remove this`,
    ),
    ...sysctls,
  ];
}

export const strayFindings = ({ path, config }: DraftContainer, fields: string[], reason: string) =>
  fields.flatMap((field) => found([...path, field], field in config && `${reason}; remove this`));

const adviceAmong = (name: string, names: readonly string[]) =>
  names.length === 0 ? "remove this" : didYouMean(name, names);

function networkFindings(
  { isRefused }: Draft,
  container: DraftContainer,
  siblings: readonly DraftContainer[],
): Finding[] {
  const { config, path, release } = container;
  const { network = "" } = config;
  if (isRefused(["releases", release, "programs", network])) return [];
  const leaders = siblings.filter((other) => !isGuest(other)).map(({ name }) => name);
  if (
    siblings.some(
      (other) => other.name === network && other.config.schedule !== undefined && !isGuest(other),
    )
  )
    return found(
      [...path, "network"],
      `${network} has a \`schedule\`, and its run could not end while this container keeps running; remove this`,
    );
  if (!leaders.includes(network))
    return found(
      [...path, "network"],
      `${network} is not a container of this release with a network of its own; ${adviceAmong(network, leaders)}`,
    );
  return strayFindings(
    container,
    ["host", "replicas", "hostname", "sidecar", "schedule"],
    `is decided by ${network}, whose pod this container shares`,
  );
}

function initFindings(
  { isRefused }: Draft,
  container: DraftContainer,
  siblings: readonly DraftContainer[],
): Finding[] {
  const { config, path, release } = container;
  const { runBefore: main = "" } = config;
  if (isRefused(["releases", release, "programs", main])) return [];
  const others = siblings.filter((other) => !isInit(other)).map(({ name }) => name);
  if (!others.includes(main))
    return found(
      [...path, "runBefore"],
      `${main} is not a container of this release that keeps running; ${adviceAmong(main, others)}`,
    );
  return [
    ...strayFindings(
      container,
      ["host", "replicas", "hostname", "network", "schedule"],
      `is decided by ${main}, whose pod this container shares`,
    ),
    ...strayFindings(
      container,
      ["ports", "healthcheck", "liveness", "sidecar"],
      "is not for a container with `runBefore`, which runs to completion",
    ),
  ];
}

function sysctlFindings(container: DraftContainer, members: readonly DraftContainer[]): Finding[] {
  const onHost = members.some(({ config }) => config.network === hostNetwork);
  return Object.entries(container.config.sysctls ?? {}).flatMap(([name, value]) => {
    const first = members.find(({ config }) => config.sysctls?.[name] !== undefined);
    const theirs = first?.config.sysctls?.[name];
    return found(
      [...container.path, "sysctls", name],
      !isNamespacedSysctl(name) || (onHost && name.startsWith("net."))
        ? "would change the whole node, not only this pod; remove it, and set it in /etc/sysctl.d on the workers"
        : value !== undefined &&
            String(theirs) !== String(value) &&
            `is ${theirs} in ${first?.name}, which runs in the same pod; remove one of the two`,
    );
  });
}
