# yaml-language-server: $schema=schema.json
# Four Raspberry Pi 4B on one PoE switch: a controller and as many workers as you want.
#
# Before the first preview: put your addresses here, and run `npx croft trust --stack pi` to add each machine's public
# host key. A twin of this site needs neither.
site: pi

classes:
  # arm64 is the architecture of the user land. The 32-bit Raspberry Pi OS runs under a 64-bit kernel on the same board,
  # but Kubernetes' programs are not made for it: install the 64-bit edition.
  controller:
    architecture: arm64
    roles: [control-plane]
  worker:
    architecture: arm64
    roles: [worker]

hosts:
  pi1:
    class: controller
    address: 192.168.1.21
    mesh: 10.66.0.21
  pi2:
    class: worker
    address: 192.168.1.22
    mesh: 10.66.0.22
  pi3:
    class: worker
    address: 192.168.1.23
    mesh: 10.66.0.23
  pi4:
    class: worker
    address: 192.168.1.24
    mesh: 10.66.0.24

mesh:
  kind: wireguard
  network: 10.66.0.0/24

kubernetes:
  version: v1.36.8
  containerd: 2.3.8
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16

# One board has the files of all, on a disk at its USB port. Charts get their volumes there.
nfs:
  host: pi1
  directory: /srv/share
  mountPoint: /srv/home

volumes:
  class: shared
