# A site with every kind of outside endpoint. Each is in 192.168.0.0/16 or has "real" in its name.
site: home
defaults: 2027
classes:
  box: { architecture: amd64 }
hosts:
  one:
    class: box
    roles: [control-plane, worker, monitoring]
    address: 192.168.1.11
    ssh: one.real.example.org
    mesh: 10.66.0.11
    power: { kind: shelly, address: 192.168.1.61 }
  two:
    class: box
    roles: [worker]
    state: offline
    address: 192.168.1.12
    mesh: 10.66.0.12
    power: { kind: wake-on-lan, address: 192.168.1.255, mac: "8c:ec:4b:00:1a:2b" }
  west: { class: box, roles: [load-balancer], address: 192.168.1.13, mesh: 10.66.0.13 }
  wing: { class: box, roles: [load-balancer], address: 192.168.1.14, mesh: 10.66.0.14 }
peers:
  phone: { mesh: 10.66.0.100 }
neighbours:
  nas: { address: 192.168.1.5, exporter: 9100 }
maas: { url: http://192.168.1.2:5240/MAAS }
mesh:
  kind: wireguard
  network: 10.66.0.0/24
  endpoint: home.example.org
  dynamicDns:
    provider: https://dns.real.example.org/nic/update
    username: me
    checkIp: https://ip.real.example.org/
kubernetes:
  version: v1.36.8
  containerd: 2.3.9
  parallelReleases: 2
  address: 192.168.1.9
  serviceAddresses: [192.168.1.240-192.168.1.249]
nfs: { host: nas, directory: /volume1/real, mountPoint: /srv/home }
releases:
  blog:
    image: docker.io/library/nginx:1.29
    address: 192.168.1.240
    page: { name: blog, port: 80, from: internet }
web:
  domain: example.org
  certificates: letsencrypt
  email: me@real.example.org
  acme: { server: https://acme.real.example.org/directory }
  dnsProvider: cloudflare
  dnsResolvers: [192.168.1.1]
  pages: { files: http://192.168.1.5:5000 }
  forwardAuth: { url: https://sso.real.example.org/auth }
monitoring:
  alerts:
    webhook: https://ntfy.real.example.org/home
    heartbeat: https://ping.real.example.org/home
    mail:
      { to: [me@real.example.org], from: home@real.example.org, server: smtp.real.example.org:587 }
    telegram: { chat: 7, api: https://bot.real.example.org }
    discord: true
backups:
  to: one:/srv/backups
  copyTo: { endpoint: https://s3.real.example.org, bucket: real-backups }
ups: { server: ups@192.168.1.5, user: real }
artifacts:
  mirror: { http: http://192.168.1.2:8480, registry: http://192.168.1.2:8481 }
