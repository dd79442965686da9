# yaml-language-server: $schema=schema.json
# Two towers full of disks at home, and a small server at a provider. All three are control planes, so that any
# one may fail. Workloads and data stay at home.
#
# Before the first preview: put your addresses and disks here, and run `npx croft trust --stack towers` to add each
# machine's public host key. A twin of this site needs none of these.
site: towers

classes:
  tower:
    architecture: amd64
    roles: [control-plane, worker, storage]
    labels: { topology.kubernetes.io/zone: home }
  vps:
    architecture: amd64
    # Not a worker: it has only 4 GB of memory. As load balancer it passes the pages on to the towers, through the mesh.
    roles: [control-plane, load-balancer]
    # From the internet, only SSH, the mesh and the pages are reachable: not the API, nor any other port.
    facing: internet
    labels: { topology.kubernetes.io/zone: provider }
    # Keeps CoreDNS and everything else that tolerates a control plane at home as well.
    taints: [exposed=internet:NoSchedule]

hosts:
  # Core i7, 32 GB. Plan about 1 GB of memory for each TB of disks.
  i7:
    class: tower
    address: 192.168.20.11
    behind: home
    mesh: 10.69.0.11
    disks:
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A001
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A002
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A003
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A004
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A005
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A006
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A007
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A008
  # AMD A8, 16 GB.
  a8:
    class: tower
    address: 192.168.20.12
    behind: home
    mesh: 10.69.0.12
    disks:
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1B001
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1B002
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1B003
      - /dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1B004
  # Two cores, 4 GB, a public address that does not change.
  edge:
    class: vps
    address: 203.0.113.20
    mesh: 10.69.0.20

peers:
  # At home and away. The server relays its traffic to the towers when it cannot connect to them directly.
  laptop:
    mesh: 10.69.0.100

# What runs here today. To move to WireGuard without losing a connection, write `both`, run `pulumi up`, write
# `wireguard`, and run it again (docs/operating.md, "The mesh").
mesh:
  kind: tinc
  network: 10.69.0.0/24
  # The link to the provider uses PPPoE.
  linkMtu: 1492

kubernetes:
  version: v1.36.8
  containerd: 2.3.8
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16

storage:
  version: 18.2.7
  # Two copies, one in each tower: there is no place for a third.
  replicas: 2
  filesystem:
    name: home
    mountPoint: /srv/home
    directories:
      # The user that the pods of the release below run as.
      visits: { owner: 65532 }
    peers: [laptop]

# Any chart's PersistentVolumeClaim gets a folder of its own on the CephFS.
volumes:
  class: shared

# Pages that the whole internet reaches: their names lead to the server's address. Once the domain is yours, write
# `certificates: letsencrypt`.
web:
  domain: towers.example.org
  certificates: own

releases:
  # A first page that shows every layer at work, https://visits.towers.example.org. Its image exists only in the lab's
  # registry: replace this release with your own services before you converge real machines.
  visits:
    namespace: visits
    chart: charts/visits
    page: { name: visits, service: visits, port: 80 }
    values:
      storage:
        mountPoint: /srv/home

# Not supported yet:
# - RBD and S3.
# - More than one Ceph monitor: with one in each tower, neither could fail, and the server is no place for a third.
# - Ubuntu: everything has been tested on Debian 12 only.
