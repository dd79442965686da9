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
       * The network that the host is exposed to. `internet`: a firewall blocks all traffic from outside the mesh except SSH, the mesh's own ports and, on a load balancer, the exposed releases. `home`: the network is trusted, so there is no firewall. Required if `address` is a public IPv4 address and `behind` is not set.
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
       * A name of your choice for the NAT router that the host is behind. Hosts behind the same router connect to each other at `address`. Beyond those, the host can connect only to hosts that are not behind NAT, and one of these relays its traffic to the rest. Required on hosts at home if another host faces the internet and a roaming peer uses WireGuard.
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
       * The device that powers the machine on and off ([guide](../guides/power.md)) and meters its power for [monitoring](../guides/monitoring.md#metrics-of-applications).
       */
      power?: {
        /**
         * Type of device. `shelly` (generation 2 or later) and `tasmota`: a smart plug, which also meters power. `json`: any other meter that reports power as JSON at the path in `page`; it cannot switch the host. `digital-loggers`: an outlet of a Digital Loggers power switch. `ipmi`: the machine's BMC. `wake-on-lan`: the host can only be powered on.
         */
        kind?: "shelly" | "tasmota" | "json" | "digital-loggers" | "ipmi" | "wake-on-lan";
        /**
         * IP address or DNS name of the smart plug, power switch or BMC. With `wake-on-lan`, the broadcast address of the host's network.
         */
        address?: string;
        /**
         * Only with `kind: json`: the URL path of the reading, that is, what follows `http://ADDRESS/`.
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
         * Only with `kind: digital-loggers` or `ipmi`: the login user.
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
       * The network that the host is exposed to. `internet`: a firewall blocks all traffic from outside the mesh except SSH, the mesh's own ports and, on a load balancer, the exposed releases. `home`: the network is trusted, so there is no firewall. Required if `address` is a public IPv4 address and `behind` is not set.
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
       * Name of the NAT router, only for a peer that never leaves that router's network. It then reaches the hosts there at their `address`. Any other peer connects to the hosts that are not behind NAT, and one of these relays its traffic to the rest.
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
       * Port on which the machine exposes Prometheus metrics, such as 9100 for node exporter.
       */
      exporter?: number;
    };
  };
  /**
   * Whether the hosts [keep the home network out](../concepts/security.md#the-defaults) of the mesh, the pods and the Services. A host with `facing: internet` has its own firewall regardless.
   */
  firewall?: boolean;
  /**
   * Canonical's MaaS, which installs Ubuntu on the hosts that are enlisted in it ([guide](../guides/maas.md)).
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
     * The VPN that the mesh uses. `both` runs tinc and WireGuard side by side with the same addresses, for migrating from one to the other. The old one can be removed once the new one connects every pair of hosts.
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
     * Keeps the IPv4 address of `endpoint` current, with inadyn on the `endpointHost`. The account's password or token is the stack secret `dynamicDnsPassword`.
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
       * URL that answers with the client's public address. The default is inadyn's choice for the provider.
       */
      checkIp?: string;
    };
  };
  /**
   * DNS servers for the home network and the pods. They resolve the names of hosts, neighbours, web apps, and releases that have an `address`. `dns: {}` is enough to enable them.
   */
  dns?: {
    /**
     * Hosts that run a DNS server. By default, two hosts at home are chosen: load balancers first, then control planes, each in name order.
     *
     * @minItems 1
     */
    hosts?: string[];
    /**
     * Addresses of the upstream DNS servers, which resolve all other names. The default is the router, that is, each host's default gateway.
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
     * Virtual IP for the Kubernetes API: an unused address on the local network. One of the load balancers holds it if there are at least two, otherwise one of the control planes, and it fails over when that host is down. On a load balancer or worker, it also serves the web apps.
     */
    address?: string;
    /**
     * Unused addresses or ranges in the subnet of the nodes at home, outside the router's DHCP pool. MetalLB assigns them to releases with an `address` and to Services of type LoadBalancer.
     *
     * @minItems 1
     */
    serviceAddresses?: string[];
    /**
     * Whether to install metrics-server, which provides CPU and memory usage to `kubectl top` and autoscalers.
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
     * More flags of the API server, without their dashes. They are rolled out one node at a time, and undone if the first server does not start with them.
     */
    apiServerArgs?: {
      [k: string]: string | number | boolean;
    };
    /**
     * Fields of the KubeletConfiguration of all nodes. They are rolled out like `apiServerArgs`. `seccompDefault` is `true` unless it is written here.
     */
    kubeletConfig?: {
      [k: string]: unknown;
    };
    /**
     * A complete CoreDNS Corefile that replaces kubeadm's. CoreDNS's `reload` plugin applies it within two minutes.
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
     * Only with two storage hosts: the host of the third Ceph monitor, or `false` for a single monitor. By default, Croft chooses one ([guide](../guides/ceph.md#two-storage-hosts)).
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
       * Mount point on every cluster node. Path segments may contain letters, digits and . _ - only. It must not be in a system folder or hide the SSH login keys (`/home/USER/.ssh`).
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
       * Names of the S3 users. Each gets an access key and a secret key, which are in the stack outputs, and sees only its own buckets. Removing a user revokes its keys but does not delete its buckets.
       */
      users?: string[];
    };
    /**
     * Ceph block devices (RBD) by name, each mounted on one host at a time ([virtual disks](../guides/s3-and-virtual-disks.md#virtual-disks)). Removing an entry does not delete its data, unless `erase` lists its name or the site's name.
     */
    virtualDisks?: {
      /**
       * A virtual disk, formatted with ext4.
       */
      [k: string]: {
        /**
         * Size, as a whole number of Gi or Ti. It can grow but not shrink. The disk is thin-provisioned: only written data takes space.
         */
        size?: string;
        /**
         * The host that mounts the disk; it may have any role. Change it to move the disk and its data to another host.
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
     * Name of the StorageClass, which is the cluster's default.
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
   * Where the images of containers with `build` are [built](../guides/builds.md). They do not need this section.
   */
  builds?: {
    /**
     * The workers that build images and keep them in a registry, at most one for each architecture. For any other architecture, it is the first worker by name.
     */
    hosts?: string[];
  };
  /**
   * HTTPS reverse proxy (Traefik) for the releases that have a `page`, and for web apps outside the cluster. It uses ports 80 and 443 on the load balancers and on every worker.
   */
  web?: {
    /**
     * Domain of all web apps. Their host names must resolve to the load balancers.
     */
    domain?: string;
    /**
     * Issuer of the TLS certificates. `own`: the site's own CA, whose root certificate is the stack output `webAuthority`. `letsencrypt`: Let's Encrypt, which must be able to reach each host name on port 80 from the internet (HTTP-01), unless `dnsProvider` is set.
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
     * Email address of the ACME account. The default is `hostmaster@` followed by the domain. Let's Encrypt sends no expiry reminders to it.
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
     * A static page at the `domain` itself, for the home network and the mesh only. It links to all web apps, and offers the root certificate of the site's own CA. It is on by default, unless the site has a `dnsProvider`.
     */
    startPage?: boolean;
    /**
     * Ingress routes for web apps outside the cluster: the backend's URL, by subdomain. The certificate of an `https://` backend is not verified.
     */
    pages?: {
      [k: string]: string;
    };
    /**
     * Entries of `pages` that are reachable from the internet. The others are reachable only from the home network and the mesh.
     */
    fromInternet?: string[];
    /**
     * Who may visit the web apps of releases, unless a `page` has its own `from`. `home`: only the home network and the mesh. `internet`: everybody. It does not apply to `pages`.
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
       * Headers of the service's response that the application receives. Traefik removes them from the client's request.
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
   * Monitoring of the entire site by Prometheus and Alertmanager, which run on the host with the role `monitoring`.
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
       * Webhook URL to which Alertmanager posts each alert as JSON. A topic of ntfy gets a short text instead, if its URL has `?template=alertmanager`. Discord, Pushover and Slack do not accept this format. With `secret`, the URL is the stack secret `alertWebhookUrl`.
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
         * The login, if the server needs one. Its password is the stack secret `alertMailPassword`.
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
     * Collects the journals of all hosts and the logs of all containers in VictoriaLogs ([logs](../guides/monitoring.md#logs)).
     */
    logs?: {
      /**
       * Retention period of logs, in days (`d`), weeks (`w`) or years (`y`).
       */
      keep?: string;
      /**
       * Disk space above which the oldest days are deleted early. The last two days are always kept.
       */
      size?: string;
    };
    /**
     * Releases that may connect to Prometheus and Alertmanager, such as a dashboard. They can read all metrics, and silence alerts.
     */
    from?: string[];
    /**
     * Whether to install Grafana, from Grafana's package repository on the internet. It requires a password: `npx croft secret set grafanaPassword`.
     */
    grafana?: boolean;
  };
  /**
   * Nightly encrypted Borg backups of every host. They require a passphrase ([guide](../guides/backups.md)).
   */
  backups?: {
    /**
     * Backup destination: a folder on a host (`nas:/srv/backups`), a folder on the shared filesystem (`/srv/home/backups`), or an external server (`ssh://u123@box.example.com/./home`). Path segments may contain letters, digits and . _ - only. Each host gets its own repository there. Required unless `repositories` is set.
     */
    to?: string;
    /**
     * Public ed25519 host key of the backup server. Only for an `ssh://` destination.
     */
    hostKey?: string;
    /**
     * One repository for every host, by host name. Use it instead of `to` with a hosting provider that assigns repository URLs itself, such as BorgBase.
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
     * Folders to back up on each host; `/` is the entire machine. They need not exist on every host. Files on the shared filesystem are backed up only once.
     *
     * @minItems 1
     */
    folders?: string[];
    /**
     * Files and folders inside `folders` that the backups of hosts leave out, as absolute paths without wildcards. The backups of releases are not affected.
     */
    exclude?: string[];
    /**
     * Settings for the backups of releases, by name. Every release that has a volume is backed up at night and before each upgrade, unless it has `allow: [no-backup]`.
     */
    releases?: {
      /**
       * Backup settings of one release. Write `{}` if no command has to run first.
       */
      [k: string]: {
        /**
         * Shell commands to run before the backup, by container name (one of the `programs`, or a container of the chart). What they write to a volume is included in the backup. If a command fails, the backup counts as failed.
         */
        before?: {
          [k: string]: string;
        };
        /**
         * Shell commands that `npx croft drill` runs in its copy of the release, by container name. The drill fails if one of them does ([guide](../guides/application-upgrades.md#drills)).
         */
        check?: {
          [k: string]: string;
        };
        /**
         * How volumes are copied, by a volume's name or its `path`: `paused` for a database, `stopped` to replace its pods for the copy, `live` for a [library](../guides/backups.md#large-volumes) that is copied while the release runs, and `none` for a cache. The default is `paused`, and `live` for [a `path`](../guides/backups.md#large-volumes) that several releases write.
         */
        volumes?: {
          [k: string]: "paused" | "stopped" | "live" | "none";
        };
      };
    };
    /**
     * An S3 bucket that gets a copy of the repositories every day. Only for a `to` in the site. Its keys are secrets of the stack ([guide](../guides/backup-copy.md)).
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
     * Retention policy for backups.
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
     * With `host`: NUT's driver for the UPS. The default is `usbhid-ups`.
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
   * Namespace to install the release into; it is created if it does not exist. The default is the release's name.
   */
  namespace?: string;
  /**
   * Path of a chart directory, a .tgz or a folder of manifests, relative to the project, or the URL of a published chart, which also requires `version`. The URL is either an OCI reference (`oci://registry.example.org/charts/wiki`) or a repository's URL followed by the chart's name (`https://charts.example.org/wiki`). Croft passes `global.chartDigest` to a chart in the project, so its values.schema.json must allow `global` if it forbids unknown values.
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
   * A folder with a Dockerfile, relative to the project, instead of an `image`. A worker [builds](../guides/builds.md) it whenever its content has changed. The mapping form has the folder as `context`, and accepts `dockerfile`, `args` and `target` as in Docker Compose. Its `pin` names an earlier build to run instead.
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
   * Overrides the image's CMD, as in Docker Compose. These are the arguments of the entrypoint.
   */
  command?: string[];
  /**
   * Environment variables. `$(secret:NAME)` in a value is replaced by one of the `secrets`.
   */
  environment?: {
    [k: string]: string | number | boolean;
  };
  /**
   * Contents of small read-only files, by path in the container. They may contain `$(secret:NAME)`.
   */
  files?: {
    [k: string]: string;
  };
  /**
   * Makes the container trust the site's own CA, besides the public ones.
   */
  trustSiteCa?: boolean;
  /**
   * Ports that other containers can reach under this container's name, in addition to the port of `page`. The readiness probe uses the port of `page`, or else the first TCP port.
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
   * Persistent volumes, by mount path. A size creates a volume for this container alone. `{ size: 10Gi, name: html }` is a named volume that the release's containers can share. With `local: true`, it is on the disk of the container's `host`, which suits databases, and `disk: /mnt/big` puts it on [another disk](../guides/volumes.md) there. `{ path: /srv/home/films }` mounts a folder of the shared filesystem or of the container's `host`. Both mappings accept `readOnly: true`.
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
   * Memory request: how much of its node's memory is set aside for the container. It cannot exceed `memory`.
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
   * Linux capabilities of the container. A container with `devices` has all capabilities.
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
   * Readiness probe, every ten seconds, instead of the check of a port: a command that runs in the container, or an HTTP request like `{ path: /health, port: 8080 }`. The container receives traffic only while it is ready. With `none`, it is ready as soon as it runs, and no run fails for the answer of its web app. A chart takes only `none`.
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
   * Restarts the container when its `healthcheck` has failed for this long. It applies only once the check has passed, so a start may take any time. By default, a failing check restarts nothing.
   */
  liveness?: number | string;
  /**
   * Time allowed between SIGTERM and SIGKILL, that is, the pod's termination grace period. The default is `2m` with a writable volume, and `30s` without.
   */
  stopTimeout?: number | string;
  /**
   * The worker to run on. By default, any worker. For a chart, the worker whose disk has its claims.
   */
  host?: string;
  /**
   * Name of another container of the release, whose pod and `localhost` this one shares, or `host` for host networking.
   */
  network?: string;
  /**
   * For a container whose `network` others share, such as a VPN client. They start only after its `healthcheck`, or else its image's HEALTHCHECK, has passed, and they stop before it does.
   */
  sidecar?: boolean;
  /**
   * Name of another container of the release. This one becomes an init container of its pod, such as a database migration: it must run to completion each time before the other starts.
   */
  runBefore?: string;
  /**
   * Cron schedule in UTC, or one of `@hourly`, `@daily`, `@weekly`, `@monthly` and `@yearly`. The container becomes a [scheduled job](../guides/applications.md#scheduled-jobs), which runs to completion at these times.
   */
  schedule?: string;
  /**
   * Number of replicas; 0 stops the container. All replicas share the same volumes.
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
       * A folder with a Dockerfile, relative to the project, instead of an `image`. A worker [builds](../guides/builds.md) it whenever its content has changed. The mapping form has the folder as `context`, and accepts `dockerfile`, `args` and `target` as in Docker Compose. Its `pin` names an earlier build to run instead.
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
       * Overrides the image's CMD, as in Docker Compose. These are the arguments of the entrypoint.
       */
      command?: string[];
      /**
       * Environment variables. `$(secret:NAME)` in a value is replaced by one of the `secrets`.
       */
      environment?: {
        [k: string]: string | number | boolean;
      };
      /**
       * Contents of small read-only files, by path in the container. They may contain `$(secret:NAME)`.
       */
      files?: {
        [k: string]: string;
      };
      /**
       * Makes the container trust the site's own CA, besides the public ones.
       */
      trustSiteCa?: boolean;
      /**
       * Ports that other containers can reach under this container's name, in addition to the port of `page`. The readiness probe uses the port of `page`, or else the first TCP port.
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
       * Persistent volumes, by mount path. A size creates a volume for this container alone. `{ size: 10Gi, name: html }` is a named volume that the release's containers can share. With `local: true`, it is on the disk of the container's `host`, which suits databases, and `disk: /mnt/big` puts it on [another disk](../guides/volumes.md) there. `{ path: /srv/home/films }` mounts a folder of the shared filesystem or of the container's `host`. Both mappings accept `readOnly: true`.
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
       * Memory request: how much of its node's memory is set aside for the container. It cannot exceed `memory`.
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
       * Linux capabilities of the container. A container with `devices` has all capabilities.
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
       * Readiness probe, every ten seconds, instead of the check of a port: a command that runs in the container, or an HTTP request like `{ path: /health, port: 8080 }`. The container receives traffic only while it is ready. With `none`, it is ready as soon as it runs, and no run fails for the answer of its web app. A chart takes only `none`.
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
       * Restarts the container when its `healthcheck` has failed for this long. It applies only once the check has passed, so a start may take any time. By default, a failing check restarts nothing.
       */
      liveness?: number | string;
      /**
       * Time allowed between SIGTERM and SIGKILL, that is, the pod's termination grace period. The default is `2m` with a writable volume, and `30s` without.
       */
      stopTimeout?: number | string;
      /**
       * The worker to run on. By default, any worker. For a chart, the worker whose disk has its claims.
       */
      host?: string;
      /**
       * Name of another container of the release, whose pod and `localhost` this one shares, or `host` for host networking.
       */
      network?: string;
      /**
       * For a container whose `network` others share, such as a VPN client. They start only after its `healthcheck`, or else its image's HEALTHCHECK, has passed, and they stop before it does.
       */
      sidecar?: boolean;
      /**
       * Name of another container of the release. This one becomes an init container of its pod, such as a database migration: it must run to completion each time before the other starts.
       */
      runBefore?: string;
      /**
       * Cron schedule in UTC, or one of `@hourly`, `@daily`, `@weekly`, `@monthly` and `@yearly`. The container becomes a [scheduled job](../guides/applications.md#scheduled-jobs), which runs to completion at these times.
       */
      schedule?: string;
      /**
       * Number of replicas; 0 stops the container. All replicas share the same volumes.
       */
      replicas?: number;
    };
  };
  /**
   * The release's secrets, by name. A `generated` secret is derived from the stack secret `croft:secretSeed`, and a `given` one is read from the stack secret `croft:RELEASE.NAME`. Refer to one as `$(secret:NAME)` in `environment`, `files` and `values`, or as `$(secret:RELEASE.NAME)` from another release. A chart can also read them from the Secret `RELEASE-secrets`.
   */
  secrets?: {
    [k: string]: "generated" | "given";
  };
  /**
   * Helm values, as plain data. Do not put secret values here: write `$(secret:NAME)` to refer to one of the `secrets`. `null` removes a default of the chart.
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
   * With `Local`, the application sees the IP address of each client that connects to `address`, and not that of a node. Only a node that runs one of its pods then announces the address, so all Services at the address must lead to the same pods, and these must run on nodes in the home network.
   */
  externalTrafficPolicy?: "Cluster" | "Local";
  /**
   * An ingress route, or a list of routes, that gives a web app of the release a host name and HTTPS. It requires a `web` section.
   */
  page?:
    | {
        /**
         * Subdomain of the web app: `wiki` with `domain: example.org` is served at https://wiki.example.org, and `"@"` at the domain itself.
         */
        name: string;
        /**
         * Routes only this path and those below it: `/api` matches /api and /api/users, but not /apis. The backend receives the whole path. Routes with different paths can share a `name`, also across releases, and the longest match wins.
         */
        path?: string;
        /**
         * The backend, which must serve plain HTTP: a Service of the chart, or one of the `programs`. The default is the container named like the release.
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
         * Routes only this path and those below it: `/api` matches /api and /api/users, but not /apis. The backend receives the whole path. Routes with different paths can share a `name`, also across releases, and the longest match wins.
         */
        path?: string;
        /**
         * The backend, which must serve plain HTTP: a Service of the chart, or one of the `programs`. The default is the container named like the release.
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
     * Other releases that may connect to this one, on any port.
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
   * Risks that are intended, so that Croft neither reports nor prevents them ([guide](../concepts/data.md)).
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
