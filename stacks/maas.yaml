# yaml-language-server: $schema=schema.json
# OptiPlexes on a network of their own, installed by MaaS, which runs on a small Zotac. Only the Zotac is in both
# networks, so the OptiPlexes are reached through it.
#
# Before the first preview: put your addresses and account here, and run `npx croft trust --stack maas` to add each machine's
# public host key. A twin of this site needs neither: `npx croft lab --stack maas`.
site: maas
defaults: 2027

classes:
  # Two bonded NICs; the only machine that the home network can reach.
  rack:
    architecture: amd64
    user: me
    roles: [load-balancer]
  # Roles are set on each host, where `npx croft maas --stack maas` writes them from the MaaS tags.
  optiplex:
    architecture: amd64
    user: ubuntu

hosts:
  zotac:
    class: rack
    address: 192.168.40.10
    mesh: 10.71.0.10
    power: { kind: digital-loggers, address: 192.168.40.70, outlet: 1, user: admin }
  opti1:
    class: optiplex
    address: 10.40.0.21
    jump: zotac
    mesh: 10.71.0.21
    roles: [control-plane]
    power: { kind: digital-loggers, address: 192.168.40.70, outlet: 2, user: admin }
  opti2:
    class: optiplex
    address: 10.40.0.22
    jump: zotac
    mesh: 10.71.0.22
    roles: [worker]
    labels: { topology.kubernetes.io/zone: rack }
    power: { kind: digital-loggers, address: 192.168.40.70, outlet: 3, user: admin }
  opti3:
    class: optiplex
    address: 10.40.0.23
    jump: zotac
    mesh: 10.71.0.23
    roles: [worker]
    labels: { topology.kubernetes.io/zone: rack }
    power: { kind: digital-loggers, address: 192.168.40.70, outlet: 4, user: admin }

maas:
  url: http://192.168.40.10:5240/MAAS
  roles: { k8s-master: [control-plane], k8s-node: [worker] }
  # These machines are often released and redeployed, and nothing on them is worth keeping.
  erase: [opti1, opti2, opti3]

mesh:
  kind: wireguard
  network: 10.71.0.0/24

kubernetes:
  version: v1.36.8
  containerd: 2.3.9
  # Releases do not wait for each other, unless they say `after`. This many are installed at a time.
  parallelReleases: 8
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16

# This example declares no storage. Releases can keep data on local volumes, NFS or Ceph (docs/guides/volumes.md).
#
# Not supported yet:
# - Configuring the bond and the VLAN, and one address of the Zotac per network: every host connects to the one above.
#
# Not tested: a real MaaS, and Ubuntu itself (docs/developers/lab.md#what-is-supported).
