import type { HostAccess } from "#provider/access";
import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { SilentError } from "#provider/silence";
import { OfflineError } from "#provider/ssh/errors";
import { answering, ceph, type CephCommand, refreshDaemons, until } from "../../live/commands";
import { ROOT, weightBySize, describeWeight } from "../../live/crush";
import { keyStatus, restoreKey } from "../../live/daemon-key";
import { diskRefusal, failure } from "../../live/disk";
import type { ClusterFacts, OsdFacts } from "../../live/facts";
import { oneAtATime } from "../../live/health-gate";
import { readCluster, readClusterOrSilence } from "../../live/read-cluster";
import type { Needed } from "../../live/stopped-daemons";
import { addCommands, clearLeftovers } from "./add";
import { leave, osdOf, readDisk, removedRefusal } from "./locate";
import type { CephOsdInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const START = script("start_osd");
export const CLEAR_LABELS = script("clear_label_copies");

/**
 * Starts the OSD's daemon. If the host has lost it, the orchestrator recreates it from the disk's
 * label.
 */
async function start(
  session: Session,
  { access, members, fsid }: CephOsdInputs,
  { id, uuid }: OsdFacts,
): Promise<void> {
  const script = { text: START, vars: { fsid, id: String(id), uuid } };
  const { facts } = await session.run(access, script, { timeoutSeconds: 180 });
  if (facts["none"] === undefined) return;
  session.progress(`recreating the daemon of osd.${id}`);
  const commands: CephCommand[] = [
    refreshDaemons,
    {
      to: "mgr",
      command: { prefix: "cephadm osd activate", host: [access.host] },
      // It skips a daemon that it still remembers, until it has rescanned the host's daemons.
      doneText: "Created osd(s)",
      retrySeconds: 120,
      timeoutSeconds: 240,
    },
  ];
  await ceph(session, members, commands, { timeoutSeconds: 400 });
}

function daemonOf(access: HostAccess, osd: OsdFacts | undefined): Needed[] {
  return osd === undefined ? [] : [{ on: [access], daemons: `osd.${osd.id}` }];
}

/**
 * Moves an OSD back under its own host in the CRUSH map, and that host back under the root if it
 * was moved too.
 */
export function moveCommands(
  { id, size }: Pick<OsdFacts, "id" | "size">,
  host: string,
  { strayHosts }: Pick<ClusterFacts, "strayHosts">,
): CephCommand[] {
  const under = [`root=${ROOT}`];
  const move: CephCommand = {
    to: "mon",
    command: { prefix: "osd crush move", name: host, args: under },
  };
  const weight = weightBySize(size);
  const args = [...under, `host=${host}`];
  return [
    ...(strayHosts.includes(host) ? [move] : []),
    // The weight is for an OSD that is missing from the map; others keep their own.
    { to: "mon", command: { prefix: "osd crush create-or-move", id, weight, args } },
  ];
}

export const kind: Kind<CephOsdInputs> = {
  type: "croft:storage:CephOsd",
  onChange: {
    access: "silent",
    members: "silent",
    fsid: "silent",
    disk: "replace",
    uuid: "kept",
    up: "update",
    in: "update",
    reweight: "update",
    weight: "update",
    location: "update",
    key: "update",
    erase: "update",
  },
  check({ disk }) {
    const stable = disk.startsWith("/dev/disk/by-id/");
    return stable ? [] : [{ property: "disk", reason: `${disk} is not under /dev/disk/by-id/` }];
  },
  id: ({ access, disk }) => `${access.host}:${disk}`,
  describe({ op, inputs: { access, disk, erase } }) {
    const subject = onHost(access);
    const step = { subject, verb: op, object: `the OSD on ${disk} of ${access.host}` };
    if (op !== "delete" || !erase) return step;
    return [step, { subject, verb: "wipe", object: `the disk ${disk}`, effect: "destroys" }];
  },

  async read(reader, declared) {
    const [seen, disk] = await Promise.all([
      readCluster(reader, declared.members),
      readDisk(reader, declared),
    ]);
    if (seen === undefined) return undefined;
    const osd = osdOf(seen.facts, disk);
    if (osd === undefined) return undefined;
    const { id, uuid, in: placed, reweight, location } = osd;
    // The daemon of a failed disk may run until it next needs the disk.
    const up = osd.up && failure(disk, declared.disk) === undefined;
    const weight = describeWeight(osd);
    const key = keyStatus(seen.facts, `osd.${id}`);
    return {
      inputs: { ...declared, uuid, up, in: placed, reweight, weight, location, key },
      outputs: { osd: osd.id },
    };
  },

  async refuse(reader, declared, live) {
    const { access, members, disk, fsid } = declared;
    const found = await readDisk(reader, declared);
    if (live !== undefined) {
      const failed = failure(found, disk);
      const instead = `if it is broken, write the new disk in its place in hosts.${access.host}.disks`;
      return failed === undefined ? [] : [`${access.host}: ${failed}; ${instead}`];
    }
    let refusal = diskRefusal(found, disk, fsid);
    if (refusal === undefined && found.osd !== undefined) {
      const seen = await readClusterOrSilence(reader, members);
      if (!(seen instanceof SilentError)) refusal = removedRefusal(seen?.facts, found, disk);
    }
    return refusal === undefined ? [] : [`${access.host}: ${refusal}`];
  },

  async create(session, inputs) {
    const { access, members, disk } = inputs;
    const before = await readDisk(session, inputs);
    const { facts } = await answering(session, members);
    const known = osdOf(facts, before);
    const refusal = removedRefusal(facts, before, disk);
    if (refusal !== undefined) throw new Error(`${access.host}: ${refusal}`);
    if (known === undefined) {
      await clearLeftovers(session, inputs, before);
      const { real = "", holds } = before;
      if (holds === "") await session.run(access, { text: CLEAR_LABELS, vars: { real } });
      session.progress("creating the OSD");
      await ceph(session, members, addCommands(access.host, real, facts), { timeoutSeconds: 400 });
    } else if (!known.up) await start(session, inputs, known);
    const after = await readDisk(session, inputs);
    const seen = await until(
      session,
      members,
      240,
      (now) => {
        const osd = osdOf(now, after);
        if (osd === undefined) return `the cluster does not know ${disk} yet`;
        return osd.up ? undefined : `osd.${osd.id} is starting`;
      },
      (now) => daemonOf(access, now && osdOf(now, after)),
    );
    return { osd: osdOf(seen.facts, after)?.id };
  },

  async update(session, _olds, news, changed) {
    const { access, members } = news;
    const disk = await readDisk(session, news);
    const { facts } = await answering(session, members);
    const osd = osdOf(facts, disk);
    if (osd === undefined) throw new Error(`${news.disk} of ${access.host} is no longer an OSD`);
    // `changed` is empty if an earlier attempt failed half-way; then the current differences count.
    const differs = (input: keyof CephOsdInputs, now: boolean) =>
      changed.includes(input) || (changed.length === 0 && now);
    if (differs("key", keyStatus(facts, `osd.${osd.id}`) !== news.key))
      await restoreKey(session, members, access, facts.fsid, `osd.${osd.id}`);
    if (differs("up", !osd.up)) await start(session, news, osd);
    const ids = [String(osd.id)];
    const commands: CephCommand[] = [];
    if (differs("in", !osd.in)) commands.push({ to: "mon", command: { prefix: "osd in", ids } });
    if (differs("reweight", osd.reweight !== news.reweight))
      commands.push({
        to: "mon",
        command: { prefix: "osd reweight", id: osd.id, weight: news.reweight },
      });
    if (differs("weight", describeWeight(osd) !== news.weight))
      commands.push({
        to: "mon",
        command: {
          prefix: "osd crush reweight",
          name: `osd.${osd.id}`,
          weight: weightBySize(osd.size),
        },
      });
    // Before the weights, which cannot be set while the OSD has no place in the map.
    if (differs("location", osd.location !== news.location))
      commands.unshift(...moveCommands(osd, access.host, facts));
    if (commands.length > 0) await ceph(session, members, commands);
    await until(
      session,
      members,
      180,
      (now) => (osdOf(now, disk)?.up ? undefined : `osd.${osd.id} is starting`),
      () => daemonOf(access, osd),
    );
    return { osd: osd.id };
  },

  async delete(session, inputs) {
    // Not drained here: the host may return. If it has left the inventory, its CephHost removes its
    // OSDs.
    if (inputs.access.offline === true) throw new OfflineError([inputs.access.host]);
    const { members } = inputs;
    const seen = await readCluster(session, members);
    if (seen === undefined) return;
    const disk = await readDisk(session, inputs);
    const osd = osdOf(seen.facts, disk);
    if (osd === undefined) return;
    const zap = inputs.erase && failure(disk, inputs.disk) === undefined;
    const work = () => leave(session, members, osd.id, zap);
    // Removing a down OSD loses no available copies, so it need not wait: the removal is what makes
    // Ceph replace them.
    await (osd.up ? oneAtATime(session, members, work) : work());
  },
};
