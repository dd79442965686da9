import { tincNode } from "./names";

/** Files by path relative to /etc/tinc/<network>/; those that tinc runs are executable on the host. */
export type TincFiles = Readonly<Record<string, string>>;

/** Every file that a peer with this inventory name may have. */
export function peerPaths(peer: string): string[] {
  const node = tincNode(peer);
  return [`conf.d/${node}.conf`, `hosts/${node}`, `hosts/${node}-up`, `hosts/${node}-down`];
}

/** One line "PATH BASE64" per file, for `put_all`. */
export function packed(files: TincFiles): string {
  return Object.entries(files)
    .map(([path, content]) => `${path} ${Buffer.from(content, "utf8").toString("base64")}`)
    .join("\n");
}
