import { parse, stringify } from "yaml";

/** What HTTPS needs from a kubeconfig's current context. */
export interface Credentials {
  /** "https://192.0.2.1:6443", without a trailing slash. */
  readonly server: string;
  /** PEM. Each is absent if the kubeconfig has none. */
  readonly tls: {
    readonly ca?: Buffer;
    readonly cert?: Buffer;
    readonly key?: Buffer;
    /** The name in the server's certificate, if that lacks its address. */
    readonly servername?: string;
  };
  /** Instead of a certificate. */
  readonly token?: string;
}

type Entry = Readonly<Record<string, unknown>>;

/** The entries of a kubeconfig that are in use. */
export interface ActiveCluster {
  readonly cluster: Entry;
  /** Empty if the context names none, which means anonymous. */
  readonly user: Entry;
  /** Namespace of the context. @default absent */
  readonly namespace?: string;
}

/** Entries to use instead of the file's own choice. */
export interface Choice {
  readonly context?: string | undefined;
  readonly cluster?: string | undefined;
}

/** A preview asks for the same kubeconfig once for each release. */
let last: { readonly text: string; readonly config: Entry } | undefined;

/**
 * @throws Error naming the entry that is missing
 * @see kubernetes.io, kubeconfig (v1)
 */
export function activeCluster(text: string, choice: Choice = {}): ActiveCluster {
  if (last?.text !== text) last = { text, config: (parse(text) ?? {}) as Entry };
  const { config } = last;
  const find = (list: string, kind: string, name: unknown): Entry => {
    const entries = (config[list] ?? []) as readonly Entry[];
    const entry = entries.find((entry) => entry["name"] === name)?.[kind];
    if (entry === undefined) throw new Error(`the kubeconfig has no ${kind} "${String(name)}"`);
    return entry as Entry;
  };
  const context = find("contexts", "context", choice.context ?? config["current-context"]);
  const { user, namespace } = context;
  return {
    cluster: find("clusters", "cluster", choice.cluster ?? context["cluster"]),
    user: user === undefined ? {} : find("users", "user", user),
    ...(typeof namespace === "string" ? { namespace } : {}),
  };
}

/**
 * @param text with embedded certificates, keys and tokens: Croft's kubeconfigs refer to no files
 * and use no exec plugins
 * @throws Error naming the entry that is missing
 */
export function credentialsOf(text: string): Credentials {
  const { cluster, user } = activeCluster(text);
  const { token } = user;
  const servername = cluster["tls-server-name"];
  return {
    server: String(cluster["server"]).replace(/\/+$/, ""),
    tls: {
      ...bytes("ca", cluster["certificate-authority-data"]),
      ...bytes("cert", user["client-certificate-data"]),
      ...bytes("key", user["client-key-data"]),
      ...(typeof servername === "string" && { servername }),
    },
    ...(typeof token === "string" ? { token } : {}),
  };
}

function bytes<Name extends string>(name: Name, base64: unknown): { [K in Name]?: Buffer } {
  if (typeof base64 !== "string") return {};
  return { [name]: Buffer.from(base64, "base64") } as { [K in Name]?: Buffer };
}

/** A kubeconfig of one cluster and one user. @see kubernetes.io, kubeconfig (v1) */
export function kubeconfigText(
  { cluster, user }: ActiveCluster,
  names: { readonly cluster: string; readonly user: string; readonly context: string },
): string {
  return stringify(
    {
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name: names.cluster, cluster }],
      users: [{ name: names.user, user }],
      contexts: [{ name: names.context, context: { cluster: names.cluster, user: names.user } }],
      "current-context": names.context,
    },
    { lineWidth: 0 },
  );
}
