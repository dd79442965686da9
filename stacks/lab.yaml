# yaml-language-server: $schema=schema.json
# The lab's own site: one load balancer, and three nodes that are control plane, worker and storage at once. Addresses,
# host keys and disks of the twin's hosts come from the overlay that the lab writes.
site: lab
defaults: 2027

classes:
  gate:
    architecture: amd64
    roles: [load-balancer]
  node:
    architecture: amd64
    roles: [control-plane, worker, storage]

hosts:
  gate:
    class: gate
    address: 10.77.0.10
    mesh: 10.66.0.10
  node1:
    class: node
    address: 10.77.0.11
    mesh: 10.66.0.11
    disks: [/dev/disk/by-id/croft-node1-disk0]
  node2:
    class: node
    address: 10.77.0.12
    mesh: 10.66.0.12
    disks: [/dev/disk/by-id/croft-node2-disk0]
  node3:
    class: node
    address: 10.77.0.13
    mesh: 10.66.0.13
    disks: [/dev/disk/by-id/croft-node3-disk0]

peers:
  laptop:
    mesh: 10.66.0.100

mesh:
  kind: wireguard
  network: 10.66.0.0/24

kubernetes:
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
  # Nothing in a lab is worth keeping, so `pulumi destroy` may erase all of it.
  erase: [lab]
  filesystem:
    name: home
    mountPoint: /srv/home
    directories:
      # The user that the pods of the release below run as.
      visits: { owner: 65532 }

volumes:
  class: shared

releases:
  visits:
    namespace: visits
    chart: charts/visits
    expose: { port: 80, nodePort: 30080 }
    values:
      storage:
        mountPoint: /srv/home
