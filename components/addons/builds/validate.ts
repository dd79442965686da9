import type { Draft, DraftHost } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { didYouMean } from "#inventory/suggest";
import { type Listener, tcp } from "#inventory/validate/contract";
import { type DraftContainer, draftContainers, found } from "../../releases/validate/drafts";
import { mentionsIn } from "../../releases/secrets/secrets";
import { registryPort } from "./live/places";

function containerFindings({ path, config: { build, image } }: DraftContainer): Finding[] {
  const args = typeof build === "object" ? (build.args ?? {}) : {};
  return [
    ...found(
      [...path, "image"],
      build !== undefined &&
        image !== undefined &&
        "is not needed, since Croft names the image of a `build`; remove this",
    ),
    ...Object.entries(args).flatMap(([name, value]) =>
      found([...path, "build", "args", name], argumentReason(name, String(value))),
    ),
  ];
}

function argumentReason(name: string, value: string): string | undefined {
  if (!/^[a-z_][\w.-]*$/i.test(name))
    return "is not a valid argument name; rename it with letters, digits and _, like NODE_VERSION";
  return mentionsIn(value).length === 0
    ? undefined
    : "would store a secret in the image; remove it here, and pass it in `environment` or `files`";
}

function hostFindings({ inventory, hosts, rolesKnown }: Draft): Finding[] {
  const workers = hosts.filter(({ roles }) => roles.includes("worker"));
  const names = workers.map(({ name }) => name);
  const named = inventory.builds?.hosts ?? [];
  const architectureOf = (name?: string) =>
    workers.find((host) => host.name === name)?.architecture;
  return named.flatMap((name, index) => {
    if (name === undefined || !rolesKnown) return [];
    const path = ["builds", "hosts", index];
    if (!names.includes(name)) {
      const advice = names.length > 0 ? didYouMean(name, names) : "remove it";
      return found(path, `${name} is not a host with the role worker; ${advice}`);
    }
    const architecture = architectureOf(name);
    const other = named
      .slice(0, index)
      .find((hostName) => architectureOf(hostName) === architecture);
    return found(
      path,
      architecture && other && `${other} already builds for ${architecture}; remove this`,
    );
  });
}

/** On every worker, since any of them may become the builder. */
export function buildsListeners(draft: Draft, { roles }: DraftHost): Listener[] {
  const builds = draftContainers(draft).some(({ config }) => config.build !== undefined);
  return builds && roles.includes("worker") ? tcp("the registry of builds", registryPort) : [];
}

export const buildsFindings = (draft: Draft): Finding[] => [
  ...draftContainers(draft).flatMap(containerFindings),
  ...hostFindings(draft),
];
