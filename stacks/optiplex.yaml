# yaml-language-server: $schema=schema.json
# Six Dell OptiPlex 9020 Micro as the cluster, and two Lenovo M93 outside it: the load balancer, and the monitoring host,
# which takes over the virtual IP if that one fails.
#
# For your machines: write their addresses and disks here, and your account on them in place of `me`. Then run
#   npx croft init optiplex       # prepares the machines, and adds their host keys
#   pulumi up --stack optiplex
# A twin of this site needs none of these: `npx croft lab --stack optiplex`.
site: optiplex
defaults: 2027

classes:
  balancer:
    architecture: amd64
    user: me
    roles: [load-balancer]
  monitor:
    architecture: amd64
    user: me
    roles: [monitoring, load-balancer]
  # etcd waits for its disk at every write, so the control planes and Ceph are on different machines.
  control:
    architecture: amd64
    user: me
    roles: [control-plane, worker]
  store:
    architecture: amd64
    user: me
    roles: [worker, storage]

hosts:
  m93-edge:
    class: balancer
    address: 192.168.10.11
    mesh: 10.67.0.11
    power: { kind: tasmota, address: 192.168.10.61 }
  m93-watch:
    class: monitor
    address: 192.168.10.12
    mesh: 10.67.0.12
    power: { kind: tasmota, address: 192.168.10.62 }
  opti1:
    class: control
    address: 192.168.10.21
    mesh: 10.67.0.21
    power: { kind: tasmota, address: 192.168.10.63 }
  opti2:
    class: control
    address: 192.168.10.22
    mesh: 10.67.0.22
    power: { kind: tasmota, address: 192.168.10.64 }
  opti3:
    class: control
    address: 192.168.10.23
    mesh: 10.67.0.23
    power: { kind: tasmota, address: 192.168.10.65 }
  # The system is on the M.2 disk; the 2.5 inch disk is Ceph's.
  opti4:
    class: store
    address: 192.168.10.24
    mesh: 10.67.0.24
    power: { kind: tasmota, address: 192.168.10.66 }
    disks: [/dev/disk/by-id/ata-CT1000MX500SSD1_2045E4C8A101]
  opti5:
    class: store
    address: 192.168.10.25
    mesh: 10.67.0.25
    power: { kind: tasmota, address: 192.168.10.67 }
    disks: [/dev/disk/by-id/ata-CT1000MX500SSD1_2045E4C8A102]
  opti6:
    class: store
    address: 192.168.10.26
    mesh: 10.67.0.26
    power: { kind: tasmota, address: 192.168.10.68 }
    disks: [/dev/disk/by-id/ata-CT1000MX500SSD1_2045E4C8A103]

mesh:
  kind: wireguard
  network: 10.67.0.0/24

kubernetes:
  # The virtual IP, on one of the two balancers. It serves the API and the web apps.
  address: 192.168.10.10
  version: v1.36.8
  containerd: 2.3.9
  # Releases do not wait for each other, unless they say `after`. This many are installed at a time.
  parallelReleases: 8
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16
  # For releases with an `address`, and Services of type LoadBalancer (MetalLB). The router must not hand them out.
  serviceAddresses: [192.168.10.240-192.168.10.250]

storage:
  version: 20.2.6
  replicas: 3
  # The pods of a lost node start on the others after three minutes.
  failover: {}
  filesystem:
    name: home
    mountPoint: /srv/home
  # S3-compatible object storage, at port 7480 of the load balancer.
  objects:
    users: [photos]

volumes:
  class: shared

# Prometheus on m93-watch, which also reads each smart plug. `pulumi stack output prometheus` prints its URL.
monitoring:
  keep: 90d
  grafana: true
  logs: { keep: 14d }
  # Put your own chat here. `npx croft alert --test` tries the receivers. The heartbeat reports it if m93-watch itself is down.
  alerts:
    telegram: { chat: 123456789 }
    heartbeat: secret

# One UPS powers all eight machines and the switch, and its USB cable is in m93-watch. After two minutes on battery, the hosts
# shut down in order, and they start again when mains power returns. Set each firmware's "AC Recovery" to "Power On".
ups:
  host: m93-watch
  shutdownAfter: 2m

# Each night, Borg backs up every machine and both releases to m93-watch, which copies the backups to a bucket at Backblaze B2.
backups:
  to: m93-watch:/srv/backups
  copyTo:
    endpoint: https://s3.eu-central-003.backblazeb2.com
    region: eu-central-003
    bucket: optiplex-backups

# The two M93 serve DNS for optiplex.internal. Have the router's DHCP hand out their addresses.
dns: {}

# With a domain of yours, `certificates: letsencrypt` and `dnsProvider: cloudflare` need no open port.
web:
  domain: optiplex.internal
  certificates: own
  pages:
    grafana: http://10.67.0.12:3000

releases:
  # Sensors and smart plugs log in at 192.168.10.10:1883, as `home`.
  mosquitto:
    image: docker.io/library/eclipse-mosquitto:2.0.21
    ports: [1883]
    expose: { port: 1883 }
    networkPolicy: { from: [home-assistant] }
    secrets: { password: given }
    user: 1883
    # It reads only hashed passwords.
    command:
      - sh
      - -ec
      - |
        install -m 600 /mosquitto/config/users /tmp/users
        mosquitto_passwd -U /tmp/users
        exec mosquitto -c /mosquitto/config/mosquitto.conf
    files:
      /mosquitto/config/users: |
        home:$(secret:password)
      /mosquitto/config/mosquitto.conf: |
        listener 1883
        password_file /tmp/users
        persistence true
        persistence_location /mosquitto/data/
        autosave_interval 60
    volumes: { /mosquitto/data: 1Gi }
    memory: 128Mi
  # At http://home-assistant.optiplex.internal:8123. Add the integration MQTT there, with the broker `mosquitto.mosquitto`.
  # It refuses a `page` until its configuration.yaml has `use_x_forwarded_for` and `trusted_proxies`.
  home-assistant:
    image: ghcr.io/home-assistant/home-assistant:2026.2.3
    ports: [8123]
    address: 192.168.10.240
    volumes: { /config: 10Gi }
    memory: 2Gi

# Not supported yet:
# - A second UPS, and one that is reached over the network without a NUT server.
#
# Not tested: a real UPS, only NUT's simulator (docs/developers/lab.md#what-is-supported).
