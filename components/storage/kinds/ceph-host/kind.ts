import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { SilentError } from "#provider/silence";
import { answering, ceph, type CephCommand, until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { readClusterOrSilence, noManager } from "../../live/read-cluster";
import { replacedMark } from "../../live/replacement";
import { settled } from "../../live/settled";
import {
  describeAdminFiles,
  copyAdminFiles,
  lastKnownOnHost,
  knownOf,
  READ_ADMIN_FILES,
} from "./admin-files";
import { clearFormerDaemons } from "./former-daemons";
import { leave } from "./leave";
import type { CephHostInputs } from "./resource";
import { enableUnits, readUnits, describeUnits } from "./units";

const option = "osd_memory_target";

function who(inputs: CephHostInputs): string {
  return `osd/host:${inputs.access.host}`;
}

function setMemory(inputs: CephHostInputs): CephCommand {
  const value = String(inputs.osdMemoryTargetBytes);
  return { to: "mon", command: { prefix: "config set", who: who(inputs), name: option, value } };
}

/**
 * OSDs of the host with a memory target of their own, which overrides the host's, and that target.
 */
export function ownTargets(
  { osds, config }: Pick<ClusterFacts, "osds" | "config">,
  hostname: string,
): Record<string, number> {
  const here = osds.filter(({ machine }) => machine === hostname).map(({ id }) => `osd.${id}`);
  const own = here.map((osd) => [osd, config[`${osd}/${option}`]] as const);
  return Object.fromEntries(
    own.filter(([, target]) => target !== undefined).map(([osd, target]) => [osd, Number(target)]),
  );
}

/** Changes one set of labels into another. */
export function labelCommands(
  hostname: string,
  olds: readonly string[],
  news: readonly string[],
): CephCommand[] {
  const change = (verb: "add" | "rm") => (label: string) =>
    ({ to: "mgr", command: { prefix: `orch host label ${verb}`, hostname, label } }) as const;
  return [
    ...news.filter((label) => !olds.includes(label)).map(change("add")),
    ...olds.filter((label) => !news.includes(label)).map(change("rm")),
  ];
}

/** Has the orchestrator keep the administrator's key on the hosts with that label. */
const deliverKey: CephCommand = {
  to: "mgr",
  command: {
    prefix: "orch client-keyring set",
    entity: "client.admin",
    placement: "label:_admin",
  },
  retrySeconds: 60,
};

const script = shellScripts(__dirname, "kind.sh");
const AWAIT_ADMIN_KEY = script("await_admin_key");
const PREPARE = script("prepare_to_join");

/**
 * Waits for the files that the label `_admin` distributes: without the key on a second host, losing
 * the first would lock Croft out.
 */
async function awaitAdminFiles(
  session: Session,
  { access, labels }: CephHostInputs,
): Promise<void> {
  if (!labels.includes("_admin")) return;
  await session.run(access, { text: AWAIT_ADMIN_KEY }, { timeoutSeconds: 660 });
}

/**
 * Has the orchestrator contact a host that has a new machine. It would otherwise take the host for
 * offline for up to ten minutes, and remember the former daemons and disks. It then deploys the
 * daemons that are missing.
 */
async function rejoin(session: Session, { access, members, address }: CephHostInputs) {
  const hostname = access.host;
  await session.run(access, { text: PREPARE });
  const toManager = (command: CephCommand["command"]): CephCommand => ({
    to: "mgr",
    command,
    timeoutSeconds: 180,
    retrySeconds: 120,
  });
  await ceph(
    session,
    members,
    [
      toManager({ prefix: "orch host add", hostname, addr: address }),
      toManager({ prefix: "orch ps", hostname, refresh: true }),
      toManager({ prefix: "orch device ls", hostname: [hostname], refresh: true }),
    ],
    { timeoutSeconds: 600 },
  );
}

export const kind: Kind<CephHostInputs> = {
  type: "croft:storage:CephHost",
  onChange: {
    access: "silent",
    members: "silent",
    fsid: "silent",
    address: "update",
    labels: "update",
    osdMemoryTargetBytes: "update",
    maintenance: "update",
    adminFiles: "update",
    units: "update",
  },
  id: ({ access }) => access.host,
  describe: ({ op, inputs: { access, address } }) => ({
    subject: onHost(access),
    verb: op,
    object: `Ceph host ${access.host} at ${address}`,
  }),

  async read(reader, declared) {
    const [files, enabled, seen] = await Promise.all([
      reader.probe(declared.access, READ_ADMIN_FILES),
      reader.probe(declared.access, readUnits(declared.fsid)),
      readClusterOrSilence(reader, declared.members),
    ]);
    if (seen instanceof SilentError) {
      const known = await lastKnownOnHost(reader, declared);
      const adminFiles = describeAdminFiles(declared, files, known);
      const units = describeUnits(enabled);
      if (adminFiles === settled.host.adminFiles && units === settled.host.units) throw seen;
      // This may be why the cluster does not answer: no host has a key, knows the monitors, or
      // started them at boot.
      return { inputs: { ...declared, adminFiles, units } };
    }
    const host = seen?.facts.hosts.find(({ name }) => name === declared.access.host);
    if (seen === undefined || host === undefined) {
      if (seen !== undefined && !seen.facts.orchestrated) throw new SilentError(noManager);
      return undefined;
    }
    const { address, labels, maintenance } = host;
    const [own] = Object.values(ownTargets(seen.facts, declared.access.host));
    const memory = own ?? Number(seen.facts.config[`${who(declared)}/${option}`] ?? 0);
    const adminFiles = describeAdminFiles(declared, files, knownOf(seen));
    // Entering maintenance disables the units, and leaving it enables them again.
    const units = maintenance ? settled.host.units : describeUnits(enabled);
    return {
      inputs: {
        ...declared,
        address,
        labels,
        osdMemoryTargetBytes: memory,
        maintenance,
        adminFiles,
        units,
      },
    };
  },

  async create(session, inputs) {
    const { access, members, address, labels } = inputs;
    await clearFormerDaemons(session, inputs);
    await session.run(access, { text: PREPARE });
    await ceph(
      session,
      members,
      [
        setMemory(inputs),
        {
          to: "mgr",
          command: { prefix: "orch host add", hostname: access.host, addr: address, labels },
          timeoutSeconds: 180,
          // The manager may still be starting, with its key just set.
          retrySeconds: 60,
        },
        ...(labels.includes("_admin") ? [deliverKey] : []),
      ],
      { timeoutSeconds: 300 },
    );
    await until(session, members, 60, ({ hosts }) =>
      hosts.some(({ name }) => name === access.host) ? undefined : "waiting for the orchestrator",
    );
    await awaitAdminFiles(session, inputs);
  },

  async update(session, _olds, news, changed) {
    const { access, members, address } = news;
    const hostname = access.host;
    const seen = await answering(session, members);
    const { facts } = seen;
    // Before the commands, which may run on this host.
    if (changed.includes("adminFiles")) await copyAdminFiles(session, seen, access);
    const olds = facts.hosts.find(({ name }) => name === hostname);
    if (olds === undefined) throw new Error(`the orchestrator no longer knows ${hostname}`);
    if (olds.labels.includes(replacedMark)) await rejoin(session, news);
    const move: CephCommand = {
      to: "mgr",
      command: { prefix: "orch host set-addr", hostname, addr: address },
      timeoutSeconds: 120,
    };
    const exit: CephCommand = {
      to: "mgr",
      command: { prefix: "orch host maintenance exit", hostname },
      timeoutSeconds: 120,
    };
    const own = Object.keys(ownTargets(facts, hostname)).map((osd): CephCommand => {
      return { to: "mon", command: { prefix: "config rm", who: osd, name: option } };
    });
    await ceph(session, members, [
      ...(olds.maintenance ? [exit] : []),
      ...(olds.address === address ? [] : [move]),
      ...labelCommands(hostname, olds.labels, news.labels),
      ...(news.labels.includes("_admin") ? [deliverKey] : []),
      setMemory(news),
      ...own,
    ]);
    if (changed.includes("units")) await enableUnits(session, news);
    await awaitAdminFiles(session, news);
  },

  async delete(session, inputs) {
    await leave(session, inputs, {
      to: "mon",
      command: { prefix: "config rm", who: who(inputs), name: option },
    });
  },
};
