import type { Build } from "#components/releases/schema/build";

/** A `# syntax=` line that names Docker's own frontend, from any registry, among the comments that a Dockerfile begins with. */
const dockersSyntax =
  /^\uFEFF?(#[^\n]*\n)*?#[ \t]*syntax[ \t]*=[ \t]*(\S+\/)?docker\/dockerfile[:@\s]/i;

/**
 * buildctl's options for a build. Docker's frontend is built into BuildKit. Its image would be a download that no lock file
 * pins, and that a site's mirror may lack.
 * @see frontend/dockerfile/builder/build.go of BuildKit: with `cmdline`, it looks for no other frontend
 */
export function buildOptions({ args, target }: Build, dockerfile: string): string[] {
  const isBuiltIn = dockersSyntax.test(dockerfile) && !("BUILDKIT_SYNTAX" in args);
  return [
    ...(isBuiltIn ? ["cmdline=dockerfile.v0"] : []),
    ...Object.entries(args).map(([key, value]) => `build-arg:${key}=${value}`),
    ...(target === "" ? [] : [`target=${target}`]),
  ].flatMap((option) => ["--opt", option]);
}

/**
 * A mirror can be set only for named registries, so it is set for Docker Hub and for whatever looks like one in the text.
 * @see BuildKit's docs/buildkitd.toml.md
 */
export function renderRegistries(mirror: string, text: string): string {
  if (mirror === "") return "";
  const location = mirror.replace(/^\w+:\/\/|\/+$/g, "");
  const own = location.split("/")[0]!;
  const named = text.match(/(?<![\w./-])[a-z0-9-]+(\.[a-z0-9-]+)+(:\d+)?(?=\/)/g) ?? [];
  const settingOf = (host: string) =>
    host === own ? `http = ${mirror.startsWith("http:")}` : `mirrors = ["${location}"]`;
  return [...new Set([own, "docker.io", ...named])]
    .map((host) => `[registry."${host}"]\n${settingOf(host)}\n`)
    .join("");
}
