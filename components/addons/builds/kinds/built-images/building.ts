import { stripVTControlCharacters } from "node:util";
import type { Build } from "#components/releases/schema/build";
import { projectFolder } from "#inventory/project";
import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { quote } from "#provider/shell-file";
import { size } from "#components/common/units";
import { type Context, readContext } from "../../live/context";
import { buildsFolder } from "../../live/places";
import type { BuiltImagesInputs } from "./resource";
import { BUILD, RECEIVE } from "./scripts";

/** A script's stdin waits in the host's memory. */
const PIECE_BYTES = 8 * 2 ** 20;
/** Includes the wait for other builds, and a compiler on a Raspberry Pi. */
const TIMEOUT_SECONDS = 4 * 3600;

/**
 * Sends the context to a builder, builds it there, and puts the image into that host's registry.
 * @throws Error with the last lines of a build that failed
 */
export async function buildOn(
  session: Session,
  access: HostAccess,
  [container, tag]: readonly [string, string],
  { release, builds, mirror }: BuiltImagesInputs,
): Promise<void> {
  const [name, build] = [`${release}/${container}`, builds[container]!];
  const unchanged = () => {
    const context = readContext(build, projectFolder(process.cwd()));
    if (context.tag === tag) return context;
    throw new Error(
      `${build.context} has changed since this run began; run "npx croft up" again, and add files that keep changing to its .dockerignore`,
    );
  };
  const context = unchanged();
  await send(session, access, name, context);
  // Otherwise the tag could stand for other content, and the right content would never be built.
  unchanged();
  const options = buildOptions(build, context.dockerfile);
  const vars = {
    name,
    tag,
    dockerfile: context.dockerfile,
    options: options.map(quote).join(" "),
    registries: renderRegistries(mirror, [context.dockerfile, ...options].join("\n")),
  };
  const { facts } = await session.run(
    access,
    { text: BUILD, vars },
    { timeoutSeconds: TIMEOUT_SECONDS },
  );
  const lines = facts["failed"];
  if (lines !== undefined)
    throw new Error(
      `building ${build.context} on ${access.host} failed, so the release is unchanged. ` +
        `The last lines of ${buildsFolder}/work/${name}/build.log there:\n` +
        stripVTControlCharacters(lines).trimEnd().replace(/^/gm, "  "),
    );
}

async function send(session: Session, access: HostAccess, name: string, context: Context) {
  // Imported only here: every run starts the provider, and few build.
  const { Pack } = await import("tar");
  // Files keep their times, from which web servers derive their ETags. BuildKit's cache ignores
  // them.
  const options = { cwd: context.folder, noDirRecurse: true, gzip: true, strict: true };
  const archive = new Pack({ ...options, filter: asSeparateFile });
  for (const { path } of [{ path: "" }, ...context.entries]) archive.add(`./${path}`);
  archive.end();
  let [piece, sent] = [0, 0];
  for await (const stdin of piecesOf(archive)) {
    const vars = { name, piece: String(piece++) };
    await session.run(access, { text: RECEIVE, vars }, { stdin, plainStdin: true });
    sent += stdin.length;
    session.progress(`sent ${size(sent)} of the context to ${access.host}`);
  }
}

/**
 * Hard links depend on the workstation, like owners. Some orders of them also make the library
 * fail.
 */
function asSeparateFile(_: string, stat: object): true {
  Object.assign(stat, { nlink: 1 });
  return true;
}

async function* piecesOf(stream: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let [held, length] = [[] as Buffer[], 0];
  for await (const chunk of stream) {
    held.push(chunk);
    length += chunk.length;
    if (length < PIECE_BYTES) continue;
    yield Buffer.concat(held);
    [held, length] = [[], 0];
  }
  if (length > 0) yield Buffer.concat(held);
}

/**
 * A `# syntax=` line that names Docker's own frontend, from any registry, among the comments that a
 * Dockerfile begins with.
 */
const dockersSyntax =
  /^\uFEFF?(#[^\n]*\n)*?#[ \t]*syntax[ \t]*=[ \t]*(\S+\/)?docker\/dockerfile[:@\s]/i;

/**
 * buildctl's options for a build. Docker's frontend is built into BuildKit. Its image would be a
 * download that no lock file pins, and that a site's mirror may lack.
 * @see frontend/dockerfile/builder/build.go of BuildKit: with `cmdline`, it looks for no other
 * frontend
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
 * A mirror can be set only for named registries, so it is set for Docker Hub and for whatever looks
 * like one in the text.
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
