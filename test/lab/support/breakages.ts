import { kind as firewallKind } from "#components/host/kinds/firewall/kind";
import { file, renderFile, unit, unitText } from "#components/host/kinds/firewall/shell";
import type { HostAccess } from "#provider/access";
import { guardOfNetwork } from "#provider/guard/guard";
import type { Session } from "#provider/kind";
import { kind as keyKind } from "#provider/kinds/authorized-key/kind";
import type { AuthorizedKeyInputs } from "#provider/kinds/authorized-key/resource";

/** An engine that breaks a host. */
export interface Breaker {
  readonly session: Session;
  readonly access: HostAccess;
  /** Address of the workstation, as the host sees it. */
  readonly workstation: string;
}

/** A change that locks Croft out, or would if it were not refused. */
export interface Breakage {
  readonly what: string;
  /** Prepares what the change needs; `after` removes it again. */
  readonly before?: string;
  readonly after?: string;
  readonly change: (breaker: Breaker) => Promise<unknown>;
  /** The error if a checker reveals it at once. */
  readonly refused?: RegExp;
}

/** A harmless key, which nobody has the other half of. */
export function keyOf({ access }: Pick<Breaker, "access">, purpose: string): AuthorizedKeyInputs {
  const key = access.hostKey.split(" ").slice(0, 2).join(" ");
  return { access, purpose, key, options: 'from="192.0.2.1"' };
}

/** Our own key, under a purpose by which it can be changed. */
const OUR_KEY = {
  before: "sed -i 's/$/ croft-cut/' /root/.ssh/authorized_keys",
  after: "sed -i 's/ croft-cut$//' /root/.ssh/authorized_keys",
};

const chain = (last: string) =>
  `\tchain outside {\n\t\ttype filter hook prerouting priority mangle; policy accept;\n\t\t${last}\n\t}\n`;
const shut = ({ access }: Breaker) => ({
  access,
  rules: chain("tcp dport 22 drop"),
  atBoot: true,
});
/** Croft's own firewall, with a harmless rule. */
const OWN_FIREWALL = {
  before: `mkdir -p /etc/croft; printf '%s' '${renderFile(chain("udp dport 9 drop"))}' >${file}
printf '%s' '${unitText}' >/etc/systemd/system/${unit}; systemctl daemon-reload; systemctl -q enable --now ${unit}`,
  after: `systemctl -q disable --now ${unit}; rm -f /etc/systemd/system/${unit} ${file}; systemctl daemon-reload`,
};

/**
 * A running tunnel whose routes come before those of any other link. Restoring the old state
 * restarts it, as another link.
 */
const TUNNEL = "wg-quick@cut.service";
const TUNNEL_RUNS = {
  before: `(umask 077; printf '[Interface]\\nPrivateKey = %s\\nAddress = 10.2.0.1/24\\nTable = off\\nPostUp = ip route add 10.3.0.0/24 dev %%i\\n' \\
  "$(wg genkey)" >/etc/wireguard/cut.conf); systemctl -q enable --now ${TUNNEL}`,
  after: `systemctl -q disable --now ${TUNNEL}; rm -f /etc/wireguard/cut.conf`,
};

/** What a wrong entry in a tunnel's configuration can do. */
const byTunnel = ({ session, access, workstation }: Breaker, text: string) =>
  session.run(access, { text, vars: { workstation } }, { guard: guardOfNetwork(TUNNEL) });

const closedDoor: Breakage = {
  what: "a new firewall without a door for us",
  change: (b) => firewallKind.create(b.session, shut(b)),
};

const lostKey: Breakage = {
  what: "authorised keys without ours",
  ...OUR_KEY,
  change: (b) => keyKind.delete(b.session, keyOf(b, "croft-cut")),
};

/** Packets no longer arrive, or the login is refused. */
export const BREAKAGES: readonly Breakage[] = [
  closedDoor,
  {
    what: "a firewall that is changed, without a door for us",
    ...OWN_FIREWALL,
    change: (b) => firewallKind.update(b.session, shut(b), shut(b), ["rules"]),
  },
  {
    what: "a firewall configuration that nft cannot parse",
    change: (b) => firewallKind.create(b.session, { ...shut(b), rules: "\tchain {\n" }),
    refused: /syntax error/,
  },
  lostKey,
  {
    what: "our key, for another address only",
    ...OUR_KEY,
    change: async ({ session, access }) => {
      const live = (await keyKind.read(session, keyOf({ access }, "croft-cut")))!.inputs;
      const elsewhere = { ...live, options: 'from="192.0.2.1"' };
      return keyKind.update(session, live, elsewhere, ["options"]);
    },
  },
  {
    // Broken by: restoring all links with one command, which ends at the tunnel, by then another
    // link, and leaves eth0 without routes.
    what: "the workstation led into a tunnel",
    ...TUNNEL_RUNS,
    change: (b) => byTunnel(b, 'ip route replace "$workstation/32" dev cut'),
  },
  {
    what: "an interface without its addresses",
    ...TUNNEL_RUNS,
    change: (b) => byTunnel(b, "ip address flush dev eth0"),
  },
];

/** Changes that a reboot would make permanent. */
export const BOOT_BREAKAGES: readonly Breakage[] = [closedDoor, lostKey];
