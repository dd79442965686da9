import { fileOfUnit, row, type Tampering } from "../tampering";
import { releaseCheck } from "./release-check";

const wg0 = "croft:mesh:MeshInterface";

/** None is in the running interface. */
const peersOfGate = ["laptop", "node1", "node2", "node3"].map((name) =>
  row("croft:mesh:MeshPeer", `mesh-${name}`, "hosts.gate.publicKey"),
);

/** A host's WireGuard interface, live and at the next boot. */
export const meshInterfaceTamperings: readonly Tampering[] = [
  {
    title: "the mode of a file with a secret",
    host: "node1",
    command: "chmod 0666 /etc/wireguard/wg0.conf",
    rows: [row("croft:host:File", "mesh-node1", "mode")],
    proof: { command: "stat -c %a /etc/wireguard/wg0.conf", prints: "600" },
  },
  {
    title: "the content of a file with a secret",
    host: "gate",
    command: "echo '# evil' >>/etc/wireguard/wg0.conf",
    rows: [row("croft:host:File", "mesh-gate", "content")],
    proof: { command: "grep -c evil /etc/wireguard/wg0.conf || true", prints: "0" },
  },
  {
    title: "an interface that will not come up at boot",
    host: "node1",
    command: "systemctl --quiet disable wg-quick@wg0",
    rows: [row(wg0, "mesh-node1", "atBoot")],
    proof: { command: "systemctl is-enabled wg-quick@wg0", prints: "enabled" },
  },
  {
    title: "an interface that will have no peers at boot",
    host: "node3",
    command: "systemctl --quiet disable croft-wg0",
    rows: [row(wg0, "mesh-node3", "setup")],
    proof: { command: "systemctl is-enabled croft-wg0", prints: "enabled" },
  },
  {
    title: "an interface that is masked",
    host: "node2",
    command: "systemctl --quiet mask wg-quick@wg0",
    rows: [row(wg0, "mesh-node2", "atBoot")],
    proof: { command: "systemctl is-enabled wg-quick@wg0", prints: "enabled" },
  },
  {
    title: "an interface taken down",
    host: "gate",
    command: "systemctl stop wg-quick@wg0",
    rows: [
      row(wg0, "mesh-gate", "up"),
      // A route disappears with its interface.
      row("croft:mesh:MeshRoutes", "mesh-gate", "carriers[0]"),
      ...peersOfGate,
      releaseCheck,
    ],
    alone: "every host is reached by it",
    proof: { command: "wg show wg0 peers | wc -l", prints: "4" },
  },
  {
    title: "an interface whose daemon a signal has stopped",
    host: "gate",
    command: "pkill -STOP -x wireguard-go",
    rows: [row(wg0, "mesh-gate", "up"), ...peersOfGate, releaseCheck],
    alone: "every host is reached by it",
    proof: {
      command:
        "timeout 5 wg show wg0 peers | wc -l; grep -c stopped /proc/$(pgrep -ox wireguard-go)/status || true",
      prints: "4\n0",
    },
  },
  {
    title: "another private key in the running interface",
    host: "gate",
    command: "wg genkey | wg set wg0 private-key /dev/stdin",
    rows: [row(wg0, "mesh-gate", "publicKey"), releaseCheck],
    alone: "every host is reached by it",
    proof: {
      command:
        'sed -n "s/^PrivateKey = //p" /etc/wireguard/wg0.conf | wg pubkey | grep -cF "$(wg show wg0 public-key)"',
      prints: "1",
    },
  },
  {
    title: "the port of the running interface",
    host: "gate",
    command: "wg set wg0 listen-port 51999",
    rows: [row(wg0, "mesh-gate", "port")],
    proof: { command: "wg show wg0 listen-port", prints: "51820" },
  },
  {
    title: "the MTU of the running interface",
    host: "node3",
    command: "ip link set dev wg0 mtu 1300",
    rows: [row(wg0, "mesh-node3", "mtu")],
    proof: { command: "cat /sys/class/net/wg0/mtu", prints: "1420" },
  },
  {
    title: "a mark that a rule could lead astray",
    host: "node2",
    command: "wg set wg0 fwmark 0x1234",
    rows: [row(wg0, "mesh-node2", "mark")],
    proof: { command: "wg show wg0 fwmark", prints: "off" },
  },
  {
    title: "a preshared key that the peer does not know",
    host: "gate",
    // The laptop's, since nobody misses it meanwhile.
    command:
      'wg genpsk | wg set wg0 peer "$(wg show wg0 allowed-ips | grep -F 10.66.0.100/32 | cut -f1)" preshared-key /dev/stdin',
    rows: [row(wg0, "mesh-gate", "presharedKeys[0]")],
    proof: { command: "wg show wg0 preshared-keys | grep -vc none || true", prints: "0" },
  },
  {
    title: "a second address in the mesh",
    host: "node1",
    command: "ip address add 10.66.0.77/32 dev wg0",
    rows: [row(wg0, "mesh-node1", "address")],
    proof: { command: "ip -o -4 address show dev wg0 | awk '{print $4}'", prints: "10.66.0.11/24" },
  },
  {
    title: "a live peer of nobody's",
    host: "node2",
    // One key in 64 begins like a path.
    command:
      "wg set wg0 peer /JY4rzd7dxYDuL3F9L4+Q8WochF3Q+Fl8UZLDHKXTWA= allowed-ips 10.66.0.66/32",
    rows: [row(wg0, "mesh-node2", "strangers[0]")],
    proof: { command: "wg show wg0 allowed-ips | grep -c 10.66.0.66 || true", prints: "0" },
  },
  {
    title: "a file of a peer of nobody's",
    host: "gate",
    command:
      "printf '[Peer]\\nPublicKey = %s\\n' \"$(wg genkey | wg pubkey)\" >/etc/wireguard/wg0.d/evil.conf",
    rows: [row(wg0, "mesh-gate", "strangers[0]")],
    proof: { command: "ls /etc/wireguard/wg0.d | grep -c evil || true", prints: "0" },
  },
  {
    title: "a peer of nobody's in the file of another",
    host: "gate",
    command:
      'sed -i "1i [Peer]\\npublickey = $(wg genkey | wg pubkey)" /etc/wireguard/wg0.d/node2.conf',
    rows: [
      row(wg0, "mesh-gate", "strangers[0]"),
      row("croft:mesh:MeshPeer", "mesh-node2", "hosts.gate.publicKey"),
    ],
    proof: { command: "grep -ic publickey /etc/wireguard/wg0.d/node2.conf", prints: "1" },
  },
  {
    title: "a drop-in that keeps an interface from coming up at boot",
    host: "node1",
    command:
      "cd /etc/systemd/system && mkdir -p wg-quick@wg0.service.d && printf '[Service]\\nExecStartPre=/bin/false\\n' >wg-quick@wg0.service.d/evil.conf && systemctl daemon-reload",
    rows: [row(wg0, "mesh-node1", "strangers[0]")],
    proof: {
      command:
        "systemctl show -p DropInPaths,ExecStartPre wg-quick@wg0 | grep -c evil || true; systemctl show -p NeedDaemonReload --value wg-quick@wg0",
      prints: "0\nno",
    },
  },
  {
    title: "a drop-in for all WireGuard interfaces, and a unit of its own for one",
    host: "node2",
    command:
      "cd /etc/systemd/system && mkdir -p wg-quick@.service.d && printf '[Service]\\nExecStartPre=/bin/false\\n' >wg-quick@.service.d/evil.conf && cp /lib/systemd/system/wg-quick@.service wg-quick@wg0.service && systemctl daemon-reload",
    rows: [row(wg0, "mesh-node2", "strangers[0]", "strangers[1]")],
    proof: {
      command: `${fileOfUnit("wg-quick@wg0")}; ls /etc/systemd/system/wg-quick@.service.d`,
      prints: "/usr/lib/systemd/system/wg-quick@.service",
    },
  },
  {
    title: "a drop-in until the next boot, to an interface that is masked until then",
    host: "node3",
    command:
      "mkdir -p /run/systemd/system/wg-quick@wg0.service.d && printf '[Service]\\nExecStartPre=/bin/false\\n' >/run/systemd/system/wg-quick@wg0.service.d/evil.conf && systemctl daemon-reload && systemctl --quiet mask --runtime wg-quick@wg0",
    rows: [row(wg0, "mesh-node3", "atBoot", "strangers[0]")],
    proof: {
      command: "systemctl is-enabled wg-quick@wg0; ls /run/systemd/system/wg-quick@wg0.service.d",
      prints: "enabled",
    },
  },
  {
    title: "peers' files that anybody may change for the next boot",
    host: "gate",
    command:
      "cd /etc/wireguard/wg0.d && chmod 0666 node1.conf && chown daemon node2.conf && mv node3.conf /root/ && ln -s /root/node3.conf . && chmod 0777 .",
    rows: [
      row(
        wg0,
        "mesh-gate",
        'rights["/etc/wireguard/wg0.d"]',
        ...["node1", "node2", "node3"].map((name) => `rights["/etc/wireguard/wg0.d/${name}.conf"]`),
      ),
    ],
    proof: {
      command:
        "rm /root/node3.conf; stat -c %F%a%U /etc/wireguard/wg0.d /etc/wireguard/wg0.d/node* | sort -u",
      prints: "directory700root\nregular file600root",
    },
  },
];
