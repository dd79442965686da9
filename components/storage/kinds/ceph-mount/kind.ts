import { onHost } from "#provider/description";
import type { Answer, Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256, rows } from "#provider/text";
import { nodeConstants } from "#components/kubernetes/live/shell";
import { isBlocked } from "../../fencing/caps";
import { changeFence } from "../../fencing/change";
import { clientPaths, mountUnit } from "../../live/client-files";
import { answering } from "../../live/commands";
import { settled } from "../../live/settled";
import { renderWatchdog, watchdogScript, watchdogUnit } from "../../live/watchdog";
import { renderFiles, renderUnit } from "./render";
import type { CephMountInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  WATCHDOG_SCRIPT: watchdogScript,
  WATCHDOG_UNIT: watchdogUnit,
});
export const READ = script("read_mount");
export const APPLY = script("apply_mount");
const PREPARE_REJOIN = script("prepare_rejoin");
const REMOVE = script("remove_mount");

type MountPlace = Pick<CephMountInputs, "access" | "filesystem" | "mountPoint">;

function names({ access, filesystem, mountPoint }: MountPlace): Record<string, string> {
  return {
    ...clientPaths(filesystem),
    unit: mountUnit(filesystem),
    mount: mountPoint,
    node: access.host,
  };
}

/** Paths of the files that differ from what the inputs render for this driver. */
function wrongFor(
  driver: "kernel" | "fuse",
  inputs: CephMountInputs,
  facts: Answer["facts"],
): string[] {
  const { table } = names(inputs);
  const wanted = {
    ...renderFiles(inputs),
    [`/etc/systemd/system/${mountUnit(inputs.filesystem)}`]: renderUnit(driver, inputs),
  };
  return Object.entries(wanted)
    .filter(([path]) => driver === "kernel" || path !== table)
    .filter(([path, text]) => facts[path] !== sha256(text))
    .map(([path]) => path);
}

/**
 * "as declared"; "made for the driver kernel", if the host should use the other one; or the names
 * of edited files.
 */
export function describeFiles(inputs: CephMountInputs, facts: Answer["facts"]): string {
  const [own, other] =
    facts["driver"] === "kernel" ? (["kernel", "fuse"] as const) : (["fuse", "kernel"] as const);
  const wrong = wrongFor(own, inputs, facts);
  if (wrong.length === 0)
    return facts["unguarded"] ? "the mount point is writable while unmounted" : settled.mount.files;
  return wrongFor(other, inputs, facts).length === 0
    ? `made for the driver ${other}`
    : `edited: ${wrong.join(", ")}`;
}

/**
 * Pods that hold a mount which is gone. Not reported while the host's own mount does not answer.
 */
export function describePods(facts: Answer["facts"]): string {
  const lost = [...new Set(rows(facts["lost"]))].sort();
  return facts["mounted"] !== "yes" || lost.length === 0
    ? settled.mount.pods
    : `stale mount in ${lost.join(", ")}`;
}

function describeWatchdog(
  { access, filesystem, mountPoint }: CephMountInputs,
  facts: Answer["facts"],
): string {
  const { script, unit } = renderWatchdog(access.host, filesystem, mountPoint);
  if (
    facts[watchdogScript] !== sha256(script) ||
    facts[`/etc/systemd/system/${watchdogUnit}`] !== sha256(unit)
  )
    return "missing or edited";
  return facts["watchdog"] === "enabled active"
    ? settled.mount.watchdog
    : (facts["watchdog"] ?? "");
}

/**
 * Kills the applications' containers, and ends a mount that may hang. The next run of Pulumi mounts
 * again.
 */
export async function abandonMount(session: Session, place: MountPlace): Promise<void> {
  await session.run(place.access, { text: PREPARE_REJOIN, vars: names(place) });
}

/** Inputs that a running mount cannot change. It learns of new monitors by itself. */
const mountedWith: readonly (keyof CephMountInputs)[] = ["fsid", "client", "key"];

