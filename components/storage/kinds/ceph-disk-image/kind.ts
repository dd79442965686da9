import type { Kind, Session } from "#provider/kind";
import { SilentError } from "#provider/silence";
import { onImages, readImage } from "../../live/disk-images";
import { diskPool } from "../../live/disk-names";
import { readCluster } from "../../live/read-cluster";
import type { CephDiskImageInputs } from "./resource";

async function put(session: Session, inputs: CephDiskImageInputs): Promise<void> {
  await onImages(session, "put", inputs);
}

/**
 * A new pool takes a while to respond. Ignoring that here is safe: `put` waits for the pool, and
 * never shrinks an image.
 */
function unlessSilent(error: unknown): undefined {
  if (error instanceof SilentError) return undefined;
  throw error;
}

export const kind: Kind<CephDiskImageInputs> = {
  type: "croft:storage:CephDiskImage",
  onChange: {
    members: "silent",
    disk: "replace",
    sizeGiB: "update",
    lockable: "update",
    host: "update",
    hostAway: "silent",
    erase: "update",
  },
  id: ({ disk }) => disk,
  describe: ({ op, inputs: { disk } }) => ({
    verb: op,
    object: `the virtual disk ${disk}`,
    effect: op === "delete" ? "destroys" : undefined,
  }),

  async read(reader, declared) {
    const image = await readImage(reader, declared);
    return image && { inputs: { ...declared, sizeGiB: image.sizeGiB, lockable: image.lockable } };
  },

  async refuse(reader, declared, live) {
    const { disk, host, hostAway, sizeGiB } = declared;
    const path = `storage.virtualDisks.${disk}`;
    // The mount shows no difference on such a host, so the current host would keep the disk and
    // lose its key.
    if (hostAway && live !== undefined && live.host !== host)
      return [
        `${host} is offline or stopped, so it cannot take it over; write \`host: ${live.host}\` in ${path} until it is back`,
      ];
    const has = (live ?? (await readImage(reader, declared).catch(unlessSilent)))?.sizeGiB ?? 0;
    return has > sizeGiB
      ? [
          `it cannot shrink; write \`size: ${Math.ceil(has)}Gi\` in ${path}, or copy its files to a new, smaller disk`,
        ]
      : [];
  },

  create: put,
  update: (session, _olds, news) => put(session, news),
  async delete(session, inputs) {
    const { members, disk, erase } = inputs;
    // Checks the pool instead of the image, which may no longer open if its removal was
    // interrupted.
    if (!(await readCluster(session, members))?.facts.pools.some(({ name }) => name === diskPool))
      return;
    if (!erase)
      throw new Error(
        `deleting the virtual disk ${disk} loses its data; to allow that, add its name to storage.erase in the ` +
          "inventory, run `npx croft up`, then delete again",
      );
    await onImages(session, "remove", inputs);
  },
};
