import { onHosts, row, type Tampering } from "../../tampering";
import {
  ceph,
  cluster,
  everyMount,
  maskUnits,
  orchestrator,
  stopUnits,
  storageHost,
  unitsLike,
} from "./ceph";

const managersAgain =
  'sleep 10; until ceph mgr dump -f json | grep -q "available.:true.*standbys.:.{"; do sleep 2; done';

/**
 * If the monitor that a stopping daemon has notified is gone, the next one considers the daemon
 * alive for a while.
 */
const monitor = "a monitor";

/**
 * The cluster as its monitors and its orchestrator know it: options, keys, services, flags, health.
 */
export const cephClusterTamperings: readonly Tampering[] = [
  {
    title: "an option of the cluster",
    host: "node1",
    command: ceph("ceph config set global osd_pool_default_size 2"),
    rows: [row(cluster, "storage", 'config["global/osd_pool_default_size"]')],
  },
  {
    title: "the orchestrator told to replace the image's tag by a digest",
    host: "node1",
    command: ceph(
      "ceph config set mgr mgr/cephadm/use_repo_digest true",
      "until ceph config get mon container_image | grep -q @sha256; do sleep 2; done",
    ),
    rows: [row(cluster, "storage", 'config["mgr/mgr/cephadm/use_repo_digest"]', "image")],
    inside: orchestrator,
    proof: {
      command: "cephadm shell -- ceph config get mon container_image 2>/dev/null | cut -d: -f1",
      prints: "quay.io/ceph/ceph",
    },
  },
  {
    title: "another image for some of the daemons",
    host: "node1",
    // The site has no such daemons, so nothing is deployed from it meanwhile.
    command: ceph("ceph config set client.crash container_image localhost/ceph:test"),
    rows: [row(cluster, "storage", "image")],
  },
  {
    title: "the orchestrator's public key",
    host: "node1",
    command: ceph(`ceph config-key set mgr/cephadm/ssh_identity_pub "ssh-ed25519 AAAAevil"`),
    rows: [row(cluster, "storage", "sshPublicKey")],
    inside: orchestrator,
  },
  {
    title: "the orchestrator's private key",
    host: "node1",
    command: ceph("ceph config-key set mgr/cephadm/ssh_identity_key evil"),
    rows: [row(cluster, "storage", "sshPrivateKey")],
    inside: orchestrator,
  },
  {
    title: "a service's specification",
    host: "node1",
    command: ceph("ceph orch set-unmanaged mgr"),
    rows: [row("croft:storage:CephService", "storage-mgr", "specification")],
    inside: orchestrator,
  },
  {
    title: "a daemon of a service stopped",
    host: "node2",
    command: `${stopUnits("ceph-*@mds.home.*")}; sleep 3`,
    rows: [row("croft:storage:CephService", "storage-mds.home", "hosts[1]")],
    stops: "CephFS",
    inside: monitor,
  },
  {
    title: "a daemon of a service masked",
    host: "node2",
    // The monitors miss a standby only after it has been silent for 15 seconds
    // (`mds_beacon_grace`).
    command: `${maskUnits("ceph-*@mds.home.*")}; sleep 15`,
    rows: [
      row("croft:storage:CephService", "storage-mds.home", "hosts[1]"),
      row(storageHost, "storage-node2", "units"),
    ],
    stops: "CephFS",
    inside: monitor,
    proof: { command: `systemctl is-enabled ${unitsLike("ceph-*@mds.home.*")}`, prints: "enabled" },
  },
  {
    title: "a monitor's daemon gone from its host, and its data",
    host: "node3",
    command: `${stopUnits("ceph-*@mon.*")}; rm -rf /var/lib/ceph/*/mon.*; sleep 15`,
    rows: [row("croft:storage:CephService", "storage-mon", "hosts[2]")],
    stops: monitor,
  },
  {
    title: "a monitor that may no longer lead",
    host: "node1",
    command: ceph(
      "ceph mon set election_strategy disallow",
      "ceph mon add disallowed_leader node3",
      "sleep 10",
    ),
    rows: [row("croft:storage:CephService", "storage-mon", "disallowedLeaders[0]")],
    alone: "an election, in which Ceph answers nobody",
  },
  {
    title: "a monitor that was removed from the monitor map",
    host: "node1",
    command: `${ceph("ceph mon remove node3")}; sleep 15`,
    rows: [row("croft:storage:CephService", "storage-mon", "hosts[2]")],
    alone: "an election, in which Ceph answers nobody",
  },
  {
    title:
      "a manager whose key the monitors have forgotten, and a metadata server that may do less",
    host: "node1",
    command: ceph(
      "ceph auth rm $(ceph auth ls | grep -x mgr.node2.*)",
      `ceph auth caps $(ceph auth ls | grep -x mds.home.node2.*) mon "allow r"`,
    ),
    rows: [
      row("croft:storage:CephService", "storage-mgr", "hosts[1]"),
      row("croft:storage:CephService", "storage-mds.home", "hosts[1]"),
    ],
    inside: orchestrator,
  },
  {
    title: "a flag of a maintenance",
    host: "node1",
    command: ceph("ceph osd set noout"),
    rows: [row(cluster, "storage", "flags[0]")],
  },
  {
    title: "a flag of one host's maintenance",
    host: "node1",
    command: ceph("ceph osd set-group noout node3"),
    rows: [row(cluster, "storage", "flags[0]")],
  },
  {
    title: "an option of the cluster for some of its daemons",
    host: "node1",
    command: ceph("ceph config set mon mon_allow_pool_delete true"),
    rows: [row(cluster, "storage", 'config["mon/mon_allow_pool_delete"]')],
  },
  {
    title: "the copies of the managers' own pool",
    host: "node1",
    command: ceph("ceph osd pool set .mgr size 2"),
    rows: [row(cluster, "storage", "managerPool")],
  },
  {
    title: "monitors that are no majority",
    host: "workstation",
    // The remaining monitor needs some seconds to notice, and the metadata servers some more until
    // they stop answering.
    command: `${onHosts(["node2", "node3"], stopUnits("ceph-*@mon.*").replaceAll("'", '"'))} && sleep 45`,
    rows: [row(cluster, "storage", "serving"), ...everyMount],
    alone: "nobody answers for the cluster",
  },
  {
    title: "a cluster without a manager",
    host: "workstation",
    command: onHosts(
      ["node1", "node2"],
      `${stopUnits("ceph-*@mgr.*").replaceAll("'", '"')}; sleep 20`,
    ),
    rows: [row(cluster, "storage", "serving")],
    alone: "the orchestrator is silent",
  },
  {
    title: "the rights of Ceph's administrator",
    host: "node1",
    command: ceph(`ceph auth caps client.admin mon "allow r"`),
    rows: [row(cluster, "storage", "serving")],
    alone: "nobody may ask the cluster anything",
    proof: {
      command: `cephadm shell -- sh -c "ceph auth get client.admin | grep -c 'allow \\*'" 2>/dev/null`,
      prints: "4",
    },
  },
  {
    title: "the orchestrator paused",
    host: "node1",
    command: ceph("ceph orch pause"),
    rows: [row(cluster, "storage", "orchestrator")],
    stops: orchestrator,
  },
  {
    title: "the orchestrator switched off",
    host: "node1",
    // The managers restart, and until one is active, that would be another difference.
    command: ceph(`ceph orch set backend ""`, "ceph mgr module disable cephadm", managersAgain),
    rows: [row(cluster, "storage", "orchestrator")],
    stops: orchestrator,
  },
  {
    title: "a cluster in error",
    host: "node1",
    // A disk would refuse writes before it counts as nearly full. Ceph reports that as an error,
    // and nothing else changes.
    command: ceph("ceph osd set-nearfull-ratio 0.97"),
    rows: [row("croft:storage:CephHealth", "storage", "status")],
    alone: "its gate opens only when the cluster is well",
    heals: ceph("ceph osd set-nearfull-ratio 0.85"),
  },
];