/**
 * Mounts, after lifting the host's fence if it has one. A new host may find that of an earlier one
 * at its address.
 */
async function put(
  session: Session,
  inputs: CephMountInputs,
  changed: readonly (keyof CephMountInputs)[] = [],
) {
  const { access, client, fencing } = inputs;
  const fresh = changed.some((input) => mountedWith.includes(input));
  if (fencing === undefined) return mount(session, inputs, fresh);
  const { facts } = await answering(session, fencing.members);
  const blocked = isBlocked(facts.clients[`client.${client}`]?.caps, fencing.address);
  if (blocked) {
    // The fence may be unfinished. The kubelet must find the old pods deleted, or it would start
    // them without the mount.
    await changeFence(session, fencing, "hold", access.host);
    await abandonMount(session, inputs);
    await changeFence(session, fencing, "unblock", access.host);
  }
  const outputs = await mount(session, inputs, fresh);
  if (blocked || changed.includes("fence"))
    await changeFence(session, fencing, "admit", access.host);
  return outputs;
}

async function mount(session: Session, inputs: CephMountInputs, fresh: boolean) {
  const [conf_text = "", keyring_text = "", table_text = "", fencing_keyring_text = ""] =
    Object.values(renderFiles(inputs));
  const kernel_text = renderUnit("kernel", inputs);
  const fuse_text = renderUnit("fuse", inputs);
  const watchdog = renderWatchdog(inputs.access.host, inputs.filesystem, inputs.mountPoint);
  const vars = {
    ...names(inputs),
    fresh: fresh ? "yes" : "no",
    conf_text,
    keyring_text,
    table_text,
    fencing_keyring_text,
    kernel_text,
    fuse_text,
    watchdog_script: watchdog.script,
    watchdog_unit: watchdog.unit,
  };
  const { facts } = await session.run(
    inputs.access,
    { text: APPLY, vars },
    { timeoutSeconds: 420 },
  );
  return { driver: facts["driver"] };
}

export const kind: Kind<CephMountInputs> = {
  type: "croft:storage:CephMount",
  optional: ["fencing", "fencingKey"],
  onChange: {
    access: "silent",
    fsid: "update",
    filesystem: "replace",
    client: "update",
    key: "update",
    monitors: "update",
    mountPoint: "replace",
    mounted: "update",
    pods: "update",
    enabled: "update",
    files: "update",
    watchdog: "update",
    fence: "update",
    fencing: "silent",
    fencingKey: "update",
  },
  check({ mountPoint }) {
    const good = /^(\/[A-Za-z0-9._-]+)+$/.test(mountPoint);
    return good ? [] : [{ property: "mountPoint", reason: `${mountPoint} is not a plain path` }];
  },
  id: ({ access, filesystem }) => `${access.host}:${filesystem}`,
  describe: ({ op, inputs: { access, filesystem, mountPoint } }) => ({
    subject: onHost(access),
    verb: op,
    object: `the mount of CephFS ${filesystem} at ${mountPoint}`,
  }),

  async read(reader, declared) {
    const vars = names(declared);
    const { facts } = await reader.probe(declared.access, { text: READ, vars });
    if (facts[`/etc/systemd/system/${vars["unit"]}`] === undefined) return undefined;
    return {
      inputs: {
        ...declared,
        files: describeFiles(declared, facts),
        enabled: facts["enabled"] === "enabled",
        mounted: facts["mounted"] === "yes",
        pods: describePods(facts),
        watchdog: describeWatchdog(declared, facts),
        fence: facts["fence"] || settled.mount.fence,
      },
      outputs: { driver: facts["driver"] },
    };
  },
  create: (session, inputs) => put(session, inputs),
  update: (session, _olds, news, changed) => put(session, news, changed),
  async delete(session, inputs) {
    await session.run(inputs.access, { text: REMOVE, vars: names(inputs) });
  },
};
