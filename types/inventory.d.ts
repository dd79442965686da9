// `npm run docs` writes this file from the schema.

/** What an included function gets. */
export interface Stack {
  readonly name: string;
  /** What `pulumi config set` has written into Pulumi.STACK.yaml, without the secrets. */
  readonly config: Readonly<Record<string, string | undefined>>;
  /** `web.domain`, or else `domain`. */
  readonly domain: string | undefined;
}

/**
 * A part of an inventory, as an included file exports it.
 */
export interface Inventory {
  /**
   * Name of the site and of its cluster.
   */
  site?: string;
  /**
   * The inventory's format, which decides the defaults of all other fields.
   */
  defaults?: 2027;
  /**
   * Host classes, by name. Hosts of one class are configured identically.
   */
  classes?: {
    /**
     * Settings shared by all hosts of a class. A host may repeat them but not override them.
     */
    [k: string]: {
      /**
       * Architecture of the userland, which can differ from the kernel's: a 32-bit userland can run on a 64-bit kernel. Required on the host or in its class. `arm64` is experimental.
       */
      architecture?: "amd64" | "arm64";
      /**
       * The host's roles. `load-balancer` proxies the Kubernetes API and the exposed releases, `control-plane` and `worker` form the cluster, `storage` provides disks to Ceph, and `monitoring` runs Prometheus (with a `monitoring` section). A host without a role is only a member of the mesh.
       */
      roles?: ("load-balancer" | "control-plane" | "worker" | "storage" | "monitoring")[];
      /**
       * TCP port of the host's SSH server. Ceph connects to storage hosts on port 22 only.
       */
      port?: number;
      /**
       * SSH login user. A user other than root needs passwordless sudo.
       */
      user?: string;
      /**
       * The network that the host is exposed to, which selects its [firewall](../concepts/security.md#the-defaults). Required if `address` is a public IPv4 address and `behind` is not set.
       */
      facing?: "home" | "internet";
      /**
       * Distribution packages to install in addition to those that Croft needs. Removing a package from the list does not uninstall it.
       */
      packages?: string[];
      /**
       * Kubernetes node labels, in addition to those that the roles set.
       */
      labels?: {
        [k: string]: string;
      };
      /**
       * Kubernetes taints: key=value:Effect or key:Effect.
       */
      taints?: string[];
    };
  };
  /**
   * Managed hosts, by name, in any order.
   */
  hosts?: {
    /**
     * A managed host. `NAME` is the machine's hostname, and identifies it everywhere.
     */
    [k: string]: {
      /**
       * Name of the host's class.
       */
      class?: string;
      /**
       * IP address or DNS name on the local network, used by SSH and by the mesh.
       */
      address?: string;
      /**
       * IP address or DNS name for SSH only, if your workstation cannot use `address`. `port` then applies to this address.
       */
      ssh?: string;
      /**
       * The host's IP address in the mesh, which is also its address inside the cluster.
       */
      mesh?: string;
      /**
       * The pinned public SSH host key (ed25519). Required here or in an overlay, because no key is trusted on first use.
       */
      hostKey?: string;
      /**
       * Name of the SSH jump host, if this host cannot be reached directly. The jump host then connects to `address`. Both host keys are pinned.
       */
      jump?: string;
      /**
       * Your name for the NAT router that the host is behind. Hosts behind the same router connect at `address`. Between different routers, WireGuard relays through the `endpointHost`, or else the first running host by name without `behind`.
       */
      behind?: string;
      /**
       * `offline`: Croft skips the host for now. It keeps all its memberships, but nothing new can be created on it, and on a site with `volumes` or `storage` its pods are rescheduled. Before you remove a dead machine, declare it offline and run `npx croft up`. `stopped`: `npx croft up` drains the host, shuts it down and cuts its [power](../guides/power.md#one-host). Remove the field to have it powered on again.
       */
      state?: "present" | "offline" | "stopped";
      /**
       * Whole disks for Ceph. A disk that is not empty is refused. Use stable paths, because names like /dev/sdb can change at boot.
       */
      disks?: string[];
      /**
       * The device that [switches the machine](../guides/power.md), or meters its power.
       */
      power?: {
        /**
         * Type of device. `shelly` (generation 2 or later) and `tasmota`: a smart plug, which also meters power. `json`: another meter, such as a first-generation Shelly; it cannot switch the host. `digital-loggers`: an outlet of a Digital Loggers power switch. `ipmi`: the machine's BMC. `wake-on-lan`: the host can only be powered on.
         */
        kind?: "shelly" | "tasmota" | "json" | "digital-loggers" | "ipmi" | "wake-on-lan";
        /**
         * IP address or DNS name of the smart plug, power switch or BMC. With `wake-on-lan`, the broadcast address of the host's network.
         */
        address?: string;
        /**
         * Only with `kind: json`: what follows `http://ADDRESS/` in the reading's URL.
         */
        page?: string;
        /**
         * Only with `kind: json`: the dot-separated path of the power reading, in watts, in the JSON response.
         */
        watts?: string;
        /**
         * Only with `kind: digital-loggers`: the outlet's number, as labelled on the switch.
         */
        outlet?: number;
        /**
         * Only with `kind: wake-on-lan`: the MAC address of the machine's network card.
         */
        mac?: string;
        /**
         * Only with `kind: digital-loggers` or `ipmi`: the login, on a BMC at least an operator.
         */
        user?: string;
      };
      /**
       * Architecture of the userland, which can differ from the kernel's: a 32-bit userland can run on a 64-bit kernel. Required on the host or in its class. `arm64` is experimental.
       */
      architecture?: "amd64" | "arm64";
      /**
       * The host's roles. `load-balancer` proxies the Kubernetes API and the exposed releases, `control-plane` and `worker` form the cluster, `storage` provides disks to Ceph, and `monitoring` runs Prometheus (with a `monitoring` section). A host without a role is only a member of the mesh.
       */
      roles?: ("load-balancer" | "control-plane" | "worker" | "storage" | "monitoring")[];
      /**
       * TCP port of the host's SSH server. Ceph connects to storage hosts on port 22 only.
       */
      port?: number;
      /**
       * SSH login user. A user other than root needs passwordless sudo.
       */
      user?: string;
      /**
       * The network that the host is exposed to, which selects its [firewall](../concepts/security.md#the-defaults). Required if `address` is a public IPv4 address and `behind` is not set.
       */
      facing?: "home" | "internet";
      /**
       * Distribution packages to install in addition to those that Croft needs. Removing a package from the list does not uninstall it.
       */
      packages?: string[];
      /**
       * Kubernetes node labels, in addition to those that the roles set.
       */
      labels?: {
        [k: string]: string;
      };
      /**
       * Kubernetes taints: key=value:Effect or key:Effect.
       */
      taints?: string[];
    };
  };
  /**
   * Unmanaged members of the mesh, by name.
   */
  peers?: {
    /**
     * An unmanaged member of the mesh without a fixed address, such as a laptop or a phone.
     */
    [k: string]: {
      /**
       * The peer's IP address in the mesh.
       */
      mesh?: string;
      /**
       * Name of the NAT router, only for a peer that never leaves its network. It then reaches the hosts there without a relay, and gets no DNS servers from the mesh.
       */
      behind?: string;
    };
  };
  /**
   * DNS domain of the hosts: `hostname -f` on `node1` then prints `node1.home.internal`. Without it, host names are unqualified.
   */
  domain?: string;
  /**
   * Unmanaged machines whose names every host resolves, such as a NAS or a router. Croft never logs in to them.
   */
  neighbours?: {
    /**
     * A machine that Croft does not manage.
     */
    [k: string]: {
      /**
       * The machine's static IP address. If it is also one of the `peers`, this may be its mesh address.
       */
      address?: string;
      /**
       * Port on which the machine exposes Prometheus metrics, such as 9100 for node exporter. Alerts then treat it like a host.
       */
      exporter?: number;
    };
  };
  /**
   * Whether the hosts [keep the home network out](../concepts/security.md#the-defaults) of the mesh, the pods and the Services. A host with `facing: internet` has its own firewall regardless.
   */
  firewall?: boolean;
  /**
   * Canonical's MaaS, which [installs Ubuntu](../guides/maas.md) on the hosts that are enlisted in it.
   */
  maas?: {
    /**
     * Base URL of MaaS, as in the address of its web UI.
     */
    url?: string;
    /**
     * Ubuntu release to deploy, by the first word of its code name.
     */
    ubuntu?: string;
    /**
     * Host roles by MaaS tag. A machine gets the roles of all its tags.
     */
    roles?: {
      [k: string]: ("load-balancer" | "control-plane" | "worker" | "storage" | "monitoring")[];
    };
    /**
     * Names of the hosts that may be released in MaaS, which erases them. The site's name allows this for all hosts.
     */
    erase?: string[];
  };
  /**
   * The encrypted network between all hosts and peers.
   */
  mesh?: {
    /**
     * The mesh's VPN. `both` is for migrating from one to the other, which cannot end while a host is `offline`.
     */
    kind?: "wireguard" | "tinc" | "both";
    /**
     * Only with `kind: both`: the VPN that carries the traffic. A host switches to it once all its peers are reachable over it.
     */
    prefer?: "wireguard" | "tinc";
    /**
     * Mesh network (CIDR). It must not overlap the site's other networks. Like them, it must be IPv6 or inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16.
     */
    network?: string;
    /**
     * UDP port of WireGuard on every host.
     */
    port?: number;
    /**
     * TCP and UDP port of tinc on every host.
     */
    tincPort?: number;
    /**
     * MTU of the physical links, in bytes. It determines the MTU of the mesh and the pods; below 1410, pods would get less than IPv6's minimum of 1280.
     */
    linkMtu?: number;
    /**
     * Public name or address of the router at home, through which `peers` [reach the mesh](../guides/remote-access.md). The preview says which ports the router must forward.
     */
    endpoint?: string;
    /**
     * The host that the router forwards the mesh's port to. It relays between the peers and the other hosts. The default is the first load balancer at home, or else the first host there, in name order.
     */
    endpointHost?: string;
    /**
     * Updates the IPv4 address of `endpoint` within five minutes, with inadyn on the `endpointHost`. The password or token is the stack secret `dynamicDnsPassword`.
     */
    dynamicDns?: {
      /**
       * `cloudflare`, `duckdns`, or the update URL of any provider that speaks the DynDNS2 protocol.
       */
      provider?: string;
      /**
       * User name of the account. For `cloudflare` it is the zone, and `duckdns` has none.
       */
      username?: string;
      /**
       * URL that answers with the client's public address. The default is inadyn's choice, which falls back to api.ipify.org.
       */
      checkIp?: string;
    };
  };
  /**
   * DNS servers for the home network and the pods. They resolve the names of hosts, neighbours, web apps, and releases that have an `address`. All but web apps are under `domain`, or else `SITE.internal`. `{}` enables them.
   */
  dns?: {
    /**
     * Hosts that run a DNS server. By default, two hosts at home are chosen: load balancers first, then control planes, each in name order.
     *
     * @minItems 1
     */
    hosts?: string[];
    /**
     * Addresses of the DNS servers for all other names. The default is the host's default gateway when `croft-dns.service` starts.
     *
     * @minItems 1
     */
    upstream?: string[];
  };
  /**
   * The Kubernetes cluster, which kubeadm builds on the hosts with the role `control-plane` or `worker`.
   */
  kubernetes?: {
    /**
     * Version of all Kubernetes components. To upgrade, set a later patch release or the next minor version. Nodes are upgraded one at a time.
     */
    version?: string;
    /**
     * Version of containerd, the container runtime.
     */
    containerd?: string;
    /**
     * Pod network (CIDR). Each node gets a /24 of it, or a /64 with IPv6.
     */
    podNetwork?: string;
    /**
     * Service network (CIDR), from which Services get their cluster IPs.
     */
    serviceNetwork?: string;
    /**
     * Virtual IP for the Kubernetes API: an unused address on the local network. It fails over between the load balancers if there are two or more, and otherwise between the control planes. On a load balancer or worker, it also serves the web apps.
     */
    address?: string;
    /**
     * Unused addresses or ranges in the subnet of the nodes at home, outside the router's DHCP pool. MetalLB assigns them to releases with an `address` and to Services of type LoadBalancer.
     *
     * @minItems 1
     */
    serviceAddresses?: string[];
    /**
     * Whether to install metrics-server, for `kubectl top` and autoscalers. Remove one of your own first.
     */
    metricsServer?: boolean;
    /**
     * Whether to enforce NetworkPolicies, and to [isolate the releases](../guides/network-policies.md) from each other and the public ones from the home network.
     */
    networkPolicies?: boolean;
    /**
     * Whether `networkPolicies` also isolates each chart.
     */
    chartPolicies?: boolean;
    /**
     * How many releases are installed at a time. Write 2 for a Raspberry Pi, and up to 8 for several PCs. It is required on a site with charts.
     */
    parallelReleases?: number;
    /**
     * Whether to harden the cluster: encrypted Secrets, an audit log, no profiling, and strict file modes.
     */
    hardened?: boolean;
    /**
     * More flags of the API server, without their dashes. They are rolled out one node at a time, and undone only if the first server does not start with them. A file that they name must be in `/etc/kubernetes/pki` or `/etc/ssl/certs` of every control plane.
     */
    apiServerArgs?: {
      [k: string]: string | number | boolean;
    };
    /**
     * Fields of every node's KubeletConfiguration, rolled out like `apiServerArgs`. `seccompDefault` is `true` by default. A `maxPods` below a node's present count stops pods.
     */
    kubeletConfig?: {
      [k: string]: unknown;
    };
    /**
     * A complete CoreDNS Corefile that replaces kubeadm's within two minutes. Begin with the ConfigMap `coredns`.
     */
    corefile?: string;
  };
  /**
   * Ceph, on the hosts with the role `storage`. It runs outside Kubernetes and does not depend on it.
   */
  storage?: {
    /**
     * Version of all Ceph daemons.
     */
    version?: string;
    /**
     * Number of replicas of every object, each on a different host.
     */
    replicas?: number;
    /**
     * With [two storage hosts](../guides/ceph.md#two-storage-hosts): the host of the third monitor, or `false` for a single one. By default, a control plane or else a worker.
     */
    tiebreaker?: string | false;
    /**
     * The site's shared filesystem (CephFS).
     */
    filesystem?: {
      /**
       * Name of the CephFS. Must begin with a letter.
       */
      name?: string;
      /**
       * Mount point on every node, outside system folders and without hiding a user's `.ssh`.
       */
      mountPoint?: string;
      /**
       * Directories to create, by path relative to the filesystem's root. Removing an entry does not delete the directory.
       */
      directories?: {
        /**
         * A directory, by its path relative to the filesystem's root.
         */
        [k: string]: {
          /**
           * Numeric user ID of its owner.
           */
          owner?: number;
        };
      };
      /**
       * Names of the `peers` that may mount the filesystem over the mesh. Each gets its own key, which is in the stack outputs.
       */
      peers?: string[];
    };
    /**
     * [Automatic failover](../guides/ceph.md#failover): a node that is lost is fenced off the CephFS, and its pods start on other nodes. Write `{}` for the defaults.
     */
    failover?: {
      /**
       * How long a node may be silent before it is fenced.
       */
      afterSeconds?: number;
    };
    /**
     * S3-compatible [object storage](../guides/s3-and-virtual-disks.md#object-storage). Removing this section does not delete the buckets, unless `erase` lists the site's name.
     */
    objects?: {
      /**
       * Names of the S3 users. Each sees only its own buckets. Removing one revokes its keys, and keeps its buckets for its return.
       */
      users?: string[];
    };
    /**
     * [Virtual disks](../guides/s3-and-virtual-disks.md#virtual-disks) (RBD) by name, each mounted on one host at a time. Removing an entry does not delete its data, unless `erase` lists its name or the site's name.
     */
    virtualDisks?: {
      /**
       * A virtual disk, formatted with ext4.
       */
      [k: string]: {
        /**
         * Size in whole Gi or Ti. It can grow but not shrink. Only written data take space.
         */
        size?: string;
        /**
         * The host that mounts the disk, of any role. Change it to move the disk.
         */
        host?: string;
        /**
         * Mount point on that host: an empty or new folder, outside system folders and other mounts.
         */
        mountPoint?: string;
      };
    };
    /**
     * Data that Croft may destroy. The site's name lets `pulumi destroy` erase all of Ceph. A disk's path or a virtual disk's name lets that disk be wiped when it is removed. An entry takes effect after the next `pulumi up`.
     */
    erase?: string[];
  };
  /**
   * An NFS share, as the shared filesystem of a site without Ceph. The server is a NAS, or a host that exports a directory over the mesh. The share is unavailable while the server is down. Volumes on a NAS are experimental.
   */
  nfs?: {
    /**
     * The NFS server: one of the `hosts`, or a NAS listed in `neighbours`.
     */
    host?: string;
    /**
     * The exported directory. On a managed host, Croft creates it. A NAS must already export it, without root squashing.
     */
    directory?: string;
    /**
     * Mount point on every cluster node, or on every host if the site has no cluster. An export of a NAS is mounted on every host at home. It must not be in a system folder.
     */
    mountPoint?: string;
  };
  /**
   * Where volumes are: on the disk of a worker, or else on the shared filesystem or the only node. Charts without a `host` need this section, at least as `{}`; releases from images do not.
   */
  volumes?: {
    /**
     * Name of the default StorageClass. It serves `ReadWriteMany`, but has no snapshots or block volumes.
     */
    class?: string;
    /**
     * PersistentVolumeClaims whose data may be erased, as `NAMESPACE/NAME`. `npx croft up` erases the data of one that no longer exists, or that it deletes. No release may declare it.
     */
    erase?: string[];
    /**
     * Makes the volumes of releases from images [local](../concepts/data.md#where-data-are), unless they say `local: false`. A container with such a volume and without a `host` runs on this worker, and the release's other containers run beside it.
     */
    defaultHost?: string;
    /**
     * Whether the claims of charts are local volumes on the `defaultHost` too.
     */
    localCharts?: boolean;
    /**
     * Claims, as `NAMESPACE/NAME`, and paths that a release may [stop using](../concepts/data.md#edits-that-would-lose-data), even though it then starts empty. Their data stay on disk. `NAMESPACE/POD.UID`, as its refusal prints it, gives up a pod's [data outside its volumes](../concepts/data.md#data-outside-volumes), and `RELEASE/CONTAINER` those that a new volume hides.
     */
    abandon?: string[];
  };
  /**
   * Logins to private registries of images and charts, by host name, with a port if the references have one.
   */
  registries?: {
    /**
     * The login to one registry.
     */
    [k: string]: {
      /**
       * The user to log in as. The password or access token is the stack secret `croft:registryPassword.HOST`, with `_` for the colon before a port.
       */
      username?: string;
    };
  };
  /**
   * Where images are [built](../guides/builds.md).
   */
  builds?: {
    /**
     * The workers that build and keep images, one for each architecture. The default is the first by name.
     */
    hosts?: string[];
  };
  /**
   * HTTPS reverse proxy (Traefik) for the releases that have a `page`, and for web apps outside the cluster. It uses ports 80 and 443 on the load balancers and on every untainted worker. A request may take 12 hours.
   */
  web?: {
    /**
     * Domain of all web apps. Their host names must resolve to the load balancers.
     */
    domain?: string;
    /**
     * Issuer of the [TLS certificates](../guides/certificates.md): the site's own CA, or Let's Encrypt, which uses HTTP-01 unless `dnsProvider` is set.
     */
    certificates?: "own" | "letsencrypt";
    /**
     * The domain's DNS provider, by its name in lego, for the DNS-01 challenge. All web apps then share one wildcard certificate, and no port has to be open. The provider's variables are the stack secrets `lego:VARIABLE`.
     */
    dnsProvider?: string;
    /**
     * Resolvers that lego uses to find the name servers of the `dnsProvider`. Do not list the site's own DNS servers.
     *
     * @minItems 1
     */
    dnsResolvers?: string[];
    /**
     * Email address of the ACME account, which need not exist. The default is `hostmaster@DOMAIN`.
     */
    email?: string;
    /**
     * An ACME certificate authority to use instead of Let's Encrypt.
     */
    acme?: {
      /**
       * URL of the ACME directory.
       */
      server?: string;
      /**
       * PEM certificate of the CA that signed the ACME server's own certificate, if the hosts do not already trust it.
       */
      authority?: string;
    };
    /**
     * A private page at the `domain` itself, which lists all web apps and offers the site's root certificate. It is on by default, unless the site has a `dnsProvider`.
     */
    startPage?: boolean;
    /**
     * Ingress routes for web apps outside the cluster: the backend's URL, by subdomain. The certificate of an `https://` backend is not verified.
     */
    pages?: {
      [k: string]: string;
    };
    /**
     * Entries of `pages` that are public. The others are private.
     */
    fromInternet?: string[];
    /**
     * The default for `from` in each `page` of a release. It does not apply to `pages`.
     */
    from?: "home" | "internet";
    /**
     * Further networks whose clients count as being at home, such as [Tailscale's](../guides/remote-access.md#tailscale), in CIDR notation.
     */
    homeNetworks?: string[];
    /**
     * The release that is the connector of a [tunnel](../guides/publishing.md), such as cloudflared. It reaches only the routes with `from: internet`.
     */
    tunnel?: string;
    /**
     * Users who may pass the `login` of a web app, by HTTP basic authentication. The password of each is the stack secret `croft:webPassword.USER`.
     *
     * @minItems 1
     */
    users?: string[];
    /**
     * A service of your own, such as Authelia, that checks each `login` instead of `users`.
     */
    forwardAuth?: {
      /**
       * URL that Traefik asks about each request. A status from 200 to 299 admits the request, and any other response goes to the client.
       */
      url?: string;
      /**
       * Headers of the service's response that the application receives. Traefik removes them from clients' requests, but only on routes with a `login`.
       */
      headers?: string[];
    };
    /**
     * The `login` of those entries of `pages` that have one, by name.
     */
    logins?: {
      /**
       * Asks for a [login](../guides/web-access.md#a-login) in front of the web app, with `web.users` or `web.forwardAuth`. `{}` is enough to enable it.
       */
      [k: string]: {
        /**
         * Paths that need no login, each with those below it, such as the API that a phone app uses.
         */
        except?: string[];
      };
    };
  };
  /**
   * Prometheus and Alertmanager, on the host with the role `monitoring`.
   */
  monitoring?: {
    /**
     * Retention period of metrics, in days (`d`), weeks (`w`) or years (`y`).
     */
    keep?: string;
    /**
     * Receivers of alerts; each gets all of them. Without this section, alerts are only visible in Prometheus and Alertmanager.
     */
    alerts?: {
      /**
       * URL that accepts Alertmanager's JSON, or a topic of ntfy with `?template=alertmanager`. With `secret`, it is the stack secret `alertWebhookUrl`, which may have a login.
       */
      webhook?: string;
      /**
       * Sends alerts by mail.
       */
      mail?: {
        /**
         * The recipients.
         *
         * @minItems 1
         */
        to?: string[];
        /**
         * The sender. Most servers accept only the address of the account.
         */
        from?: string;
        /**
         * Host and port of the SMTP server. Port 465 uses TLS from the start, and others use STARTTLS.
         */
        server?: string;
        /**
         * Whether to require TLS. Turn it off only for a relay at home that needs no login.
         */
        tls?: boolean;
        /**
         * The login, if the server needs one. Its password, at most providers an app password, is the stack secret `alertMailPassword`.
         */
        username?: string;
      };
      /**
       * Sends alerts through a Telegram bot, whose token is the stack secret `alertTelegramToken`.
       */
      telegram?: {
        /**
         * Numeric ID of the chat. That of a group is negative.
         */
        chat?: number;
        /**
         * URL of the Bot API, for a server of your own.
         */
        api?: string;
      };
      /**
       * Whether to send alerts to the Discord webhook whose URL is the stack secret `alertDiscordUrl`.
       */
      discord?: boolean;
      /**
       * URL of an outside service that notices silence. It gets a POST request every minute while Prometheus and Alertmanager work. With `secret`, the URL is the stack secret `alertHeartbeatUrl`.
       */
      heartbeat?: string;
    };
    /**
     * Your own alerting rules, by the name of the alert.
     */
    rules?: {
      /**
       * An alerting rule. `promtool` checks it before it is installed.
       */
      [k: string]: {
        /**
         * PromQL query. The alert fires for each series that it returns.
         */
        expr?: string;
        /**
         * How long the query has to return a series before the alert fires.
         */
        for?: string;
        /**
         * What is wrong. It is a template of Prometheus, so it may contain `{{ $labels.pod }}` and `{{ $value }}`.
         */
        summary?: string;
        /**
         * What to do about it, also as a template.
         */
        description?: string;
      };
    };
    /**
     * Collects [the logs](../guides/monitoring.md#logs) of all hosts and containers in VictoriaLogs.
     */
    logs?: {
      /**
       * Retention period of logs, in days (`d`), weeks (`w`) or years (`y`).
       */
      keep?: string;
      /**
       * Disk space above which the oldest days are deleted early. The last two days are always kept. With under 1 GiB free, no logs are accepted.
       */
      size?: string;
    };
    /**
     * Releases that may read all metrics and silence alerts, such as a dashboard. With any, so may pods without a network policy.
     */
    from?: string[];
    /**
     * Whether to install Grafana from its own apt repository. It listens on port 3000, also in the home network.
     */
    grafana?: boolean;
  };
  /**
   * Encrypted Borg [backups](../guides/backups.md) of every host, which start between 01:00 and 05:00, or at the next boot.
   */
  backups?: {
    /**
     * Backup destination: a folder on a host (`nas:/srv/backups`), a folder on the shared filesystem (`/srv/home/backups`), or an external server (`ssh://u123@box.example.com/./home`). Path segments may contain letters, digits and . _ - only. Required unless `repositories` is set.
     */
    to?: string;
    /**
     * Public ed25519 host key of the backup server. Only for an `ssh://` destination.
     */
    hostKey?: string;
    /**
     * A repository for every host, in place of `to`, at a provider that assigns their URLs, such as BorgBase.
     */
    repositories?: {
      [k: string]: {
        /**
         * URL of the repository, as shown by the hosting provider.
         */
        url?: string;
        /**
         * Public ed25519 host key of the repository's server.
         */
        hostKey?: string;
      };
    };
    /**
     * Folders to back up on each host that has them. `/` includes all mounted disks and shares, but no temporary files, caches or container images, and is not bootable. Shared files are backed up only once.
     *
     * @minItems 1
     */
    folders?: string[];
    /**
     * Paths inside `folders` that the backups of hosts leave out, without wildcards. Name shared files by their mount point. The backups of releases are not affected.
     */
    exclude?: string[];
    /**
     * Settings for the backups of releases, by name. Every release that has a volume is backed up at night and before each upgrade, unless it has `allow: [no-backup]`.
     */
    releases?: {
      /**
       * Backup settings of one release.
       */
      [k: string]: {
        /**
         * Shell commands to run before the backup, by container name, for up to an hour each. They must write into a volume. If one fails, the backup is made, but counts as failed.
         */
        before?: {
          [k: string]: string;
        };
        /**
         * Shell commands that must succeed in a [drill](../guides/application-upgrades.md#drills), by container name, within an hour each.
         */
        check?: {
          [k: string]: string;
        };
        /**
         * [How volumes are copied](../guides/backups.md#large-volumes), by name or `path`: `paused`, `stopped`, `live` or `none`. The default is `paused`, `live` for a `path` without a database that several releases write, and `none` for a system folder.
         */
        volumes?: {
          [k: string]: "paused" | "stopped" | "live" | "none";
        };
      };
    };
    /**
     * An S3 bucket that gets a [daily copy](../guides/backup-copy.md) of the repositories. Only for a `to` in the site, on a filesystem with hard links.
     */
    copyTo?: {
      /**
       * URL of the S3 server, without the bucket.
       */
      endpoint?: string;
      /**
       * Name of a bucket that exists. The copy goes into a folder with the site's name.
       */
      bucket?: string;
      /**
       * Region of the bucket, if its provider names one.
       */
      region?: string;
    };
    /**
     * Retention. Releases also keep all backups of the last two days, and the state those of the last week.
     */
    keep?: {
      /**
       * Number of days whose last backup is kept.
       */
      daily?: number;
      /**
       * Number of weeks whose last backup is kept.
       */
      weekly?: number;
      /**
       * Number of months whose last backup is kept.
       */
      monthly?: number;
    };
  };
  /**
   * Custom [scripts](../guides/hosts.md), by name, for anything that the inventory has no field for. Each host runs them in the order listed.
   */
  scripts?: {
    /**
     * A custom script. Croft does not detect drift in what it has changed.
     */
    [k: string]: {
      /**
       * Commands that `bash -e` runs as root, once on each target host.
       */
      create?: string;
      /**
       * Commands to run when `create` or `update` has changed. By default, `create` runs again.
       */
      update?: string;
      /**
       * Commands to run when the script is removed, or when a host is no longer a target.
       */
      delete?: string;
      /**
       * Names of the target hosts. Without `hosts` and `classes`, the script runs on all hosts.
       *
       * @minItems 1
       */
      hosts?: string[];
      /**
       * Names of classes whose hosts are targets, in addition to `hosts`.
       *
       * @minItems 1
       */
      classes?: string[];
    };
  };
  /**
   * A [UPS](../guides/ups.md), monitored by NUT. In a long power outage the hosts shut down in order, and they start again when it ends. It needs the stack's secret `upsPassword`.
   */
  ups?: {
    /**
     * The host that the UPS's USB or serial cable is plugged into. It shuts down last.
     */
    host?: string;
    /**
     * With `host`: [NUT's driver](https://networkupstools.org/stable-hcl.html) for the UPS. The default is `usbhid-ups`.
     */
    driver?: string;
    /**
     * With `host`: the device of a serial UPS. The default is `auto`, for USB.
     */
    port?: string;
    /**
     * With `host`: further settings of the driver, as in NUT's `ups.conf`. Write `true` for a flag. `usbhid-ups` gets `offdelay: 60` and `ondelay: 120` by default.
     */
    options?: {
      [k: string]: string | number | boolean;
    };
    /**
     * With `host`: how long the site runs on battery before it shuts down. The default is `2m`. A low battery starts the shutdown sooner.
     */
    shutdownAfter?: string;
    /**
     * Instead of `host`: the UPS of an existing NUT server, such as a NAS, as `NAME@ADDRESS` or `NAME@ADDRESS:PORT`. That server decides when the site shuts down.
     */
    server?: string;
    /**
     * With `server`: the user there. The default is `monuser`. Its password is the stack's secret `upsPassword`.
     */
    user?: string;
    /**
     * The hosts that get their power from the UPS, and so shut down. The default is every host that does not face the internet. `host` is always among them.
     *
     * @minItems 1
     */
    powers?: string[];
  };
  /**
   * Sources and hashes of the binaries and images that hosts download.
   */
  artifacts?: {
    /**
     * Path of the lock file, which holds the hash of every artifact. It is absolute or relative to the project.
     */
    lock?: string;
    /**
     * A mirror that serves all artifacts, for sites without internet access. It cannot be in the mesh, which is set up later. Without a mirror, artifacts are downloaded from upstream.
     */
    mirror?: {
      /**
       * Base URL that serves every file.
       */
      http?: string;
      /**
       * OCI registry that serves every image under its upstream path.
       */
      registry?: string;
    };
  };
  /**
   * NTP servers, by name or address. Managed hosts do not serve time.
   *
   * @minItems 1
   */
  timeServers?: string[];
  /**
   * Helm releases, by name (at most 53 characters). One waits for another only if it says `after`.
   */
  releases?: {
    [k: string]: Release | null;
  };
}
/**
 * A Helm release, defined by a `chart`, an `image`, a `build`, or several containers in `programs`.
 */
