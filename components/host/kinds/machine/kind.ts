import { onHost } from "#provider/description";
import type { InputFault, Kind, Properties, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import {
  machineFacts,
  type MachineFacts,
  machineFaults,
  machineWarnings,
  podLogs,
  renamingFaults,
} from "./facts";
import type { MachineInputs } from "./resource";
import { awake, powerOf, start, stop, stopFaults } from "#components/addons/power/stopped-host";
import { START_AT_BOOT } from "./ssh-server";

export const kind: Kind<MachineInputs> = {
  type: "croft:host:Machine",
  onChange: {
    access: "silent",
    hostname: "update",
    architecture: "update",
    disks: "update",
    minimumMemoryMiB: "update",
    demand: "silent",
    sshAtBoot: "update",
    hostsFileAtBoot: "update",
    fileSystems: "update",
    power: "update",
    switching: "silent",
    missedRun: "kept",
  },
  optional: ["missedRun"],
  standing: "power",
  ownsHost: true,

  check({ hostname, disks }) {
    const faults: InputFault[] = [];
    if (!/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(hostname)) {
      faults.push({ property: "hostname", reason: `"${hostname}" is not a DNS label` });
    }
    disks.forEach((disk, i) => {
      if (!disk.startsWith("/dev/disk/by-id/")) {
        faults.push({ property: `disks[${i}]`, reason: `"${disk}" is not under /dev/disk/by-id/` });
      }
    });
    return faults;
  },

  id: ({ access }) => access.host,

  describe({ op, inputs: { access, hostname, power } }) {
    const itself = { subject: onHost(access), isSubject: true };
    if (op === "delete") return { ...itself, verb: "forget", object: access.host };
    if (power === "off")
      return { ...itself, verb: "drain", object: `${access.host} and switch it off` };
    return {
      ...itself,
      verb: "prepare",
      object: `${access.host} for its roles, named ${hostname}`,
    };
  },

  async read(reader, declared) {
    if (declared.access.stopped === true)
      return { inputs: { ...declared, power: await powerOf(declared) } };
    const facts = await readFacts(reader, declared);
    return {
      inputs: {
        ...declared,
        hostname: facts.hostname,
        // The real value, even if the type does not allow it: a wrong architecture must show as a
        // difference.
        architecture: facts.architecture as MachineInputs["architecture"],
        disks: declared.disks.filter((disk) => facts.disks.includes(disk)),
        minimumMemoryMiB: Math.min(declared.minimumMemoryMiB, facts.memoryMiB),
        sshAtBoot: facts.ssh.atBoot,
        hostsFileAtBoot: facts.hostsFileAtBoot,
        fileSystems: facts.readOnly === "" ? "writable" : `${facts.readOnly} is read-only`,
        power: "on",
      },
      warnings: machineWarnings(facts, declared.access.host),
      outputs: outputsOf(facts),
    };
  },

  /** Checked before any change, so that a wrong host is never modified. */
  async refuse(reader, declared, live) {
    if (declared.power === "off") return stopFaults(reader, declared, live?.power === "on");
    // It cannot be queried before it is on.
    if (live?.power === "off") return [];
    const began = Date.now() / 1000;
    const facts = await readFacts(reader, declared);
    // The host read its clock at some moment since then: a slow answer is not a slow clock.
    const now = Math.min(Math.max(facts.now, began), Date.now() / 1000);
    const faults = machineFaults(facts, declared, now);
    if (live === undefined) faults.push(...renamingFaults(facts, declared));
    return faults.map((fault) => `${declared.access.host} ${fault}`);
  },

  create: configure,
  async update(session, olds, news) {
    if (news.power === "off") {
      const facts = await readFacts(session, { ...news, access: awake(news.access) });
      await stop(session, news);
      return outputsOf(facts);
    }
    if (olds.power === "off") {
      await start(session, news);
      const faults = machineFaults(await readFacts(session, news), news, Date.now() / 1000);
      if (faults.length > 0) throw new Error(`${news.access.host} ${faults.join("; ")}`);
    }
    return configure(session, news);
  },
  delete: () => Promise.resolve(),
};

async function configure(session: Session, inputs: MachineInputs): Promise<Properties> {
  const facts = await readFacts(session, inputs);
  if (facts.hostname !== inputs.hostname) {
    await session.run(inputs.access, { text: NAME, vars: { hostname: inputs.hostname } });
  }
  if (facts.hostsFileAtBoot !== inputs.hostsFileAtBoot) {
    await session.run(inputs.access, { text: KEEP_HOSTS_FILE });
  }
  const { unit, target } = facts.ssh;
  if (unit !== "" || target !== "") {
    await session.run(inputs.access, { text: START_AT_BOOT, vars: { unit, target } });
  }
  return outputsOf(facts);
}

async function readFacts(reader: Reader, inputs: MachineInputs): Promise<MachineFacts> {
  const vars = { disks: inputs.disks.join("\n") };
  return machineFacts(await reader.probe(inputs.access, { text: READ, vars }));
}

function outputsOf({ kernel, memoryMiB }: MachineFacts): Properties {
  return { kernel, memoryMiB };
}

/**
 * The module of cloud-init that rewrites /etc/hosts at each boot if `manage_etc_hosts` is set, as
 * Raspberry Pi Imager and Proxmox do. The host would then no longer find the cluster's API.
 */
const rewriter = "^ *- *update_etc_hosts";

/** Folders that must be writable where they exist, the outer ones first. */
const WRITTEN_FOLDERS = ["/", "/etc", "/var", "/var/lib", podLogs];

/**
 * Comments the module out, since user data take precedence over any `manage_etc_hosts` in a file.
 * Its template must not be a link to /etc/hosts: dpkg would delete both when somebody purges
 * cloud-init.
 */
export const KEEP_HOSTS_FILE = `sed -i 's/${rewriter}/#&/' /etc/cloud/cloud.cfg`;

const script = shellScripts(__dirname, "kind.sh", {
  REWRITER: rewriter,
  WRITTEN_FOLDERS,
});
export const READ = script("read_machine");
const NAME = script("set_hostname");
