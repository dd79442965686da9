import { parseAllDocuments } from "yaml";
import { above, domainOf, placeOf, ROOT, type RuleFacts } from "./crush";
import type { ClusterFacts, FilesystemFacts, OrchestratorFacts, OsdFacts } from "./facts";

// Ceph's own documents are read field by field below.
/* eslint-disable @typescript-eslint/no-explicit-any */

/** @throws Error if the text is not what session.py prints. */
export function parseFacts(text: string): ClusterFacts {
  const raw = JSON.parse(text) as any;
  const dump = raw.osdDump ?? {};
  const rules = rulesOf(raw);
  return {
    fsid: raw.status.fsid,
    health: {
      status: raw.status.health.status,
      checks: Object.fromEntries(
        Object.entries<any>(raw.status.health.checks).map(([k, c]) => [k, c.summary.message]),
      ),
    },
    errors: Object.entries<any>(raw.status.health.checks)
      .filter(([, check]) => check.severity === "HEALTH_ERR" && !check.muted)
      .map(([code]) => code),
    muted: Object.entries<any>(raw.status.health.checks)
      .filter(([, check]) => check.muted)
      .map(([code]) => code),
    unclean: without(/^active\b.*\bclean\b/, raw.status.pgmap?.pgs_by_state ?? []),
    inactive: without(/^active\b/, raw.status.pgmap?.pgs_by_state ?? []),
    quorum: [...raw.status.quorum_names].sort(),
    election: election(raw.monDump ?? {}),
    managers: [...raw.mgr].sort(),
    managerStarts: raw.mgrStarts ?? [],
    metrics: raw.metrics ?? "nowhere",
    versions: Object.fromEntries(
      Object.entries<number>(raw.versions).map(([text, daemons]) => [
        /^ceph version (\S+)/.exec(text)?.[1] ?? text,
        daemons,
      ]),
    ),
    // One that was resumed still has the error that paused it.
    upgrade: raw.upgrade ? { error: (raw.upgrade.paused && raw.upgrade.error) || "" } : undefined,
    metadataServers: [
      ...(raw.fs?.filesystems ?? []).flatMap((f: any) => Object.values<any>(f.mdsmap.info ?? {})),
      ...(raw.fs?.standbys ?? []),
    ]
      .map((daemon: any) => daemon.name)
      .sort(),
    gateways: gateways(raw.status.servicemap?.services?.rgw?.daemons ?? {}),
    osds: osds(raw),
    flags: [...(dump.flags_set ?? []), ...groupFlags(dump)].sort(),
    // Ceph prints 0.95 as 0.94999998807907104.
    fullPercent: Number(((dump.full_ratio ?? 0.95) * 100).toPrecision(4)),
    usage: usage(raw),
    rules,
    strayHosts: strayHosts(raw.osdTree?.nodes ?? []),
    pools: (dump.pools ?? []).map((p: any) => ({
      name: p.pool_name,
      size: p.size,
      minSize: p.min_size,
      failureDomain: rules.find(({ id }) => id === p.crush_rule)?.domain ?? "unknown",
      quota: quota(p),
      uses: p.application_metadata ?? {},
      autoscaling: p.pg_autoscale_mode ?? "on",
      flags: (p.flags_names ?? "").split(","),
    })),
    filesystems: filesystems(raw),
    config: Object.fromEntries(
      (raw.config ?? []).map((c: any) => [
        `${c.section}${c.mask === "" ? "" : `/${c.mask}`}/${c.name}`,
        String(c.value),
      ]),
    ),
    configuration: raw.configuration ?? "",
    clients: Object.fromEntries(raw.auth.map((a: any) => [a.entity, { caps: a.caps, key: a.key }])),
    orchestrator: orchestrator(raw.orchestrator ?? {}),
    orchestrated: raw.hosts !== null && raw.hosts !== undefined,
    hosts: (raw.hosts ?? []).map((h: any) => ({
      name: h.hostname,
      address: h.addr,
      labels: [...h.labels].sort(),
      maintenance: /^maintenance$/i.test(h.status ?? ""),
    })),
    outdatedDaemons: Object.entries<string>(raw.configuredAt ?? {})
      .filter(([, time]) => Date.parse(time) < Date.parse(raw.monDump.modified))
      .map(([daemon]) => daemon),
    services: Object.fromEntries(
      specifications(raw.services ?? "").map((spec: any) => [
        spec.service_name ?? spec.service_type,
        spec,
      ]),
    ),
    identity: raw.identity ?? undefined,
    publicKey: raw.public?.trim() ?? undefined,
  };
}

/** @param states "active+clean+scrubbing" and the like, with how many placement groups are in it */
function without(good: RegExp, states: any[]): number {
  return states.reduce(
    (sum, { state_name, count }) => sum + (good.test(state_name) ? 0 : count),
    0,
  );
}

