/**
 * Creating a Ceph cluster where one already exists. That cephadm creates one is shown on machines.
 */
import { expect, test } from "vitest";
import { kind } from "#components/storage/kinds/ceph-cluster/kind";
import type { CephClusterInputs } from "#components/storage/kinds/ceph-cluster/resource";
import { orchestratorCommands } from "#components/storage/kinds/ceph-cluster/settings";
import { kind as filesystem } from "#components/storage/kinds/ceph-filesystem/kind";
import { kind as host } from "#components/storage/kinds/ceph-host/kind";
import type { CephCommand } from "#components/storage/live/commands";
import { clearClusterCache, readCluster } from "#components/storage/live/read-cluster";
import { settled } from "#components/storage/live/settled";
import type { HostAccess } from "#provider/access";
import type { Script } from "#provider/kind";
import { SilentError } from "#provider/silence";
import { FakeSession, access } from "../kubernetes/fake-session";
import { documents } from "./golden-cluster";

const fsid = "58008053-45af-86fa-9751-e7f6148e6658";

const inputs: CephClusterInputs = {
  name: "lab",
  members: [access("node1"), access("node2")],
  fsid,
  version: "18.2.7",
  image: "quay.io/ceph/ceph:v18.2.7",
  monitorAddresses: { node1: "10.66.0.11", node2: "10.66.0.12" },
  config: { "global/osd_pool_default_size": "3" },
  flags: [],
  ...settled.cluster,
  sshPrivateKey: "PRIVATE",
  sshPublicKey: "ssh-ed25519 AAAA",
  disks: {},
  erase: false,
};

/** Hosts of a cluster with these flags in its OSD map, and with other parts in its documents. */
class Standing extends FakeSession {
  constructor(
    flags: readonly string[],
    private readonly cluster = fsid,
    more: object = {},
  ) {
    clearClusterCache();
    const osdDump = { ...documents.osdDump, flags_set: flags };
    const stdout = JSON.stringify({ ...documents, osdDump, ...more });
    super({ node1: { stdout }, node2: { stdout } });
  }

  override async probe(host: HostAccess, script?: Script) {
    const answer = await super.probe(host);
    const asksForClusters = script?.text.includes("fact begun") === true;
    return asksForClusters ? { ...answer, stdout: `${this.cluster}\n` } : answer;
  }

  /** The commands that were sent, as text. */
  orders(): string[] {
    return this.ran.flatMap(({ stdin }) =>
      (JSON.parse(stdin) as CephCommand[]).map(({ command }) => {
        const { prefix, key } = command as { prefix: string; key?: string };
        return prefix === "osd unset" ? `${prefix} ${key}` : prefix;
      }),
    );
  }
}

// Broken by: adopting a cluster as it is, although the preview promises the declared options.
test("an adopted cluster gets its options and loses its maintenance flags", async () => {
  const session = new Standing(["noout", "pauserd", "pausewr", "sortbitwise"]);
  await kind.create(session, inputs);
  const orders = session.orders();
  expect(orders.filter((order) => order.startsWith("osd"))).toEqual([
    "osd unset noout",
    "osd unset pause",
  ]);
  expect(orders).toContain("config set");
  expect(orders).toContain("cephadm set-priv-key");
});

test("another cluster on the hosts is refused and left alone", async () => {
  const session = new Standing([], "11111111-2222-3333-4444-555555555555");
  await expect(kind.create(session, inputs)).rejects.toThrow(
    "node1 runs another Ceph cluster, 11111111-2222-3333-4444-555555555555",
  );
  expect(session.ran).toEqual([]);
});

// Broken by: checking only whether the orchestrator answers. A paused one answers, but does
// nothing.
test("an orchestrator that is paused, disabled or has another SSH user is reported and repaired", async () => {
  const off = { backend: "", enabled: false, paused: null, user: null, configuration: false };
  const paused = { ...off, backend: "cephadm", enabled: true, paused: "true" };
  const repairs: string[][] = [];
  for (const [orchestrator, description] of [
    [off, "none, module not enabled"],
    [paused, "cephadm, paused"],
    [{ ...paused, user: "evil", configuration: true }, expect.stringContaining("evil")],
  ] as const) {
    const session = new Standing([], fsid, { orchestrator });
    const live = await kind.read(session, inputs);
    expect(live?.inputs.orchestrator).toEqual(description);
    expect(live?.inputs.config).toEqual(inputs.config);
    const { facts } = (await readCluster(session, inputs.members))!;
    repairs.push(orchestratorCommands(facts.orchestrator).map(({ command }) => command.prefix));
  }
  expect(repairs).toEqual([
    ["mgr module enable", "orch set backend"],
    ["orch resume"],
    ["cephadm clear-ssh-config", "cephadm set-user", "orch resume"],
  ]);
  expect((await kind.read(new Standing([]), inputs))?.inputs.orchestrator).toBe("cephadm");
});

/**
 * Hosts that have the cluster's key, but whose monitors do not answer until their units are
 * started.
 */
class Stopped extends Standing {
  override async probe(access: HostAccess, script?: Script) {
    if (this.ran.length > 0) return super.probe(access, script);
    return { code: 4, stdout: "", stderr: "the monitors do not answer", facts: {} };
  }
}

// Broken by: failing the read. If the mesh cuts the monitors off, the run that would repair it
// could never begin.
test("if the monitors do not answer, the cluster's resource shows it, and the others are silent", async () => {
  const stopped = new Stopped([]);
  const live = await kind.read(stopped, inputs);
  expect(live?.inputs).toEqual({ ...inputs, serving: "nobody" });
  const declared = { members: inputs.members } as never;
  await expect(filesystem.read(stopped, declared)).rejects.toThrow(SilentError);
  await kind.update(stopped, live!.inputs, inputs, ["serving"]);
  // Daemons are started on every host, but the admin key is restored on one.
  const firstHosts = stopped.ran.slice(0, 3).map((ran) => ran.host);
  expect(firstHosts).toEqual(["node1", "node2", "node1"]);
});

test("the same applies without a manager", async () => {
  const alone = new Standing([], fsid, { hosts: null, services: null });
  expect((await kind.read(alone, inputs))?.inputs.serving).toBe("monitors without a manager");
  const declared = { members: inputs.members, access: access("node1") } as never;
  await expect(host.read(alone, declared)).rejects.toThrow(SilentError);
});

// Broken by: leaving it to the bootstrap. If that ended early, the first host with the label would
// be waited for in vain.
test.each([
  ["_admin", true],
  ["other", false],
])(
  "the orchestrator is told to deliver the administrator's key: label %s",
  async (label, delivered) => {
    const session = new Standing([]);
    const declared = { access: access("node1"), members: inputs.members, labels: [label] } as never;
    await host.update!(session, declared, declared, []);
    expect(session.ran.some(({ stdin }) => stdin.includes("orch client-keyring set"))).toBe(
      delivered,
    );
  },
);
