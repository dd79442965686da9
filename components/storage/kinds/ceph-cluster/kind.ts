import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { SilentError } from "#provider/silence";
import { sha256 } from "#provider/text";
import { ceph, type CephCommand, until } from "../../live/commands";
import { parseDisk, READ_DISK } from "../../live/disk";
import { clearClusterCache, readClusterOrSilence } from "../../live/read-cluster";
import { bootstrapRecord } from "../../live/session";
import { bootstrap } from "./bootstrap";
import type { CephClusterInputs } from "./resource";
import { served, describeServing } from "./serving";
import {
  configCommands,
  describeManagerPool,
  describeOrchestrator,
  effectiveConfig,
  flagCommands,
  keyCommands,
  maintenanceFlags,
  managerPoolCommands,
  orchestratorCommands,
  splitOption,
} from "./settings";
import { isUpgraded, upgrade, upgradeRefusals } from "./upgrade";

/** What a read returns in place of a secret that differs. */
const differs = "[differs]";

export const kind: Kind<CephClusterInputs> = {
  type: "croft:storage:CephCluster",
  onChange: {
    name: "update",
    members: "silent",
    fsid: "update",
    version: "update",
    image: "update",
    monitorAddresses: "silent",
    config: "update",
    flags: "update",
    serving: "update",
    orchestrator: "update",
    managerPool: "update",
    sshPrivateKey: "update",
    sshPublicKey: "update",
    disks: "update",
    erase: "update",
  },
  check({ members, monitorAddresses }) {
    const missing = members.filter((m) => monitorAddresses[m.host] === undefined);
    return missing.map(({ host }) => ({
      property: "monitorAddresses",
      reason: `${host} has no address`,
    }));
  },
  id: ({ name }) => name,
  describe: ({ op, inputs: { name } }) => ({
    verb: op,
    object: `the Ceph cluster of ${name}`,
    effect: op === "delete" ? "destroys" : undefined,
  }),

  async read(reader, declared) {
    const seen = await readClusterOrSilence(reader, declared.members);
    if (seen === undefined) return undefined;
    if (seen instanceof SilentError) return { inputs: { ...declared, serving: "nobody" } };
    const { facts } = seen;
    const identity = sha256(declared.sshPrivateKey.trim());
    return {
      inputs: {
        ...declared,
        fsid: facts.fsid,
        version: Object.keys(facts.versions).sort().join(", "),
        image: describeImage(declared.image, facts.config),
        config: effectiveConfig(declared.config, facts.config),
        flags: maintenanceFlags(facts.flags),
        serving: describeServing(facts),
        orchestrator: describeOrchestrator(facts.orchestrator),
        managerPool: describeManagerPool(declared.config, facts.pools),
        sshPrivateKey: facts.identity === identity ? declared.sshPrivateKey : differs,
        sshPublicKey: bare(facts.publicKey ?? "(none)"),
      },
    };
  },

  async refuse(reader, declared, live) {
    if (live === undefined) return [];
    if (live.fsid !== declared.fsid)
      return [
        `the hosts run cluster ${live.fsid}, not ${declared.fsid}, and a cluster's fsid cannot be changed`,
      ];
    if (live.version === declared.version) return [];
    const seen = await readClusterOrSilence(reader, declared.members);
    const facts = seen !== undefined && "facts" in seen ? seen.facts : undefined;
    // An upgrade that is under way has passed these checks, and restarts the managers itself.
    const before = facts?.upgrade === undefined ? facts : undefined;
    const hosts = before?.hosts.map(({ name }) => name);
    return upgradeRefusals(declared, live.version.split(", "), before?.managers, hosts);
  },

  async create(session, inputs) {
    await bootstrap(session, inputs);
    const { facts } = await served(session, inputs);
    await ceph(session, inputs.members, [
      ...configCommands({}, inputs.config),
      ...(isUpgraded(facts, inputs.version) ? imageCommands(inputs.image, facts.config) : []),
      ...flagCommands(maintenanceFlags(facts.flags), inputs.flags),
      ...keyCommands(inputs),
      ...orchestratorCommands({ ...facts.orchestrator, backend: "cephadm", enabled: true }),
    ]);
  },

  async update(session, olds, news, changed) {
    // `changed` is empty if an earlier attempt failed half-way; then every step is repeated.
    const again = changed.length === 0;
    const keys = again || changed.some((c) => c === "sshPrivateKey" || c === "sshPublicKey");
    const { facts } = await served(session, news);
    await ceph(session, news.members, [
      // Options before pools: one of them allows a single copy.
      ...configCommands(again ? {} : olds.config, news.config),
      ...managerPoolCommands(news.config, facts.pools),
      ...flagCommands(maintenanceFlags(facts.flags), news.flags),
      ...orchestratorCommands(facts.orchestrator),
      ...(keys ? keyCommands(news) : []),
    ]);
    if (describeOrchestrator(facts.orchestrator) !== news.orchestrator)
      await until(session, news.members, 120, (now) =>
        now.orchestrated && describeOrchestrator(now.orchestrator) === news.orchestrator
          ? undefined
          : "waiting for the orchestrator",
      );
    // This comes after the options, one of which keeps cephadm from replacing the tag by a digest
    // again.
    const { config } = isUpgraded(facts, news.version) ? facts : await upgrade(session, news);
    const commands = imageCommands(news.image, config);
    if (commands.length > 0) await ceph(session, news.members, commands);
  },

  async delete(session, inputs) {
    await erase(session, inputs);
  },
};

