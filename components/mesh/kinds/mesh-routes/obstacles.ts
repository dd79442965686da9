import { apiPort } from "#inventory/api-port";
import type { Answer } from "#provider/kind";
import { words } from "#provider/text";
import { meshInterfaces } from "../../live/names";

const name = meshInterfaces.wireguard;

export function takenFaults(host: string, { facts }: Pick<Answer, "facts">): string[] {
  if (facts["taken"] === undefined) return [];
  return [
    `${host} has a VPN of its own called ${name}, which the mesh would overwrite: give it another name, with wg-quick by ` +
      `"systemctl disable --now wg-quick@${name}; mv /etc/wireguard/${name}.conf /etc/wireguard/own.conf; ` +
      `systemctl enable --now wg-quick@own", and declare another mesh.port if it uses the same port`,
  ];
}

/** Interfaces of the pods, by the names that flannel gives them. A host without pods has none, and the rules do no harm. */
const podInterfaces = ["cni0", "flannel.1"];

/** What the facts of `read_shut_out` mean, and how to allow the mesh's traffic; empty if it is allowed. */
export function firewallFaults(host: string, { facts }: Pick<Answer, "facts">): string[] {
  const carriers = words(facts["shut_out"]);
  if (carriers.length === 0) return [];
  const inside = [...carriers, ...podInterfaces];
  const set = inside.map((name) => `"${name}"`).join(", ");
  const how: Readonly<Record<string, string>> = {
    ufw: [...inside.map((name) => `ufw allow in on ${name}`), `ufw allow ${apiPort}/tcp`].join(
      "; ",
    ),
    firewalld:
      `firewall-cmd --permanent --zone=trusted ${inside.map((name) => `--add-interface=${name}`).join(" ")}; ` +
      `firewall-cmd --permanent --add-port=${apiPort}/tcp; firewall-cmd --reload`,
  };
  const rules = `iifname { ${set} } accept; tcp dport ${apiPort} accept`;
  const { firewall = "" } = facts;
  return [
    `${host}'s firewall blocks the mesh, so Kubernetes and Ceph would time out: ` +
      (how[firewall] === undefined
        ? `add the rules "${rules}" to it`
        : `run "${how[firewall]}" there`),
  ];
}
