# yaml-language-server: $schema=schema.json
# Two towers full of disks at home, and a small server at a provider. All three are control planes, so that any
# one may fail. Workloads and data stay at home.
#
# For your machines: write their addresses and disks here, and your account on them in place of `me`. Then run
#   npx croft init towers       # prepares the machines, and adds their host keys
#   pulumi up --stack towers
# A twin of this site needs none of these: `npx croft lab --stack towers`.
site: towers
defaults: 2027

classes:
  tower:
    architecture: amd64
    user: me
    roles: [control-plane, worker, storage]
    labels: { topology.kubernetes.io/zone: home }
  vps:
    architecture: amd64
    user: me
    # Not a worker: it has only 4 GB of memory. As load balancer it proxies the web apps to the towers, through the mesh.
    roles: [control-plane, load-balancer]
    # From the internet, only SSH, the mesh and the web apps are reachable: not the API, nor any other port.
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

# What runs here today. To move to WireGuard without losing a connection, write `both`, run `npx croft up`, write
# `wireguard`, and run it again (docs/guides/remote-access.md).
mesh:
  kind: tinc
  network: 10.69.0.0/24
  # The link to the provider uses PPPoE.
  linkMtu: 1492

kubernetes:
  version: v1.36.8
  containerd: 2.3.9
  # Releases do not wait for each other, unless they say `after`. This many are installed at a time.
  parallelReleases: 8
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16
  # For releases with an `address`, and Services of type LoadBalancer (MetalLB). The router must not hand them out.
  serviceAddresses: [192.168.20.240-192.168.20.250]

storage:
  version: 20.2.6
  # Two copies, one in each tower: there is no place for a third. The server has a monitor, so either tower may fail.
  replicas: 2
  # The pods of a lost node start on the others after three minutes.
  failover: {}
  filesystem:
    name: home
    mountPoint: /srv/home
    directories:
      # Your user on the laptop.
      films: { owner: 1000 }
    peers: [laptop]
  # S3-compatible object storage: `pulumi stack output objects` prints its URL.
  objects:
    users: [photos]
  # A disk for one tower, which the other takes over when you edit `host` (docs/guides/s3-and-virtual-disks.md#virtual-disks). It needs a
  # kernel, which the hosts of a twin lack: on real machines, remove the two #.
  # virtualDisks:
  #   vault: { size: 100Gi, host: i7, mountPoint: /srv/vault }

# Any chart's PersistentVolumeClaim gets a folder of its own on the CephFS.
volumes:
  class: shared

# Web apps are for the home and the laptop, unless their `page` says `from: internet`. The names of those must resolve to the
# server's address. Once the domain is yours, write `certificates: letsencrypt`.
web:
  domain: towers.example.org
  certificates: own

# The towers serve DNS for the site at home. Have the router's DHCP hand out their addresses.
dns: {}

# Each night, Borg backs up every machine and both releases onto Ceph.
backups:
  to: /srv/home/backups
  # That includes one copy of the shared files.
  folders: [/]
  # Jellyfin's transcodes are temporary. If the films are too large, add /srv/home/films.
  exclude: [/srv/home/volumes/films/films-cache/data/transcodes]
  releases:
    films: { volumes: { films-cache: none } }
  # A copy that survives the loss of the home. The preview names the secrets for the bucket's keys.
  copyTo:
    endpoint: https://s3.eu-central-003.backblazeb2.com
    region: eu-central-003
    bucket: towers-backups

# A chart of your own repository is `chart: https://charts.example.org/wiki`, with its `version`.
releases:
  # At https://films.towers.example.org, and for televisions at port 8096 of its address. Its first visitor becomes its
  # administrator, so open it before you add `from: internet` to its `page`.
  films:
    image: docker.io/jellyfin/jellyfin:10.11.5
    page: { name: films, port: 8096 }
    address: 192.168.20.240
    user: 1000
    volumes:
      /config: 10Gi
      /cache: 50Gi
      /media: { path: /srv/home/films, readOnly: true }
    memory: 4Gi
  # Only at home: http://home-assistant.towers.internal:8123.
  home-assistant:
    image: ghcr.io/home-assistant/home-assistant:2026.2.3
    ports: [8123]
    address: 192.168.20.241
    volumes: { /config: 10Gi }
    memory: 2Gi

# Not supported yet:
# - Leaving a host out of the copy in the bucket.
#
# Not tested: Ubuntu itself (docs/developers/lab.md#what-is-supported).
