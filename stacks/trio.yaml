# yaml-language-server: $schema=schema.json
# Three PCs that are control plane, worker and storage at once, so that any one of them may fail: each runs an API
# server and holds a copy of every Ceph object. There is no spare machine for a load balancer. On each host, the
# API's name resolves to its own API server first.
#
# Before the first preview: put your addresses and disks here, and run `npx croft trust --stack trio` to add each
# machine's public host key. A twin of this site needs none of these, but it needs internet access for Cassandra.
site: trio

classes:
  pc:
    architecture: amd64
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
  # Encrypted Secrets, an audit log, no profiling, and strict file modes.
  hardened: true
  # Releases do not wait for each other, unless they say `after`. This many are installed at a time.
  parallelReleases: 8
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16

storage:
  version: 20.2.4
  replicas: 3
  # The pods of a lost node start on the others after three minutes.
  failover: {}
  filesystem:
    name: home
    mountPoint: /srv/home

# Any chart's PersistentVolumeClaim gets a folder of its own on the CephFS.
volumes:
  class: shared

# Each has one member on each PC, and requires no password. Their other values are in charts/*/values.yaml.
releases:
  # Pods reach it at kafka.kafka:9092.
  kafka:
    namespace: kafka
    chart: charts/kafka
    values:
      image: docker.io/apache/kafka:4.1.0
      heap: 1G
      memory: 2Gi
  # Pods reach it at cassandra.cassandra:9042.
  cassandra:
    namespace: cassandra
    chart: charts/cassandra
    values:
      image: docker.io/library/cassandra:5.0.5
      heap: 2G
      memory: 4Gi

# Not supported yet:
# - Rook, and block devices (RBD) for PersistentVolumeClaims: the volumes of Kafka and Cassandra are folders of the CephFS.
#   Only a host can mount a block device, with `storage.virtualDisks`.
#
# Not tested: Ubuntu itself (docs/lab.md#what-was-tried-on-what).
