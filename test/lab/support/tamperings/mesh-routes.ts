import { row, type Tampering } from "../tampering";
import { releaseCheck } from "./release-check";

const routes = "croft:mesh:MeshRoutes";

/** A host's ways into the mesh, live and at the next boot. */
export const meshRoutesTamperings: readonly Tampering[] = [
  {
    title: "a part of the mesh led astray",
    host: "node2",
    command: "ip route add 10.66.0.200/32 dev eth0",
    rows: [row(routes, "mesh-node2", "exceptions[0]")],
    proof: { command: "ip route show 10.66.0.200", prints: "" },
  },
  {
    title: "a part of the mesh led astray on two ways",
    host: "node3",
    command: "ip route add 10.66.0.200/32 nexthop dev eth0 weight 1 nexthop dev eth0 weight 2",
    rows: [row(routes, "mesh-node3", "exceptions[0]")],
    proof: { command: "ip route show 10.66.0.200", prints: "" },
  },
  {
    title: "a rule that refuses what is meant for a member",
    host: "node1",
    command: "ip rule add to 10.66.0.100 prohibit",
    rows: [row(routes, "mesh-node1", "exceptions[0]")],
    proof: { command: "ip rule show | grep -c prohibit || true", prints: "0" },
  },
  {
    title: "a rule that refuses what a host of the mesh sends",
    host: "node2",
    // The laptop's address: nothing sent meanwhile is refused.
    command: "ip rule add from 10.66.0.100 prohibit",
    rows: [row(routes, "mesh-node2", "exceptions[0]")],
    proof: { command: "ip rule show | grep -c prohibit || true", prints: "0" },
  },
  {
    title: "a rule that refuses networks around the mesh",
    host: "gate",
    command: "ip rule add to 10.66.0.0/16 prohibit",
    rows: [row(routes, "mesh-gate", "exceptions[0]"), releaseCheck],
    alone: "every host is reached by it",
    proof: { command: "ip rule show | grep -c prohibit || true", prints: "0" },
  },
  {
    title: "the address of another member",
    host: "node1",
    // The laptop's, since nobody misses it meanwhile.
    command: "ip address add 10.66.0.100/32 dev lo",
    rows: [row(routes, "mesh-node1", "exceptions[0]")],
    proof: { command: "ip address show dev lo | grep -c 10.66 || true", prints: "0" },
  },
  {
    title: "a second route for the whole mesh",
    host: "node3",
    command: "ip route add 10.66.0.0/24 dev eth0 src 10.66.0.13 metric 900",
    rows: [row(routes, "mesh-node3", "carriers[1]")],
    proof: { command: "ip route show exact 10.66.0.0/24 | grep -c ' dev '", prints: "1" },
  },
  {
    title: "packets into the mesh under another address",
    host: "gate",
    command:
      "ip route replace 10.66.0.0/24 dev wg0 metric 100 src $(ip route get 192.0.2.1 | sed -n 's/.* src \\([^ ]*\\).*/\\1/p')",
    rows: [row(routes, "mesh-gate", "source"), releaseCheck],
    alone: "nobody answers to it, and every host is reached by it",
    proof: { command: "ip route show 10.66.0.0/24 | grep -c 'src 10.66.0.10 '", prints: "1" },
  },
  {
    title: "a way into the mesh that a boot would not find",
    host: "node1",
    command: "rm /etc/croft/mesh/wg0",
    rows: [row(routes, "mesh-node1", "atBoot[0]")],
    proof: { command: "cat /etc/croft/mesh/wg0", prints: "100" },
  },
  {
    title: "a way into the mesh by no metric, which a boot could not take",
    host: "node3",
    command: "echo evil >/etc/croft/mesh/wg0",
    rows: [row(routes, "mesh-node3", "atBoot[0]")],
    proof: { command: "cat /etc/croft/mesh/wg0", prints: "100" },
  },
];
