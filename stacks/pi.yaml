# yaml-language-server: $schema=schema.json
# Four Raspberry Pi 4B on one PoE switch: a controller and as many workers as you want. arm64 is experimental.
#
# For your machines: write their addresses here, and your account on them in place of `me`. Then run
#   npx croft init pi       # prepares the machines, and adds their host keys
#   pulumi up --stack pi
# A twin of this site needs none of these: `npx croft lab --stack pi`.
site: pi
defaults: 2027

classes:
  # arm64 is the architecture of the userland. The 32-bit Raspberry Pi OS runs under a 64-bit kernel on the same board,
  # but there are no Kubernetes binaries for it: install the 64-bit edition.
  controller:
    architecture: arm64
    user: me
    roles: [control-plane]
    packages: [htop]
  worker:
    architecture: arm64
    user: me
    roles: [worker]
    packages: [htop]
  monitor:
    architecture: arm64
    user: me
    roles: [worker, monitoring]
    packages: [htop]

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
    class: monitor
    address: 192.168.1.24
    mesh: 10.66.0.24

mesh:
  kind: wireguard
  network: 10.66.0.0/24

kubernetes:
  version: v1.36.8
  containerd: 2.3.9
  # Releases do not wait for each other. Installing only a few at a time keeps the boards responsive.
  parallelReleases: 4
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16
  # For releases with an `address`, and Services of type LoadBalancer (MetalLB). The router must not hand them out.
  serviceAddresses: [192.168.1.240-192.168.1.250]

# One board is the NFS server for all, and releases get their volumes there. Before the first run, mount a USB disk at the
# directory, with a line in pi1's /etc/fstab.
nfs:
  host: pi1
  directory: /srv/share
  mountPoint: /srv/home

volumes:
  class: shared

# Prometheus on pi4, which also records the boards' temperatures. A short retention spares its SD card.
monitoring:
  keep: 14d
  grafana: true

# Each night, Borg backs up every board and Drupal's volumes to another board than the one with the data. Mount a USB disk
# there too. Drupal stops for a moment meanwhile.
backups:
  to: pi2:/srv/backups

# pi1 and pi2 serve DNS for pi.internal. Have the router's DHCP hand out their addresses.
dns: {}

# Traefik on every worker. With a domain of yours, `certificates: letsencrypt` and `dnsProvider: cloudflare` need no open port.
web:
  domain: pi.internal
  certificates: own
  pages:
    grafana: http://10.66.0.24:3000

releases:
  # https://drupal.pi.internal begins with Drupal's installer.
  drupal:
    page: { name: drupal, port: 80 }
    secrets: { password: generated, root: generated, salt: generated }
    programs:
      drupal:
        image: docker.io/library/drupal:11.5-apache
        files:
          /opt/drupal/web/sites/default/settings.php: |
            <?php
            $databases['default']['default'] = [
              'driver' => 'mysql',
              'host' => 'db',
              'database' => 'drupal',
              'username' => 'drupal',
              'password' => '$(secret:password)',
            ];
            $settings['hash_salt'] = '$(secret:salt)';
            $settings['config_sync_directory'] = '/opt/drupal/config';
            $settings['reverse_proxy'] = TRUE;
            $settings['reverse_proxy_addresses'] = ['10.244.0.0/16', '10.66.0.0/24'];
        volumes:
          /opt/drupal/config: 1Gi
          /opt/drupal/web/sites/default/files: 10Gi
        memory: 512Mi
      db:
        image: docker.io/library/mariadb:11.8
        ports: [3306]
        environment:
          MARIADB_DATABASE: drupal
          MARIADB_USER: drupal
          MARIADB_PASSWORD: $(secret:password)
          MARIADB_ROOT_PASSWORD: $(secret:root)
        volumes: { /var/lib/mysql: 10Gi }
        memory: 512Mi

# Not supported yet:
# - Resource limits for the control plane's pods and kube-proxy. Releases from images have `cpu` and `memory`.
# - Switching a board by its PoE port.
#
# Not tested: real boards, Raspberry Pi OS and Ubuntu. arm64 has run only in emulation (docs/developers/lab.md#what-is-supported).
