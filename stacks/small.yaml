# yaml-language-server: $schema=schema.json
# A minimal site: two machines and a balancer in a mesh, without a cluster. It is quick to create, so Croft's own tests
# break it in many ways. Addresses and host keys of its twin come from the overlay that the lab writes.
site: small
defaults: 2027

classes:
  balancer:
    architecture: amd64
    roles: [load-balancer]
  machine:
    architecture: amd64
    roles: []

hosts:
  front:
    class: balancer
    address: 192.168.60.10
    mesh: 10.60.0.10
  one:
    class: machine
    address: 192.168.60.11
    mesh: 10.60.0.11
  two:
    class: machine
    address: 192.168.60.12
    mesh: 10.60.0.12

peers:
  laptop:
    mesh: 10.60.0.100

mesh:
  kind: wireguard
  network: 10.60.0.0/24
