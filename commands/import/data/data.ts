import { runWatched } from "#components/data/lifecycle/watchdog";
import { requireWritable } from "#components/data/recovery/locations";
import { announceSharers, rewrite } from "#components/data/recovery/rewrite";
import { mirror, type Route, rsync } from "#components/data/recovery/rsync";
import { refuseUnkeptInRelease } from "#components/data/recovery/unkept";
import { type LeasedRelease, withLease } from "#components/data/recovery/with-lease";
import type { Volume } from "#components/data/volumes/model";
import type { Place } from "#components/data/volumes/places";
import { writableFoldersOn, writablePathsOn } from "#components/data/volumes/writable";
import { leastFreeGibibytes } from "#components/kubernetes/render-kubeadm";
import { isWithin } from "#components/releases/containers/containers";
import { size } from "#components/common/units";
import { isNode } from "#inventory/site";
import { command } from "#inventory/suggest";
import { accessOf } from "#provider/access";
import { quote } from "#provider/shell-file";
import { Pool } from "#provider/ssh/pool";
import { UsageError } from "../../command-line";
import { agreed, type CommandContext } from "../../run";
import type { SiteContext } from "../../site";
import { dataScript, inspectSource, sendFrom } from "./copy";
import { Losses, parseSource, planTarget, type Source } from "./plan";

/** The parsed command line. */
export interface DataArgs {
  readonly stack: string;
  /** "HOST:/FOLDER", as it was typed. */
  readonly from: string;
  /** "RELEASE:/PATH" or "RELEASE/CONTAINER:/PATH", as it was typed. */
  readonly to: string;
  /** Do not ask before overwriting or removing files in the volume. */
  readonly yes: boolean;
}

/**
 * Mirrors a folder of the old machine into a release's volume. All validation happens before the
 * release is stopped.
 * @returns whether the volume now has the data
 * @throws UsageError
 */
export async function importData(
  args: DataArgs,
  context: CommandContext & SiteContext,
): Promise<boolean> {
  const source = parseSource(args.from);
  const { release, volume } = planTarget(context.site, args.to);
  return withLease(
    { name: "import", stack: args.stack },
    release,
    context,
    (leased, leasedContext) => importInto(leased, { ...args, source, volume }, leasedContext),
  );
}

async function importInto(
  leased: LeasedRelease,
  {
    from,
    to,
    stack,
    yes,
    source,
    volume,
  }: DataArgs & { readonly source: Source; readonly volume: Volume },
  context: CommandContext & SiteContext,
): Promise<boolean> {
  const { session, env, say } = context;
  const { release } = leased;
  const { host, folder, name } = volume;
  if (volume.kind === "claim") await requireWritable(volume.location, volume.claim, context);
  // What the container has written there may be the very source.
  const covered = Object.fromEntries(
    volume.mounts.map(({ container, mountPath }) => [container, [mountPath]]),
  );
  await refuseUnkeptInRelease(release, context, covered);
  const old = await inspectSource(source, env);
  const target = await inspectTarget(volume, source, context);
  const local = old.identity === target.identity;
  const where = `${host.name}:${folder}`;
  if (local && target.source === target.folder) {
    say(`${to} is that very folder, so there is nothing to copy.`);
    return true;
  }
  if (local && (isWithin(target.source, target.folder) || isWithin(target.folder, target.source)))
    throw new UsageError(`one of ${from} and ${where} is inside the other; name another folder`);

  const send = (flags: string) => sendFrom(source, env, flags);
  const paths = volume.kind === "path" ? writablePathsOn(context.site, host) : [];
  const destination = {
    host,
    folder,
    writable: [...paths, folder],
    ...(volume.kind === "claim" && { claim: name }),
  };
  const nearby = {
    folder: source.folder,
    writable: [...writableFoldersOn(context.site, host), source.folder],
  };
  const route = { from: local ? nearby : send, to: destination, pool: new Pool(env) };
  try {
    const losses = new Losses();
    if (target.exists)
      await rsync(route, "list_changes", (line) => losses.take(line), session.signal);
    const needed = old.bytes - target.held + Math.min(losses.largest, old.bytes);
    const { free, reserved } = target;
    if (needed > Math.max(0, free - reserved)) {
      const kept = reserved > 0 ? `, and Kubernetes evicts pods below ${size(reserved)}` : "";
      throw new UsageError(
        `${from} needs ${size(needed)}, but ${where} has ${size(free)} free${kept}; ` +
          `make room for ${size(needed + reserved - free)} more, or give the volume a \`path\` on another disk`,
      );
    }
    say(`${from} has ${size(old.bytes)}, and goes to ${where}.`);
    const parts = [{ path: name, host }];
    await announceSharers(release, parts, context);
    const { overwritten, removed, first } = losses;
    if (first.length > 0) {
      say(`  Of the files there, ${overwritten} will be overwritten and ${removed} removed:`);
      for (const name of first) say(`  ${name}`);
      const more = overwritten + removed - first.length;
      if (more > 0) say(`  and ${more} more`);
      if (!yes && !(await agreed(context, "replace them"))) return false;
    }
    const change = {
      command: command("import", `--data ${quote(from)} ${quote(to)} --stack ${stack}`),
      parts,
    };
    const volumes = volume.kind === "claim" ? [name] : [];
    await rewrite(leased, { change, volumes, write: () => copy(route, context) }, context);
    // This is no failure, and gets little time, since the release may need the data of its other
    // volumes first.
    const problem = await leased.awaitReady(60);
    if (problem !== undefined) say(`${release.name}: the data are copied, but ${problem}.`);
    return true;
  } finally {
    await route.pool.close();
  }
}

/**
 * Sizes are in bytes, and symlinks are resolved. `identity` and `source` describe the source path
 * on this host.
 */
async function inspectTarget(place: Place, source: Source, context: SiteContext) {
  const { host, folder, mountPoint = "" } = place;
  const vars = { folder, source: source.folder, mount_point: mountPoint };
  // A probe times out after two minutes, which is too short for counting many files.
  const { facts } = await runWatched(context, accessOf(host), `measuring ${folder}`, {
    text: dataScript("inspect_target"),
    vars,
  });
  return {
    identity: facts["identity"],
    source: facts["source"]!,
    folder: facts["folder"]!,
    exists: "held" in facts,
    held: Number(facts["held"] ?? 0) * 1024,
    free: Number(facts["free"]) * 1024,
    reserved: "system" in facts && isNode(host) ? leastFreeGibibytes * 1024 ** 3 : 0,
  };
}

async function copy(route: Route, context: SiteContext): Promise<void> {
  const { bytes, files } = await mirror(route, context);
  const { host, folder } = route.to;
  await runWatched(context, accessOf(host), "flushing the copy", {
    text: 'sync -f "$folder"',
    vars: { folder },
  });
  context.say(`Copied ${files} ${files === 1 ? "file" : "files"} of ${size(bytes)}.`);
}
