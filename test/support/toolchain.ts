import { existsSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../../lab/paths";

/** Where `npm run test:integration` puts kubeadm, etcd and Kubernetes' control plane. */
export const serversFolder = join(cacheFolder(), "servers");

/** The path of a tool or server in the cache; undefined if it has not been set up. */
export function cachedTool(name: string): string | undefined {
  return [join(cacheFolder(), "bin", name), join(serversFolder, name)].find(existsSync);
}
