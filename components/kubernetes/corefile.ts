import { text } from "../../inventory/schema/texts";
import { type Forwarding, forwardingLines, uncommentedLines } from "../addons/dns/forwarding";

/**
 * Without these plugins, the cluster has no DNS names, CoreDNS is never ready, or a change waits
 * for its next start.
 */
const needed = ["kubernetes", "health", "ready", "reload"];

/** @see CoreDNS's manual, "Configuration" */
export const corefile = text((value) => {
  const lines = uncommentedLines(value);
  const bare = lines.join("\n");
  if (bare.trim() === "")
    return "is empty; write the whole CoreDNS configuration, or remove it to use kubeadm's";
  const count = (brace: string) => bare.split(brace).length - 1;
  if (count("{") !== count("}"))
    return `has ${count("{")} opening and ${count("}")} closing braces; balance them`;
  const plugins = new Set(lines.map((line) => line.trim().split(/\s+/)[0]));
  const missing = needed.filter((plugin) => !plugins.has(plugin));
  return missing.length === 0
    ? undefined
    : `is missing the plugins ${missing.join(", ")}, which resolve services, report readiness and load changes; add a line for each`;
});

/**
 * kubeadm's configuration plus a forwarding block. Other names are resolved as before, so pods can
 * resolve them while these servers are down. The indentation is that in which kubeadm rewrites a
 * Corefile when it upgrades CoreDNS.
 */
export function renderCorefile(forwarding: Forwarding): string {
  return `.:53 {
    errors
    health {
        lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
        pods insecure
        fallthrough in-addr.arpa ip6.arpa
        ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
        max_concurrent 1000
    }
    cache 30 {
        disable success cluster.local
        disable denial cluster.local
    }
    loop
    reload
    loadbalance
}

${forwardingLines(forwarding).join("\n")}
`;
}
