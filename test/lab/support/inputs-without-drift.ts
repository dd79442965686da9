/**
 * Inputs that cannot be made to drift on a machine, each with the reason. Every other input of
 * every kind must have a case, so none is left out silently.
 */

const access = "how the host is reached, which is no part of what it is";
const members = "whom to ask about the cluster, which is no part of what it is";
const api = "how the API is reached, which is no part of what it holds";
const identity = "names the object: with another name it is another object, and this one is gone";
const meshPeers = "who may be known there, an inventory field; each peer is a row of its own";
const peerFiles =
  "what the last read noted of the files of peers or servers for the next one; each file is a row of its own";
const sources = "where what it is started with lies; what stands there is a row of its own";
const checked = "what is checked when it is declared; each mount is a row of its own";
const erasePermission = "permission in the inventory for a deletion; it stands on no machine";

const node = {
  access,
  node: identity,
  cluster: identity,
  address: "where others find the node, declared by the mesh, whose peers are rows of their own",
  endpoint: "where the node looks for the API; its name is a line in the row of /etc/hosts",
  kubeletConfig: "on a site with options, in cluster/hardening",
  strictModes: "an inventory field; a wider mode shows in `permissions`",
  reservedMiB: "for a warning; the setting is in the row of the kubelet's drop-in",
  authority: "what joining trusts; a host that joined under another one shows in `membership`",
  peers: members,
  acceptedLosses: "permission in the inventory for a drain; it stands on no machine",
  version:
    "reported by the running kubelet every few seconds; another binary shows in the row of its Artifact",
};

const edited =
  "what the inventory said last time, which stands on no machine; edited in storage/data-guards";
const grafana = "on a site with Grafana, which the lab cannot download";
const backups = "on a site with backups, in backups/hosts";
const builds = "on a site with builds, in builds/builds";
const objects = "on a site with object storage, in storage/object-storage";
const virtualDisk = "on a machine with its own kernel, in test/kernel/virtual-disk";

