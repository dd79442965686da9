import type { HostAccess } from "#provider/access";
import { onHost } from "#provider/description";
import type { Kind, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { UnreachableError } from "#provider/ssh/errors";
import { sha256 } from "#provider/text";
import { onImages, readImage } from "../../live/disk-images";
import { diskPool } from "../../live/disk-names";
import { renderFiles } from "./render";
import type { CephDiskMountInputs as Inputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", { POOL: diskPool });
const READ = script("read_disk");
const TRACES = script("read_traces");
const OBSTACLES = script("read_obstacles");
export const APPLY = script("apply_disk");
export const REMOVE = script("remove_disk");

/** Includes the disk's previous host, which may have left the inventory. */
function otherHosts({ access, others }: Inputs, olds?: Inputs): readonly HostAccess[] {
  const listed = [access, ...others].some(({ host }) => host === olds?.access.host);
  return olds === undefined || listed ? others : [...others, olds.access];
}

/**
 * The hosts that have files of the disk, each with its kernel's Ceph client ID if it has mapped the
 * disk. An unreachable host (this run may be powering it on) is skipped: if it has the disk mapped,
 * the lock protects the data.
 */
async function hostsWithDisk(reader: Reader, hosts: readonly HostAccess[], disk: string) {
  const probes = hosts
    .filter(({ offline }) => offline !== true)
    .map(async (access) => {
      try {
        const { facts } = await reader.probe(access, { text: TRACES, vars: { disk } });
        return facts["known"] === "yes" ? [{ access, client: facts["client"] }] : [];
      } catch (error) {
        if (error instanceof UnreachableError) return [];
        throw error;
      }
    });
  return (await Promise.all(probes)).flat();
}

async function removeFrom(session: Session, hosts: readonly HostAccess[], disk: string) {
  for (const { access } of await hostsWithDisk(session, hosts, disk)) {
    session.progress(`unmounting it on ${access.host}`);
    await session.run(access, { text: REMOVE, vars: { disk } });
  }
}

async function put(session: Session, inputs: Inputs, olds?: Inputs): Promise<void> {
  const { access, disk, mountPoint, key } = inputs;
  await removeFrom(session, otherHosts(inputs, olds), disk);
  const { mapping, program, unit } = renderFiles(inputs);
  const vars = {
    disk,
    mount: mountPoint,
    fresh: olds?.key === key ? "no" : "yes",
    blank: (await onImages(session, "blank", inputs)) ? "yes" : "no",
    secret_mapping: mapping,
    program_text: program,
    unit_text: unit,
  };
  await session.run(access, { text: APPLY, vars }, { timeoutSeconds: 1800 });
}

export const kind: Kind<Inputs> = {
  type: "croft:storage:CephDiskMount",
  onChange: {
    access: "silent",
    members: "silent",
    others: "silent",
    disk: "replace",
    client: "update",
    key: "update",
    monitors: "update",
    mountPoint: "update",
    sizeGiB: "update",
    mounted: "update",
    enabled: "update",
    files: "update",
    formerHosts: "update",
  },
  id: ({ disk }) => disk,
  describe: ({ op, inputs: { access, disk, mountPoint } }) => ({
    subject: onHost(access),
    verb: op,
    object: `the mount of the virtual disk ${disk} at ${mountPoint}`,
  }),

  async read(reader, declared) {
    const { access, others, disk } = declared;
    const [{ facts }, former] = await Promise.all([
      reader.probe(access, { text: READ, vars: { disk } }),
      hostsWithDisk(reader, others, disk),
    ]);
    if (facts["unit"] === undefined && facts["mapping"] === undefined) return undefined;
    const edited = Object.entries(renderFiles(declared))
      .filter(([name, text]) => facts[name] !== sha256(text))
      .map(([name]) => name);
    const [blocks, bytes] = facts["blocks"]?.match(/\d+/g)?.map(Number) ?? [];
    return {
      inputs: {
        ...declared,
        sizeGiB: blocks && bytes ? (blocks * bytes) / 2 ** 30 : declared.sizeGiB,
        mounted: facts["mounted"] === "yes",
        enabled: facts["enabled"] === "enabled",
        files: edited.length === 0 ? "as declared" : `edited: ${edited.join(", ")}`,
        formerHosts: former.map((member) => member.access.host),
      },
      warnings: facts["log"] ? [`${access.host}: ${facts["log"]}`] : [],
    };
  },

  async refuse(reader, declared, live) {
    const { access, disk, mountPoint: mount } = declared;
    const { facts } = await reader.probe(access, { text: OBSTACLES, vars: { disk, mount } });
    if (facts["driver"] === "missing")
      return ["its kernel has no module rbd; install one that has, or write another `host`"];
    if (facts["occupied"] === "yes")
      return [
        "the disk would hide what is in that folder; move that away, or write another `mountPoint`",
      ];
    const holders = (await readImage(reader, declared))?.holders ?? [];
    const ours = await hostsWithDisk(reader, [access, ...otherHosts(declared, live)], disk);
    return holders
      .filter(({ id }) => !ours.some(({ client }) => client === `client${id}`))
      .map(
        ({ address }) =>
          `${address.replace(/^(v\d|any):|:\d+\/\d+$/g, "")} is alive and has the disk; unmap it there, or switch that machine off and wait 30 seconds`,
      );
  },

  create: (session, inputs) => put(session, inputs),
  update: (session, olds, news) => put(session, news, olds),
  async delete(session, { access, others, disk }) {
    await removeFrom(session, others, disk);
    await session.run(access, { text: REMOVE, vars: { disk } });
  },
};