/** Some versions end the field's name with a colon and a space. */
function election(dump: any): ClusterFacts["election"] {
  const names: string = dump.disallowed_leaders ?? dump["disallowed_leaders: "] ?? "";
  return {
    classic: dump.election_strategy === 1,
    disallowed: (names.match(/[\w-]+/g) ?? []).sort(),
  };
}

/** Beside the daemons, the map has a "summary". */
function gateways(daemons: any): string[] {
  return Object.values<any>(daemons)
    .flatMap((daemon) => daemon.metadata?.id ?? [])
    .sort();
}

/** An orchestrator without services prints "No services reported" instead of an empty document. */
function specifications(text: string): unknown[] {
  return parseAllDocuments(text)
    .map((document) => document.toJS() as unknown)
    .filter((spec) => typeof spec === "object" && spec !== null);
}

function osds(raw: any): OsdFacts[] {
  const nodes: any[] = raw.osdTree?.nodes ?? [];
  const node = (id: number) => nodes.find((n) => n.type === "osd" && n.id === id);
  const meta = (id: number) => (raw.osdMetadata ?? []).find((m: any) => m.id === id);
  const hostOf = (id: number) =>
    nodes.find((n) => n.type === "host" && (n.children ?? []).includes(id))?.name ?? "";
  return (raw.osdDump?.osds ?? []).map((o: any) => ({
    id: o.osd,
    uuid: o.uuid,
    up: o.up === 1,
    in: o.in === 1,
    reweight: node(o.osd)?.reweight ?? 0,
    crushWeight: node(o.osd)?.crush_weight ?? 0,
    size: Number(meta(o.osd)?.bluestore_bdev_size ?? 0),
    host: hostOf(o.osd),
    machine: meta(o.osd)?.hostname ?? hostOf(o.osd),
    location: placeOf(nodes, o.osd),
  }));
}

function usage({ status, osdDf, df }: any): ClusterFacts["usage"] {
  return {
    usedBytes: status.pgmap?.bytes_used ?? 0,
    totalBytes: status.pgmap?.bytes_total ?? 0,
    percentByOsd: Object.fromEntries((osdDf?.nodes ?? []).map((o: any) => [o.id, o.utilization])),
    bytesByPool: Object.fromEntries((df?.pools ?? []).map((p: any) => [p.name, p.stats.stored])),
  };
}

function rulesOf(raw: any): RuleFacts[] {
  return (raw.rules ?? []).map((r: any) => ({
    id: r.rule_id,
    name: r.rule_name,
    domain: domainOf(r.rule_name, r.steps),
  }));
}

function strayHosts(nodes: any[]): string[] {
  return nodes
    .filter(({ id, type }) => type === "host" && above(nodes, id)[0]?.name !== ROOT)
    .map(({ name }) => name);
}

function quota({ quota_max_bytes: bytes, quota_max_objects: objects }: any): string {
  return [...(bytes ? [`${bytes} bytes`] : []), ...(objects ? [`${objects} objects`] : [])].join(
    ", ",
  );
}

/** Flags set by `ceph osd set-group`: on hosts and other buckets, device classes and OSDs. */
function groupFlags(dump: any): string[] {
  const groups = { ...dump.crush_node_flags, ...dump.device_class_flags };
  const ofOsds = (dump.osds ?? []).map((o: any) => [`osd.${o.osd}`, o.state ?? []]);
  return [...Object.entries<any>(groups), ...ofOsds].flatMap(([who, flags]) =>
    flags
      .filter((flag: string) => /^no(up|down|in|out)$/.test(flag))
      .map((f: string) => `${f} ${who}`),
  );
}

/** From what the monitors store for it, which they return even while it is off. */
function orchestrator({ backend, enabled, paused, user, configuration }: any): OrchestratorFacts {
  return {
    backend: backend ?? "",
    enabled: enabled === true,
    paused: paused === "true",
    user: user ?? "root",
    ownConfiguration: configuration === true,
  };
}

function filesystems(raw: any): FilesystemFacts[] {
  const poolName = (id: number) =>
    (raw.osdDump?.pools ?? []).find((p: any) => p.pool === id)?.pool_name ?? String(id);
  return (raw.fs?.filesystems ?? []).map(({ mdsmap }: any) => {
    const serving = Object.values<any>(mdsmap.info ?? {});
    return {
      name: mdsmap.fs_name,
      metadataPool: poolName(mdsmap.metadata_pool),
      dataPools: (mdsmap.data_pools ?? []).map(poolName),
      active: serving.some((d) => d.state === "up:active"),
      ranks: mdsmap.max_mds,
      joinable: mdsmap.flags_state?.joinable !== false,
    };
  });
}