/** A public key without its comment. */
function bare(key: string): string {
  return key.split(/\s+/).slice(0, 2).join(" ");
}

/**
 * The image that cephadm deploys daemons from. It is not among the declared options, because an
 * upgrade sets it for one daemon after another, and for the whole cluster only at its end.
 */
const option = "global/container_image";

type Config = Readonly<Record<string, string>>;

/**
 * The cluster's image, followed by the settings that override it: "quay.io/ceph/ceph:v20.2.4,
 * osd.1: localhost/ceph:test".
 */
function describeImage(image: string, live: Config): string {
  const { [option]: global, ...overrides } = effectiveConfig({ [option]: image }, live);
  const others = Object.entries(overrides).map(([key, own]) => `${splitOption(key).who}: ${own}`);
  return [global, ...others.sort()].join(", ");
}

/**
 * Makes this image the only one in the configuration. No daemon restarts: cephadm reads the option
 * when it deploys one.
 */
function imageCommands(image: string, live: Config): CephCommand[] {
  const declared = { [option]: image };
  return configCommands(effectiveConfig(declared, live), declared);
}

const script = shellScripts(__dirname, "kind.sh", { BOOTSTRAP_RECORD: bootstrapRecord });
const REMOVE = script("remove_cluster");
const EMPTY = script("empty_disk");

/**
 * Destroys a cluster: all daemons on all hosts, then the disks with this cluster's label, and no
 * others.
 * @throws Error if the inventory does not allow it
 */
async function erase(session: Session, inputs: CephClusterInputs): Promise<void> {
  const { name, fsid, members, disks } = inputs;
  if (!inputs.erase)
    throw new Error(
      `destroying the Ceph cluster of ${name} loses all its data; to allow that, add ${name} to ` +
        "storage.erase in the inventory, run `npx croft up`, then destroy again",
    );
  clearClusterCache();
  await Promise.all(
    members.map(async (access) => {
      session.progress(`removing daemons from ${access.host}`);
      await session.run(access, { text: REMOVE, vars: { fsid } }, { timeoutSeconds: 600 });
      for (const disk of disks[access.host] ?? []) {
        const { stdout } = await session.probe(access, { text: READ_DISK, vars: { disk } });
        const { real, holds, fsid: owner } = parseDisk(stdout);
        if (holds !== "bluestore" || owner !== fsid || real === undefined) continue;
        await session.run(access, { text: EMPTY, vars: { real } });
      }
    }),
  );
}