export interface Release {
  /**
   * Its namespace, which is created if necessary. The default is the release's name.
   */
  namespace?: string;
  /**
   * A chart directory, a .tgz or a folder of manifests, relative to the project, or a URL with a `version`: an OCI reference, or a repository followed by the chart's name (`https://charts.example.org/wiki`). A chart in the project must accept the value `global.chartDigest`.
   */
  chart?: string;
  /**
   * Version of a published chart. `npx croft lock` downloads the chart and pins its hash.
   */
  version?: string;
  /**
   * Container image, with a tag. `npx croft lock` pins its digest.
   */
  image?: string;
  /**
   * A folder with a Dockerfile to [build](../guides/builds.md), relative to the project, instead of an `image`. A mapping has `context`, `dockerfile`, `args` and `target` as in Docker Compose, and `pin` to run an earlier build.
   */
  build?:
    | string
    | {
        context: string;
        dockerfile?: string;
        args?: {
          [k: string]: string | number | boolean;
        };
        target?: string;
        pin?: string;
      };
  /**
   * Overrides the image's ENTRYPOINT, and discards its CMD.
   */
  entrypoint?: string[];
  /**
   * Overrides the image's CMD: the arguments of the entrypoint.
   */
  command?: string[];
  /**
   * Environment variables. They may contain `$(secret:NAME)`, and no other `$` is special.
   */
  environment?: {
    [k: string]: string | number | boolean;
  };
  /**
   * Contents of read-only files by path, up to 200 KiB in all. They may contain `$(secret:NAME)`.
   */
  files?: {
    [k: string]: string;
  };
  /**
   * Makes the container trust the site's own CA, besides the public ones.
   */
  trustSiteCa?: boolean;
  /**
   * Ports at which other containers reach this one, besides that of `page`. With neither, all ports are reachable.
   */
  ports?: (number | string)[];
  /**
   * Makes Prometheus [scrape the container, or a Service of the chart](../guides/monitoring.md#metrics-of-applications).
   */
  metrics?: {
    /**
     * The container's HTTP port with the metrics.
     */
    port: number;
    /**
     * Path of the metrics.
     */
    path?: string;
    /**
     * For a chart, the Service whose pods are scraped. `port` is then a port of this Service. The default is the release's name.
     */
    service?: string;
  };
  /**
   * [Volumes](../concepts/data.md#where-data-are) by mount path: a size, or a mapping. Containers share `{ size: 10Gi, name: html }`. `local` says whether it is on the disk of the container's `host`, and `disk` names [another disk](../guides/volumes.md) there. `{ path: /srv/home/films }` mounts a folder or file of the shared filesystem or the `host`. Both mappings accept `readOnly`.
   */
  volumes?: {
    [k: string]:
      | string
      | {
          size?: string;
          name?: string;
          local?: boolean;
          disk?: string;
          path?: string;
          readOnly?: boolean;
        };
  };
  /**
   * Memory limit, or `unlimited`. A container that exceeds it is killed and restarted.
   */
  memory?: string;
  /**
   * Memory that its node sets aside, twice during a rolling update. Pods that exceed their requests are evicted first.
   */
  memoryRequest?: string;
  /**
   * CPU limit in cores or millicores. By default, there is none.
   */
  cpu?: number | string;
  /**
   * The pod's hostname, which may have dots. Only the pod itself resolves it.
   */
  hostname?: string;
  /**
   * Kernel parameters of the pod's network and IPC namespaces. A privileged init container sets them.
   */
  sysctls?: {
    [k: string]: string | number;
  };
  /**
   * Numeric ID to run as, used for both user and group, or `"UID:GID"`. It overrides the image's user, and becomes the owner of the container's empty volumes.
   */
  user?: number | string;
  /**
   * Numeric IDs of supplementary groups, such as the host's `render` for a GPU in `devices`. They apply to all containers of its pod.
   */
  groups?: (number | string)[];
  /**
   * Devices of the container's `host` to pass through. A container with devices runs privileged.
   */
  devices?: string[];
  /**
   * Linux capabilities. A container with `devices` has all.
   */
  capabilities?: {
    /**
     * Capabilities to add to the runtime's default set.
     */
    add?: string[];
    /**
     * Capabilities to drop, or `ALL`.
     */
    drop?: string[];
  };
  /**
   * Whether the root filesystem is read-only, so that the container can write only to its `volumes` and `tmpfs`.
   */
  readOnlyRoot?: boolean;
  /**
   * Sizes of tmpfs mounts, by mount path. Their contents count towards the `memory` limit.
   */
  tmpfs?: {
    [k: string]: string;
  };
  /**
   * Readiness probe, every 10 s with a timeout of 30 s: a command, or an HTTP request like `{ path: /health, port: 8080 }`. By default, the port of `page`, or else the first TCP port, must accept connections. Only a ready container gets traffic. `none`, which a chart takes too, also skips the check of its web app.
   */
  healthcheck?:
    | string[]
    | {
        /**
         * Path of the HTTP GET request, which may have a query. A status from 200 to 399 passes.
         */
        path: string;
        /**
         * The container's HTTP port. The default is the port of `page`, or else the first TCP port.
         */
        port?: number;
      }
    | "none";
  /**
   * Restarts the container when its `healthcheck` has passed once, and then fails for this long. Allow more than any migration takes. By default, nothing restarts.
   */
  liveness?: number | string;
  /**
   * Time between SIGTERM and SIGKILL. The default is `2m` with a writable volume, and `30s` without.
   */
  stopTimeout?: number | string;
  /**
   * The worker to run on, whatever its taints. By default, `volumes.defaultHost` if the release has a local volume, or else any. For a chart, the worker with its claims.
   */
  host?: string;
  /**
   * Another container, whose pod and `localhost` this one shares, or `host` for host networking, whose ports are not checked for conflicts.
   */
  network?: string;
  /**
   * For a container whose `network` others share, such as a VPN client. They start only after its `healthcheck`, or else its image's HEALTHCHECK, has passed, and they stop before it does.
   */
  sidecar?: boolean;
  /**
   * Makes this an init container of the one named. It runs at every start of each replica, so it must be safe to repeat. Several run in name order.
   */
  runBefore?: string;
  /**
   * Makes the container a [scheduled job](../guides/applications.md#scheduled-jobs): a cron schedule in UTC, `@hourly`, `@daily`, `@weekly`, `@monthly` or `@yearly`.
   */
  schedule?: string;
  /**
   * Number of replicas, which share their volumes. 0 stops the container, or pauses a job.
   */
  replicas?: number;
  /**
   * Several containers by name, instead of a single `image`.
   */
  programs?: {
    /**
     * One container of a release. The other containers reach it by its name.
     */
    [k: string]: {
      /**
       * Container image, with a tag. `npx croft lock` pins its digest.
       */
      image?: string;
      /**
       * A folder with a Dockerfile to [build](../guides/builds.md), relative to the project, instead of an `image`. A mapping has `context`, `dockerfile`, `args` and `target` as in Docker Compose, and `pin` to run an earlier build.
       */
      build?:
        | string
        | {
            context: string;
            dockerfile?: string;
            args?: {
              [k: string]: string | number | boolean;
            };
            target?: string;
            pin?: string;
          };
      /**
       * Overrides the image's ENTRYPOINT, and discards its CMD.
       */
      entrypoint?: string[];
      /**
       * Overrides the image's CMD: the arguments of the entrypoint.
       */
      command?: string[];
      /**
       * Environment variables. They may contain `$(secret:NAME)`, and no other `$` is special.
       */
      environment?: {
        [k: string]: string | number | boolean;
      };
      /**
       * Contents of read-only files by path, up to 200 KiB in all. They may contain `$(secret:NAME)`.
       */
      files?: {
        [k: string]: string;
      };
      /**
       * Makes the container trust the site's own CA, besides the public ones.
       */
      trustSiteCa?: boolean;
      /**
       * Ports at which other containers reach this one, besides that of `page`. With neither, all ports are reachable.
       */
      ports?: (number | string)[];
      /**
       * Makes Prometheus [scrape the container](../guides/monitoring.md#metrics-of-applications).
       */
      metrics?: {
        /**
         * The container's HTTP port with the metrics.
         */
        port: number;
        /**
         * Path of the metrics.
         */
        path?: string;
      };
      /**
       * [Volumes](../concepts/data.md#where-data-are) by mount path: a size, or a mapping. Containers share `{ size: 10Gi, name: html }`. `local` says whether it is on the disk of the container's `host`, and `disk` names [another disk](../guides/volumes.md) there. `{ path: /srv/home/films }` mounts a folder or file of the shared filesystem or the `host`. Both mappings accept `readOnly`.
       */
      volumes?: {
        [k: string]:
          | string
          | {
              size?: string;
              name?: string;
              local?: boolean;
              disk?: string;
              path?: string;
              readOnly?: boolean;
            };
      };
      /**
       * Memory limit, or `unlimited`. A container that exceeds it is killed and restarted.
       */
      memory?: string;
      /**
       * Memory that its node sets aside, twice during a rolling update. Pods that exceed their requests are evicted first.
       */
      memoryRequest?: string;
      /**
       * CPU limit in cores or millicores. By default, there is none.
       */
      cpu?: number | string;
      /**
       * The pod's hostname, which may have dots. Only the pod itself resolves it.
       */
      hostname?: string;
      /**
       * Kernel parameters of the pod's network and IPC namespaces. A privileged init container sets them.
       */
      sysctls?: {
        [k: string]: string | number;
      };
      /**
       * Numeric ID to run as, used for both user and group, or `"UID:GID"`. It overrides the image's user, and becomes the owner of the container's empty volumes.
       */
      user?: number | string;
      /**
       * Numeric IDs of supplementary groups, such as the host's `render` for a GPU in `devices`. They apply to all containers of its pod.
       */
      groups?: (number | string)[];
      /**
       * Devices of the container's `host` to pass through. A container with devices runs privileged.
       */
      devices?: string[];
      /**
       * Linux capabilities. A container with `devices` has all.
       */
      capabilities?: {
        /**
         * Capabilities to add to the runtime's default set.
         */
        add?: string[];
        /**
         * Capabilities to drop, or `ALL`.
         */
        drop?: string[];
      };
      /**
       * Whether the root filesystem is read-only, so that the container can write only to its `volumes` and `tmpfs`.
       */
      readOnlyRoot?: boolean;
      /**
       * Sizes of tmpfs mounts, by mount path. Their contents count towards the `memory` limit.
       */
      tmpfs?: {
        [k: string]: string;
      };
      /**
       * Readiness probe, every 10 s with a timeout of 30 s: a command, or an HTTP request like `{ path: /health, port: 8080 }`. By default, the port of `page`, or else the first TCP port, must accept connections. Only a ready container gets traffic. `none`, which a chart takes too, also skips the check of its web app.
       */
      healthcheck?:
        | string[]
        | {
            /**
             * Path of the HTTP GET request, which may have a query. A status from 200 to 399 passes.
             */
            path: string;
            /**
             * The container's HTTP port. The default is the port of `page`, or else the first TCP port.
             */
            port?: number;
          }
        | "none";
      /**
       * Restarts the container when its `healthcheck` has passed once, and then fails for this long. Allow more than any migration takes. By default, nothing restarts.
       */
      liveness?: number | string;
      /**
       * Time between SIGTERM and SIGKILL. The default is `2m` with a writable volume, and `30s` without.
       */
      stopTimeout?: number | string;
      /**
       * The worker to run on, whatever its taints. By default, `volumes.defaultHost` if the release has a local volume, or else any. For a chart, the worker with its claims.
       */
      host?: string;
      /**
       * Another container, whose pod and `localhost` this one shares, or `host` for host networking, whose ports are not checked for conflicts.
       */
      network?: string;
      /**
       * For a container whose `network` others share, such as a VPN client. They start only after its `healthcheck`, or else its image's HEALTHCHECK, has passed, and they stop before it does.
       */
      sidecar?: boolean;
      /**
       * Makes this an init container of the one named. It runs at every start of each replica, so it must be safe to repeat. Several run in name order.
       */
      runBefore?: string;
      /**
       * Makes the container a [scheduled job](../guides/applications.md#scheduled-jobs): a cron schedule in UTC, `@hourly`, `@daily`, `@weekly`, `@monthly` or `@yearly`.
       */
      schedule?: string;
      /**
       * Number of replicas, which share their volumes. 0 stops the container, or pauses a job.
       */
      replicas?: number;
    };
  };
  /**
   * [Secrets](../guides/applications.md#secrets) by name, each `generated` or `given`. Another release refers to one as `$(secret:RELEASE.NAME)`. A chart can also read them from the Secret `RELEASE-secrets`.
   */
  secrets?: {
    [k: string]: "generated" | "given";
  };
  /**
   * Helm values. Write a secret as `$(secret:NAME)`. `null` removes a default of the chart.
   */
  values?: {
    [k: string]: unknown;
  };
  /**
   * Files with Helm values, relative to the project. Later files override earlier ones, and `values` overrides them all.
   */
  valuesFiles?: string[];
  /**
   * Who may visit the chart's [own Ingresses](../guides/charts.md#what-croft-adds-to-helm). It requires a `web` section.
   */
  ingressFrom?: "home" | "internet";
  /**
   * Mount point or folder of [another disk](../guides/volumes.md), which gets the chart's claims.
   */
  disk?: string;
  /**
   * `false` for a chart that [cannot be rendered](../guides/charts.md#a-chart-that-cannot-be-rendered) before it is installed.
   */
  prerender?: boolean;
  /**
   * How long a run waits for the pods to become ready, and for each hook of a chart.
   */
  timeout?: number | string;
  /**
   * A TCP port, or a list of ports, to expose on the load balancers, or on the nodes if the site has no load balancer. Ports 80 and 443 are not available on a site with `web`.
   */
  expose?:
    | {
        /**
         * TCP port that clients connect to. Port 80 is proxied as plain HTTP, and all others as raw TCP.
         */
        port: number;
        /**
         * The target Service or container. The default is the one named like the release.
         */
        service?: string;
        /**
         * Port of the target Service, if it differs from `port`.
         */
        servicePort?: number;
        /**
         * `internet` also opens the port on hosts that face the internet. The default is `internet` for ports 80 and 443, and `home` for all others.
         */
        from?: "home" | "internet";
        /**
         * A NodePort that the chart defines, instead of `service`. It must match the chart's values. To rename the release or move its port to another release, first remove it and run `npx croft up`, then add the new one.
         */
        nodePort?: number;
        /**
         * The NodePort for port 443, for a release that serves both HTTP and HTTPS, such as an ingress controller. `port` must be 80.
         */
        tlsNodePort?: number;
      }
    | {
        /**
         * TCP port that clients connect to. Port 80 is proxied as plain HTTP, and all others as raw TCP.
         */
        port: number;
        /**
         * The target Service or container. The default is the one named like the release.
         */
        service?: string;
        /**
         * Port of the target Service, if it differs from `port`.
         */
        servicePort?: number;
        /**
         * `internet` also opens the port on hosts that face the internet. The default is `internet` for ports 80 and 443, and `home` for all others.
         */
        from?: "home" | "internet";
        /**
         * A NodePort that the chart defines, instead of `service`. It must match the chart's values. To rename the release or move its port to another release, first remove it and run `npx croft up`, then add the new one.
         */
        nodePort?: number;
        /**
         * The NodePort for port 443, for a release that serves both HTTP and HTTPS, such as an ingress controller. `port` must be 80.
         */
        tlsNodePort?: number;
      }[];
  /**
   * A dedicated IP address from `kubernetes.serviceAddresses`, which exposes all TCP and UDP ports of the release's Service, except one that is behind a `login`.
   */
  address?: string;
  /**
   * The Services or containers to expose at `address`. The default is those of `expose`, or else the one named like the release.
   *
   * @minItems 1
   */
  atAddress?: string[];
  /**
   * With `Local`, the application sees the IP addresses of the clients at `address`. All Services there must then lead to the same pods, on nodes in the home network.
   */
  externalTrafficPolicy?: "Cluster" | "Local";
  /**
   * An ingress route, or a list, that gives a web app a host name and HTTPS. It requires a `web` section. Putting another name first reissues certificates.
   */
  page?:
    | {
        /**
         * Subdomain of the web app: `wiki` with `domain: example.org` is served at https://wiki.example.org, and `"@"` at the domain itself.
         */
        name: string;
        /**
         * Routes only this path and those below it, without stripping it: `/api` matches /api/users, but not /apis. Routes can share a `name`, also across releases, and the longest match wins.
         */
        path?: string;
        /**
         * A Service of the chart, or one of the `programs`. It gets plain HTTP, with the client's address in `X-Forwarded-For`. The default is the release's name.
         */
        service?: string;
        /**
         * Port of the backend Service or container.
         */
        port: number;
        /**
         * Who may visit the web app. `home`: only the home network and the mesh. `internet`: everybody. The default is `web.from`.
         */
        from?: "home" | "internet";
        /**
         * Asks for a [login](../guides/web-access.md#a-login) in front of the web app, with `web.users` or `web.forwardAuth`. `{}` is enough to enable it.
         */
        login?: {
          /**
           * Paths that need no login, each with those below it, such as the API that a phone app uses.
           */
          except?: string[];
        };
      }
    | {
        /**
         * Subdomain of the web app: `wiki` with `domain: example.org` is served at https://wiki.example.org, and `"@"` at the domain itself.
         */
        name: string;
        /**
         * Routes only this path and those below it, without stripping it: `/api` matches /api/users, but not /apis. Routes can share a `name`, also across releases, and the longest match wins.
         */
        path?: string;
        /**
         * A Service of the chart, or one of the `programs`. It gets plain HTTP, with the client's address in `X-Forwarded-For`. The default is the release's name.
         */
        service?: string;
        /**
         * Port of the backend Service or container.
         */
        port: number;
        /**
         * Who may visit the web app. `home`: only the home network and the mesh. `internet`: everybody. The default is `web.from`.
         */
        from?: "home" | "internet";
        /**
         * Asks for a [login](../guides/web-access.md#a-login) in front of the web app, with `web.users` or `web.forwardAuth`. `{}` is enough to enable it.
         */
        login?: {
          /**
           * Paths that need no login, each with those below it, such as the API that a phone app uses.
           */
          except?: string[];
        };
      }[];
  /**
   * Exceptions to the [isolation](../guides/network-policies.md) of a release.
   */
  networkPolicy?: {
    /**
     * Other releases that may connect to this one, on any port. For a chart, so may all pods in its namespace that belong to no release.
     */
    from?: string[];
    /**
     * What a public release may connect to besides the internet and the releases that name it in `from`: IP addresses, networks (CIDR), and charts that are not isolated.
     */
    to?: string[];
    /**
     * Whether a public release may connect to the site's web apps, including the private ones.
     */
    toWebApps?: boolean;
    /**
     * Whether a public release may connect to everything that a private one may: the home network, the mesh, the web apps and the charts that are not isolated.
     */
    toHome?: boolean;
  };
  /**
   * Risks that Croft neither reports nor prevents. Each warning or refusal names the value that accepts it.
   */
  allow?: (
    | "forced-stop"
    | "no-backup"
    | "oom-kills"
    | "secret-changes"
    | "shrinking-backups"
    | "unconfined-tunnel"
    | "unmounted-paths"
    | "upgrade-without-backup"
    | "writes-outside-volumes"
  )[];
  /**
   * Releases that must be ready before this one is installed or upgraded, such as an operator whose custom resources it uses. They are uninstalled after it.
   */
  after?: string[];
}
