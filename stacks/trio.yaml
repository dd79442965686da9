# yaml-language-server: $schema=schema.json
# Three PCs that are control plane, worker and storage at once, so that any one of them may fail: each runs an API
# server and holds a copy of every Ceph object. There is no spare machine for a load balancer. On each host, the
# API's name resolves to its own API server first.
#
# For your machines: write their addresses and disks here, and your account on them in place of `me`. Then run
#   npx croft init trio       # prepares the machines, and adds their host keys
#   pulumi up --stack trio
# A twin of this site needs none of these: `npx croft lab --stack trio`.
site: trio
defaults: 2027

classes:
  pc:
    architecture: amd64
    user: me
    roles: [control-plane, worker, storage]

hosts:
  # The system is on the SSD; the 4 TB SATA disk is Ceph's.
  pc1:
    class: pc
    address: 192.168.30.11
    mesh: 10.68.0.11
    disks: [/dev/disk/by-id/ata-ST4000DM004-2CV104_WFN0A001]
  pc2:
    class: pc
    address: 192.168.30.12
    mesh: 10.68.0.12
    disks: [/dev/disk/by-id/ata-ST4000DM004-2CV104_WFN0A002]
  pc3:
    class: pc
    address: 192.168.30.13
    mesh: 10.68.0.13
    disks: [/dev/disk/by-id/ata-ST4000DM004-2CV104_WFN0A003]

mesh:
  kind: wireguard
  network: 10.68.0.0/24

kubernetes:
  # The workstation's kubeconfig names pc1. With a virtual IP (a free address of your network), it works with any one PC off:
  # address: 192.168.30.5
  version: v1.36.8
  containerd: 2.3.9
  # Releases do not wait for each other, unless they say `after`. This many are installed at a time.
  parallelReleases: 8
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16

storage:
  version: 20.2.6
  replicas: 3
  # The pods of a lost node start on the others after three minutes.
  failover: {}
  filesystem:
    name: home
    mountPoint: /srv/home

# Any chart's PersistentVolumeClaim gets a folder of its own on the CephFS.
volumes:
  class: shared

# Each night, Borg backs up every machine and Cassandra onto Ceph, since the system disks are small. Cassandra stops for a
# moment meanwhile.
backups:
  to: /srv/home/backups
  # A copy that survives the loss of Ceph, or of the home. The preview names the secrets for the bucket's keys.
  copyTo:
    endpoint: https://s3.eu-central-003.backblazeb2.com
    region: eu-central-003
    bucket: trio-backups

# pc1 and pc2 serve DNS for trio.internal. Have the router's DHCP hand out their addresses.
dns: {}

# Traefik on every PC. With a domain of yours, `certificates: letsencrypt` and `dnsProvider: cloudflare` need no open port.
web:
  domain: trio.internal
  certificates: own
  users: [me]

# Kafka and Cassandra have one member on each PC. They require no password, so they accept only the releases in their
# `networkPolicy.from`: add your own applications there. Their other values are in charts/*/values.yaml.
releases:
  # Its clients reach it at kafka.kafka:9092.
  kafka:
    namespace: kafka
    chart: charts/kafka
    networkPolicy: { from: [kafka-ui] }
    # A consistent backup would pause all brokers each night. Each message is on all three, so treat them as a queue and not as an archive.
    allow: [no-backup]
    values:
      image: docker.io/apache/kafka:4.1.0
      heap: 1G
      memory: 2Gi
  # At https://kafka.trio.internal. It can delete topics, so it has a login.
  kafka-ui:
    image: ghcr.io/kafbat/kafka-ui:v1.3.0
    page: { name: kafka, port: 8080, login: {} }
    environment:
      KAFKA_CLUSTERS_0_NAME: trio
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka.kafka:9092
  # Its clients reach it at cassandra.cassandra:9042.
  cassandra:
    namespace: cassandra
    chart: charts/cassandra
    networkPolicy: { from: [] }
    values:
      image: docker.io/library/cassandra:5.0.5
      heap: 2G
      memory: 4Gi

# Not supported yet:
# - Rook, and block devices (RBD) for PersistentVolumeClaims: the volumes of Kafka and Cassandra are folders of the CephFS.
#   Only a host can mount a block device, with `storage.virtualDisks`.
#
# Not tested: Ubuntu itself (docs/developers/lab.md#what-is-supported).