export const inputsWithoutDrift: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "croft:host:Machine": {
    missedRun: "a note on the state itself; in provider/ownership-engine",
    access,
    architecture: "a running system's; only another machine or another installation has another",
    power: "a host that is off without being declared so stops the run",
    switching: "what it takes to switch the host, which is no part of what it is",
    minimumMemoryMiB: "memory is not taken out of a running machine",
    demand: "is only checked before a change",
  },
  "croft:host:Packages": { access, set: identity },
  "croft:host:File": {
    deferrable: "concerns only its creation",
    access,
    path: identity,
    sensitive: "how a preview shows the content",
    checker: "what is run before a change; it leaves nothing",
  },
  "croft:host:Service": {
    deferrable: "concerns only its creation",
    access,
    unit: identity,
    files: sources,
    programs: sources,
  },
  "croft:host:Artifact": { access, set: identity },
  "croft:host:AuthorizedKey": { access, purpose: identity },
  "croft:host:Kernel": { access, set: identity },
  "croft:host:Files": { access, set: identity },
  "croft:host:NoSwap": { access },
  "croft:host:Firewall": {
    access,
    rules: "on a site of its own, in network/firewall",
    atBoot: "on a site of its own, in network/firewall",
  },
  "croft:mesh:MeshInterface": { access, interface: identity, peers: meshPeers, peerFiles },
  "croft:mesh:MeshRoutes": {
    access,
    network: identity,
    peers: "who has to answer before the preferred carrier changes; each is a row of its own",
    roaming: "whose routes are let be: they come and go with their members",
    services: "a cluster of IPv6's, which the lab's is not",
  },
  "croft:mesh:MeshPeer": { interface: identity, peer: identity },
  "croft:mesh:MeshHandover": {
    carriers: "an inventory field; what carries on a host stands in the row of its routes",
    members: "whom to ask about the mesh, which is no part of what it is",
    unproven:
      "who is not reached at this moment, which no step mends; it bars a carrier from going",
  },
  "croft:mesh:TincNode": {
    access,
    network: identity,
    interface: identity,
    peers: meshPeers,
    peerFiles,
  },
  "croft:mesh:TincPeer": {
    network: identity,
    interface: "where the host is looked at; the interface itself is the node's row",
    peer: identity,
  },
  "croft:loadbalancer:Configuration": {
    access,
    servers: "which it may have, an inventory field; each server is a row of its own",
    serverFiles: peerFiles,
  },
  "croft:loadbalancer:Server": { access, backend: identity, server: identity },
  "croft:kubernetes:Cluster": {
    cluster: "an inventory field; kubeadm's own stands in `configuration` of each control plane",
    candidates: members,
    version: "what the cluster was initialised with; what runs is `version` of each member",
    authority:
      "what the cluster was initialised with; a file edited on a control plane is a row of that control plane",
    authorities: "files of each control plane, in its own row",
    podNetwork:
      "what the cluster was initialised with; a manifest edited on a control plane is a row of that control plane",
    serviceNetwork:
      "what the cluster was initialised with; a manifest edited on a control plane is a row of that control plane",
    corefile:
      "the lab declares none, and an edit of kubeadm's own shows in `addons`; declared and taken back in preview/reverted-inventory",
  },
  "croft:kubernetes:EncryptedSecrets": {
    cluster: identity,
    members,
    secrets: "after the restore of an older snapshot, in cluster/hardening",
  },
  "croft:kubernetes:Images": { access },
  "croft:kubernetes:ControlPlane": node,
  "croft:kubernetes:Worker": node,
  "croft:kubernetes:Addon": {
    cluster: identity,
    addon: identity,
    members,
    order: "the order in which objects are applied, which leaves no trace",
  },
  "croft:ports:Entrances": {
    members,
    release: identity,
    namespace: identity,
    entrances: "what differs from them shows in `state`",
    follows: "a digest of the inventory's release; it stands on no machine",
    state: "on a site with ports and addresses, in network/ports",
  },
  "croft:volumes:GivenUpNode": { members, node: identity },
  "croft:volumes:VolumesPlace": { nodes: access, members, source: checked, directory: checked },
  "croft:nfs:NasExport": { access, nas: checked, remote: checked, mountPoint: checked },
  "croft:web:Certificate": {
    members,
    secret: identity,
    hostname: "needs an ACME server; changed and lost in web/acme",
    server: "needs an ACME server; changed and lost in web/acme",
    standing: "needs an ACME server; changed and lost in web/acme",
    shadowed: "only decides a warning",
  },
  "croft:web:EarlyCertificate": {
    members,
    secret: "the Certificate reads it",
    hostname: "the Certificate reads it",
    server: "the Certificate reads it",
  },
  "croft:web:ConstrainedRoot": {
    template: "exists only in the state",
    key: "exists only in the state",
    domain: "exists only in the state",
  },
  "croft:network-policies:Enforcement": {
    access,
    problems: "on a machine with its own kernel, in test/kernel/network-policies",
  },
  "croft:releases:ReleaseObjects": {
    cluster: identity,
    release: identity,
    namespace: identity,
    kubeconfig: api,
    otherServers: api,
    serverName: api,
    confidential: "says only how differences are worded, in applications/image-releases",
    comparison: "where no API server answers, in cluster/cluster-outage",
    values:
      "what nobody declared of a record's values shows in `differences`, the rest in the release's own row",
    upgrade: "what is done before an upgrade; it stands on no machine",
    chart: "how a change is previewed and prepared; it stands on no machine",
    secretsDigest:
      "what the pods have last started on; the live Secret is in the row of its own release",
    takenOverAs: "only the state has it",
  },
  "croft:web:ForeignIngresses": {
    kubeconfig: api,
    publicCharts: "follows from the inventory; the policy is in the row of its Addon",
    own: "follows from the inventory",
  },
  "croft:releases:ReleaseCrds": {
    release: identity,
    kubeconfig: api,
    chart: "decides whether a change is a downgrade",
    definitions: "on a chart with CRDs, in test/plugins/chart-crds",
    file: "where the workstation has the definitions",
    sharedWith: "follows from the inventory",
  },
  "croft:releases:ChartVolumes": {
    kubeconfig: api,
    local: "follows from the charts",
    shared: "follows from the charts",
    problems: "on a chart with local claims, in storage/chart-volumes",
  },
  "croft:volumes:DiskLinks": {
    locations: "on a volume with a `disk`, in storage/chart-volumes",
    workers: access,
  },
  "croft:releases:ChartSecrets": {
    release: identity,
    namespace: identity,
    kubeconfig: api,
    location: "follows from the inventory",
    place: access,
    generated: "follows from the chart",
    revision: "the release's own row has it",
    unkept: "on a chart that generates a password, in applications/chart-life",
  },
  "croft:partial-runs:AppliedSite": {
    releases: "digests of the inventory, which only the state has",
    site: "a digest of the inventory, which only the state has",
    kubeconfig: "how it reaches the API",
  },
  "croft:releases:ReleaseCheck": {
    release: identity,
    namespace: identity,
    kubeconfig: api,
    versions: "what was last checked; the live ones are in the row of the release's objects",
    revision:
      "what was last checked; the live revision and values are in the row of the release's objects",
    timeoutSeconds: "how long a run waits; it stands on no machine",
    isChart: "follows from the inventory",
    isTakenOver: "follows from the state",
    secretsDigest: "what was last checked; the live Secret is in the row of its own release",
    unfinished: "after a failed upgrade, in upgrades/application-upgrades",
    upgrade: "what is checked after an upgrade; it stands on no machine",
    secrets: "only masked in logs",
  },
  "croft:storage:CephImage": {
    access,
    reference: "an image is there by this name or it is gone, which is a case",
  },
  "croft:storage:CephCluster": {
    name: "an inventory field; the cluster knows itself by `fsid`",
    members,
    fsid: "a cluster's identity never changes; another one is another cluster",
    version: "what the daemons run; another version is an upgrade, which no hand does in passing",
    monitorAddresses: "of the first monitors only; where monitors run is a CephService",
    disks: "what a deletion empties; each disk is a CephOsd",
    erase: erasePermission,
  },
  "croft:storage:CephHost": { access, members, fsid: "the cluster's own row has it" },
  "croft:storage:CephService": { members, service: identity },
  "croft:storage:CephOsd": {
    access,
    members,
    fsid: "guards against disks of other clusters; the cluster's own row has it",
    disk: identity,
    uuid: "what the last read noted of the disk for the next one, which may find it broken",
    erase: erasePermission,
  },
  "croft:storage:CephFilesystem": { members, filesystem: identity, erase: erasePermission },
  "croft:storage:CephClient": { members, client: identity },
  "croft:monitoring:AlertRules": {
    access,
    path: identity,
    content: "on a site with `monitoring.rules`; edited by hand in operation/logs-and-metrics",
  },
  "croft:monitoring:PackageSource": {
    access,
    name: identity,
    url: grafana,
    keys: "where the key is published; the key itself is `fingerprint`",
    fingerprint: grafana,
  },
  "croft:storage:CephObjectStore": {
    members,
    store: identity,
    pools: objects,
    failureDomains: "compared as a filesystem's, which is a case",
    quotas: "compared as a filesystem's, which is a case",
    settings: objects,
    erase: erasePermission,
  },
  "croft:storage:CephObjectUser": {
    members,
    user: identity,
    accessKey: objects,
    secretKey: objects,
    settings: objects,
  },
  "croft:storage:CephDiskPool": {
    members,
    pools: "compared as a filesystem's, which is a case",
    failureDomains: "compared as a filesystem's, which is a case",
    quotas: "compared as a filesystem's, which is a case",
    settings: virtualDisk,
  },
  "croft:storage:CephDiskImage": {
    members,
    disk: identity,
    sizeGiB: virtualDisk,
    lockable: virtualDisk,
    host: "an inventory field; the mount is a row of its own",
    hostAway: access,
    erase: erasePermission,
  },
  "croft:storage:CephDiskMount": {
    access,
    members,
    others: access,
    disk: identity,
    client: "stands in the mount's files, which `files` compares as a whole",
    key: "stands in the mount's files, which `files` compares as a whole",
    monitors: "stand in the mount's files, which `files` compares as a whole",
    mountPoint: "stands in the mount's files, which `files` compares as a whole",
    sizeGiB: "a mounted ext4 cannot shrink, and it fills its image, which is a row of its own",
    mounted: virtualDisk,
    enabled: virtualDisk,
    files: virtualDisk,
    formerHosts: virtualDisk,
  },
  "croft:storage:CephDirectory": {
    members,
    mountPoint: "where it is looked at from; each mount is a row of its own",
    path: identity,
  },
  "croft:storage:CephHealth": { members, gate: identity },
  "croft:storage:CephMetrics": {
    members,
    served: "on a site with monitoring, in operation/monitoring",
  },
  "croft:storage:FencedNode": { node: identity, filesystem: identity, fencing: members },
  "croft:storage:CephMount": {
    access,
    fencing: members,
    fencingKey: "stands in the mount's files, which `files` compares as a whole",
    fsid: "stands in the mount's files, which `files` compares as a whole",
    filesystem: identity,
    client: "stands in the mount's files, which `files` compares as a whole",
    key: "stands in the mount's files, which `files` compares as a whole",
    monitors: "stand in the mount's files, which `files` compares as a whole",
    mountPoint: identity,
  },
  "croft:storage:CephRemount": {
    filesystem: identity,
    mountPoint: "each mount is a row of its own",
    hosts: access,
    nodes: "which hosts to drain, which is no part of what they are",
    controlPlanes: members,
  },
  "croft:releases:ReleaseData": {
    volumes: edited,
    mounts: edited,
    acceptedLosses: "permission in the inventory for a drain; it stands on no machine",
    secrets: edited,
    generated: edited,
    awaited: edited,
    sizes: "only for the advice of a refusal",
    namespaces: "where it looks for the files of containers",
    impliedNamespaces: edited,
    abandoned: "permission in the inventory for a change; it stands on no machine",
    directory: "where it looks for data",
    volumeHosts: access,
    backing: "where it looks for data",
    workers: access,
    localHosts: edited,
    stack: "only for the advice of a refusal",
  },
  "croft:volumes:LocalVolumes": {
    hosts:
      "a missing folder is a warning, since an empty one is no repair; storage/local-volumes has it",
    abandoned: "a permission; it stands on no machine",
    erased: "the lab's site erases nothing; local-volumes.test.ts has a folder that is back",
    workers: access,
  },
  "croft:builds:BuiltImages": {
    release: identity,
    builders: builds,
    nodes: builds,
    builds: "what is built, which stands on the workstation; its hashes are each host's `tags`",
    mirror: "where base images come from, which leaves no trace",
    away: access,
  },
  "croft:builds:KeptImages": { access, deployed: builds },
  "croft:backups:BackupBucket": {
    access,
    bucket: "stands in one file with the keys, whose difference shows in `secretKey`",
    keyId: "stands in one file with the secret key, in which its difference shows",
    secretKey: "on a site with a bucket, in backups/backup-copy",
  },
  "croft:network-policies:Connections": {
    isolated: edited,
    policies: "what it compares the connections with",
    namespaces: "how it tells the release of a pod",
    workers: access,
    clusterNetworks: "what it leaves out",
  },
  "croft:backups:PathSizes": { paths: edited, places: "where it measures them" },
  "croft:backups:HostBackup": {
    access,
    repository: backups,
    keeper: "how the host with the repository is reached",
    server: "an inventory field; a server without the repository shows as its creation",
    keyOptions: "for a line on a server that Croft cannot read",
    reserve: "on a site whose repositories have none, in backups/bad-days",
    passphrase: backups,
    cacheVersion: "a note of what was done once; host-backup.test.ts has it missing",
  },
};
