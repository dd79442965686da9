import { apiPort } from "#inventory/api-port";
import { onHost } from "#provider/description";
import type { Answer, InputFault, Kind, Script, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { words } from "#provider/text";
import { meshInterfaces, tincNode } from "../../live/names";
import { sessionSeconds } from "../../live/wireguard-facts";
import { routedServices, observeRoutes, parseAddress } from "./observe";
import type { MeshRoutesInputs } from "./resource";
import { parseRule } from "./rules";

/** How long a switch waits for peers that do not answer on the new carrier. */
const timeoutSeconds = 60;

const readScript = (inputs: MeshRoutesInputs): Script => ({
  text: READ,
  vars: {
    network: inputs.network,
    services: routedServices(inputs),
    carriers: inputs.carriers.join(" "),
  },
});

const script = shellScripts(__dirname, "kind.sh", {
  WIREGUARD_INTERFACE: meshInterfaces.wireguard,
});
const READ_OBSTACLES = script("read_obstacles");
const READ = script("read_routes");
const APPLY = script("apply_routes");
const REMOVE = script("remove_routes");

export const kind: Kind<MeshRoutesInputs> = {
  type: "croft:mesh:MeshRoutes",
  onChange: {
    access: "silent",
    network: "replace",
    source: "update",
    carriers: "update",
    atBoot: "update",
    peers: "silent",
    roaming: "silent",
    services: "update",
    exceptions: "update",
  },

  check({ carriers }): InputFault[] {
    return carriers.length > 0 ? [] : [{ property: "carriers", reason: "is empty" }];
  },

  id: ({ access, network }) => `${access.host}:${network}`,

  describe({ op, inputs: { access, network, carriers } }) {
    const subject = onHost(access);
    if (op === "delete") return { subject, verb: "remove", object: `the routes to ${network}` };
    return { subject, verb: "route", object: `${network} over ${carriers.join(", else ")}` };
  },

  async read(reader, declared) {
    const answer = await reader.probe(declared.access, readScript(declared));
    const inputs = observeRoutes(declared, answer);
    return inputs && { inputs, warnings: firewallFaults(declared.access.host, answer) };
  },

  /**
   * Checked here, since no other resource of a carrier has all its inputs known in a site's first
   * preview.
   */
  async refuse(reader, { access, carriers }, live) {
    const added = carriers.filter((carrier) => !live?.atBoot.includes(carrier));
    if (added.length === 0) return [];
    const vars = { carriers: added.join(" ") };
    const answer = await reader.probe(access, { text: READ_OBSTACLES, vars });
    const taken = added.includes(meshInterfaces.wireguard) ? takenFaults(access.host, answer) : [];
    return [...taken, ...firewallFaults(access.host, answer)];
  },

  create: (session, inputs) => apply(session, inputs),
  update: (session, olds, news) => apply(session, news, olds),

  async delete(session, inputs) {
    const vars = { network: inputs.network, services: routedServices(inputs) };
    await session.run(inputs.access, { text: REMOVE, vars });
  },
};

async function apply(
  session: Session,
  inputs: MeshRoutesInputs,
  olds?: MeshRoutesInputs,
): Promise<void> {
  const { access, network, source, carriers, peers, roaming, services } = inputs;
  const former = olds === undefined ? "" : routedServices(olds);
  const exceptions = olds?.exceptions ?? [];
  const vars = {
    network,
    source,
    carriers: carriers.join(" "),
    peers: Object.entries(peers)
      .map(([name, address]) => `${name} ${address} ${tincNode(name)}`)
      .join("\n"),
    roaming: roaming.join(" "),
    services,
    former: former === services ? "" : former,
    addresses: exceptions.flatMap((text) => parseAddress(text) ?? []).join("\n"),
    rules: exceptions
      .flatMap((text) => parseRule(text) ?? [])
      .map(({ preference, from, to }) => `${preference} ${from} ${to}`)
      .join("\n"),
    timeout_seconds: String(timeoutSeconds),
    session: String(sessionSeconds),
  };
  await session.run(access, { text: APPLY, vars });
}

const name = meshInterfaces.wireguard;

function takenFaults(host: string, { facts }: Pick<Answer, "facts">): string[] {
  if (facts["taken"] === undefined) return [];
  return [
    `${host} has a VPN of its own called ${name}, which the mesh would overwrite: give it another name, with wg-quick by ` +
      `"systemctl disable --now wg-quick@${name}; mv /etc/wireguard/${name}.conf /etc/wireguard/own.conf; ` +
      `systemctl enable --now wg-quick@own", and declare another mesh.port if it uses the same port`,
  ];
}

/**
 * Interfaces of the pods, by the names that flannel gives them. A host without pods has none, and
 * the rules do no harm.
 */
const podInterfaces = ["cni0", "flannel.1"];

/**
 * What the facts of `read_shut_out` mean, and how to allow the mesh's traffic; empty if it is
 * allowed. The probe asks nft, so it misses a firewall in iptables-legacy.
 */
function firewallFaults(host: string, { facts }: Pick<Answer, "facts">): string[] {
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
