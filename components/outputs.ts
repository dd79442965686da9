// Part of the declarations of `croft/sdk`, so it must not import other modules of Croft.
import type * as pulumi from "@pulumi/pulumi";

/** Outputs that a site does not have are absent, since the engine warns about undefined ones. */
export interface DatacentreOutputs {
  /** WireGuard configuration of each roaming member by name, ready for `wg-quick`; secret. */
  readonly roaming: Readonly<Record<string, pulumi.Output<string>>>;
  /** tinc's files of each roaming member, by name and by path under /etc/tinc/croft/; secret. */
  readonly roamingTinc?: Readonly<Record<string, pulumi.Output<Readonly<Record<string, string>>>>>;
  /**
   * ceph.conf and keyring of each roaming member that may mount the CephFS, by name and by path
   * under /etc/ceph/; secret.
   */
  readonly roamingCeph?: Readonly<Record<string, pulumi.Output<Readonly<Record<string, string>>>>>;
  /** The DNS servers and the search domain of each roaming member that may be away, by name. */
  readonly roamingDns?: Readonly<Record<string, readonly string[]>>;
  /** Everything that the site opens to the internet. */
  readonly exposure?: Exposure;
  /** Addresses of the DNS servers, by host, for the router to hand out. */
  readonly dns?: Readonly<Record<string, string>>;
  /** URL of the S3 endpoint. */
  readonly objects?: string;
  /** Keys of its users, by name; secret. */
  readonly objectUsers?: Readonly<
    Record<string, pulumi.Output<{ readonly accessKey: string; readonly secretKey: string }>>
  >;
  /** Administrator's kubeconfig for the workstation; secret. */
  readonly kubeconfig?: pulumi.Output<string>;
  /** URL of the release that is exposed on port 80. */
  readonly page?: string;
  /** URLs of the web apps. The first of each release has the release's name. */
  readonly pages?: Readonly<Record<string, string>>;
  /** Root certificate of the site's own CA for these web apps, PEM. */
  readonly webAuthority?: pulumi.Output<string>;
  /** URL of Prometheus, for members of the mesh. */
  readonly prometheus?: string;
  /** URL of Grafana. */
  readonly grafana?: string;
}

/** Something that is open to the internet. */
export interface Opening {
  /** "SSH", "releases.blog". */
  readonly purpose: string;
  /** Whether Croft demands a key or a login. What an application demands by itself is unknown. */
  readonly login: boolean;
  /** For a port of the router: the host that it must be forwarded to, with its address. */
  readonly forwardTo?: string;
}

/**
 * By "edge:22/tcp" for the port of a host, "home.example.org:51820/udp" for one of the router, or a
 * URL.
 */
export type Exposure = Readonly<Record<string, Opening>>;
