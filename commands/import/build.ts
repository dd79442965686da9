import { join, relative, resolve } from "node:path";
import {
  type BuildConfig,
  defaultDockerfile,
  isRemoteContext,
} from "../../components/releases/schema/build";
import type { Project } from "./compose/load";
import { isRelative, type Service } from "./compose/service";
import { withoutGaps } from "./compose/variables";
import type { Member } from "./members";
import type { Secrets } from "./secrets";

export const hasImage = ({ image }: Service) => Boolean(image && !image.startsWith(":"));

/** Why Croft cannot build a service's `build`; undefined if it can. */
export function unbuildableReason({ build = {} }: Service): string | undefined {
  const { context = ".", dockerfile = "" } = build;
  if (isRemoteContext(context))
    return "its build context is a URL; clone it, and write the folder as `build:`";
  if (/^~|\$\{/.test(context) || dockerfile.startsWith("/"))
    return "its `build:` has a path of the old machine; write a relative one";
  return "dockerfile_inline" in build
    ? "it has `dockerfile_inline`; save that as a Dockerfile, and write its folder as `build:`"
    : undefined;
}

function hasDockerfile({ build = {} }: Service, { readPath }: Project): boolean {
  const { context = ".", dockerfile = defaultDockerfile } = build;
  return readPath(join(context, dockerfile)) !== undefined;
}

/**
 * Published Compose files often have both `image` and `build`, and their users only the file. These
 * get the image.
 */
export function isBuilt(service: Service, project: Project): boolean {
  if (service.build === undefined || unbuildableReason(service) !== undefined) return false;
  return !hasImage(service) || hasDockerfile(service, project);
}

export interface BuildArgs {
  readonly project: Project;
  readonly secrets: Secrets;
  /** The folder of the Compose file, relative to the Pulumi project. */
  readonly folder: string;
}

/** The `build` of a member that `isBuilt`. */
export function buildConfigOf(member: Member, args: BuildArgs): BuildConfig {
  const { service, note, warn } = member;
  const { context: written = ".", dockerfile, target, args: variables, ...others } = service.build!;
  const context = isRelative(written)
    ? join(args.folder, written).replace(/(?<=.)\/$/, "")
    : written;
  if (!hasDockerfile(service, args.project))
    warn(`${join(context, dockerfile ?? defaultDockerfile)} does not exist; copy the folder there`);
  if (hasImage(service)) note(`is built from ${context}, instead of pulling ${service.image}`);
  const lost = Object.keys(others).filter((name) => !name.startsWith("x-"));
  if (lost.length > 0)
    (lost.some((name) => /^(secrets|ssh|additional_contexts)$/.test(name)) ? warn : note)(
      `without ${lost.map((name) => `build.${name}`).join(", ")}: a \`build\` has no such field`,
    );
  for (const { source, target } of service.volumes ?? [])
    if (source?.startsWith(".") && relative(resolve(written), resolve(source)) === "")
      warn(
        `its volume at ${target} hides the code in the image; remove it, or edits will not show`,
      );
  const fields = {
    ...(dockerfile && dockerfile !== defaultDockerfile && { dockerfile }),
    ...(variables && argumentsOf(member, variables, args)),
    ...(target && { target }),
  };
  return Object.keys(fields).length === 0 ? context : { context, ...fields };
}

/** One without a value takes it from .env, or else leaves the Dockerfile's default. */
function argumentsOf(
  { key, warn }: Member,
  written: Readonly<Record<string, string | null>>,
  { project, secrets }: BuildArgs,
): { args?: Record<string, string> } {
  const entries = Object.entries(written).flatMap(([name, own]) => {
    const value = own ?? project.variablesFor(key).get(name);
    if (value === undefined) return [];
    if (!secrets.showIn(`${name}=${value}`)) return [[name, withoutGaps(value)] as const];
    warn(`without the build argument ${name}: it is a secret, which the image would keep`);
    return [];
  });
  return entries.length === 0 ? {} : { args: Object.fromEntries(entries) };
}
