import { z } from "zod";
import type { ImageReference } from "#inventory/image-reference";
import { text } from "#inventory/schema/texts";
import { sortedEntries } from "#inventory/sorted-entries";

/** What a container's image is built from. */
export interface Build {
  /** Path of the build context, relative to the project. */
  readonly context: string;
  /** Relative to the context. */
  readonly dockerfile: string;
  readonly args: Readonly<Record<string, string>>;
  /** The stage to build; "" for the last one. */
  readonly target: string;
  /**
   * The tag of an earlier build, which runs whatever the context has now.
   * @default absent: the context decides
   */
  readonly pin?: string;
}

export const defaultDockerfile = "Dockerfile";

/** No DNS server knows this name: each node's containerd is told where the site's registry is. */
export const builtRegistry = "builds.croft.internal";

export const builtRepository = (release: string, container: string) =>
  `${builtRegistry}/${release}/${container}`;

export const isBuiltImage = (reference: string) => reference.startsWith(`${builtRegistry}/`);

/** The letters keep YAML from reading a tag as a number. */
export const builtTagPrefix = "src-";

/** Whether a context is a URL, as Docker allows. */
export const isRemoteContext = (context: string) => /^(\w+:\/\/|git@)/.test(context);

const folder = text((value) => {
  if (isRemoteContext(value))
    return "is a URL, but Croft builds only folders of the workstation; clone it, and write one like ../toy";
  return /^[^~\p{Cc}]\P{Cc}*$/u.test(value)
    ? undefined
    : "is not the path of a folder, relative to the project; write one like ../toy";
});

const matching = (pattern: RegExp, reason: string) =>
  text((value) => (pattern.test(value) ? undefined : reason));

const fields = z.strictObject({
  context: folder.meta({ examples: ["../toy"] }),
  dockerfile: matching(
    /^[^/\p{Cc}]\P{Cc}*$/u,
    "is not a path relative to the context; write one like docker/Dockerfile",
  ).optional(),
  args: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).optional(),
  target: matching(
    /^[a-z][\w.-]*$/i,
    "is not the name of a stage; write one like production",
  ).optional(),
  pin: matching(
    new RegExp(`^${builtTagPrefix}[0-9a-f]{12}$`),
    `is not the tag of a build; write one like ${builtTagPrefix}3f2a9c1b04de`,
  ).optional(),
});

export const buildField = z
  .union([folder, fields], {
    error:
      "is not a build; write one like ../toy or { context: ../toy, dockerfile: Dockerfile, args: { MODE: fast } }",
  })
  .optional()
  .describe(
    "A folder with a Dockerfile to [build](../guides/builds.md), relative to the project, instead of an " +
      "`image`. A mapping has `context`, `dockerfile`, `args` and `target` as in Docker Compose, and `pin` to " +
      "run an earlier build.",
  )
  .meta({ examples: ["../toy"] });

export type BuildConfig = NonNullable<z.infer<typeof buildField>>;

export function buildOf(config: BuildConfig): Build {
  const written = typeof config === "string" ? { context: config } : config;
  const { context, dockerfile = defaultDockerfile, args = {}, target = "", pin } = written;
  return {
    context,
    dockerfile,
    args: Object.fromEntries(sortedEntries(args).map(([name, value]) => [name, String(value)])),
    target,
    ...(pin && { pin }),
  };
}

/**
 * Reading an inventory opens no context, so the tag is a placeholder until `withBuiltTags` has
 * replaced it.
 */
export function builtImage(release: string, container: string, { pin }: Build): ImageReference {
  return { repository: builtRepository(release, container), tag: pin ?? "unknown" };
}
