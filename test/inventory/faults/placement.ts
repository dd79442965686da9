import { hostKey } from "../support/base";
import { faultCases } from "../support/cases";

const nas = `  nas:
    class: node
    address: 192.168.1.11
    mesh: 10.66.0.11
    hostKey: ${hostKey("B")}
    disks: [/dev/disk/by-id/ata-one]
`;

/** Indents lines by two spaces. */
function indented(lines: string): string {
  return lines.replace(/^(?=.)/gm, "  ");
}

const peers = `peers:
  laptop:
    mesh: 10.66.0.100
`;

const mesh = `mesh:
  kind: wireguard
  network: 10.66.0.0/24
`;

export const cases = faultCases("keys in another place", [
  {
    title: "a host inside the one above it",
    edits: [[nas, indented(nas)]],
    faults: [
      "site.yaml:18:5 hosts.gw.nas: is unknown here; check its indentation, or remove it (known here: address, architecture, behind, class, disks, facing, hostKey, jump, labels, mesh, packages, port, power, roles, ssh, state, taints, user)",
      "site.yaml:54:3 storage.replicas: 3 copies need 3 hosts with the role storage, but there are 2; add such hosts with `disks`, or write `replicas: 2`",
    ],
  },
  {
    title: "a field inside the one beside it",
    edits: [
      ["  replicas: 3\n", ""],
      ["    mountPoint: /srv/home\n", "    mountPoint: /srv/home\n    replicas: 3\n"],
    ],
    faults: [
      "site.yaml:57:5 storage.filesystem.replicas: is unknown here; check its indentation, or remove it (known here: directories, mountPoint, name, peers)",
    ],
  },
  {
    title: "what only looks like another section's",
    edits: [["  replicas: 3\n", "  replicas: 3\n  peers: [laptop]\n"]],
    faults: [
      "site.yaml:55:3 storage.peers: is unknown here; check its indentation, or remove it (known here: erase, failover, filesystem, objects, replicas, tiebreaker, version, virtualDisks)",
    ],
  },
  {
    title: "contents of sections beside their names",
    edits: [
      [mesh, mesh.replace(/^ +/gm, "")],
      [peers, peers.replace(/^ {2}/gm, "")],
      ["      greeting: hello", "    greeting: hello"],
    ],
    faults: [
      "site.yaml:37:1 peers: is empty; write indented `name: value` lines below it, or remove the line",
      "site.yaml:38:1 laptop: is unknown here; check its indentation, or remove it (known here: artifacts, backups, builds, classes, defaults, dns, domain, firewall, hosts, include, kubernetes, maas, mesh, monitoring, neighbours, nfs, peers, registries, releases, scripts, site, storage, timeServers, ups, volumes, web)",
      "site.yaml:41:1 mesh: is empty; write a line like `mesh: { kind: wireguard, network: 10.66.0.0/24 }`",
      "site.yaml:42:1 kind: is unknown here; check its indentation, or remove it (known here: artifacts, backups, builds, classes, defaults, dns, domain, firewall, hosts, include, kubernetes, maas, mesh, monitoring, neighbours, nfs, peers, registries, releases, scripts, site, storage, timeServers, ups, volumes, web)",
      "site.yaml:43:1 network: is unknown here; check its indentation, or remove it (known here: artifacts, backups, builds, classes, defaults, dns, domain, firewall, hosts, include, kubernetes, maas, mesh, monitoring, neighbours, nfs, peers, registries, releases, scripts, site, storage, timeServers, ups, volumes, web)",
      "site.yaml:66:5 releases.visits.values: is empty; write indented `name: value` lines below it, or remove the line",
      "site.yaml:67:5 releases.visits.greeting: is unknown here; check its indentation, or remove it (known here: address, after, allow, atAddress, build, capabilities, chart, command, cpu, devices, disk, entrypoint, environment, expose, externalTrafficPolicy, files, groups, healthcheck, host, hostname, image, ingressFrom, liveness, memory, memoryRequest, metrics, namespace, network, networkPolicy, page, ports, prerender, programs, readOnlyRoot, replicas, runBefore, schedule, secrets, sidecar, stopTimeout, sysctls, timeout, tmpfs, trustSiteCa, user, values, valuesFiles, version, volumes)",
    ],
  },
  {
    title: "an empty section before a misspelt one",
    edits: [
      [peers, "peers:\n"],
      ["\nmesh:\n", "\nmehs:\n"],
    ],
    faults: [
      "site.yaml:37:1 peers: is empty; write indented `name: value` lines below it, or remove the line",
      "site.yaml:39:1 mehs: is unknown; did you mean mesh?",
    ],
  },
  {
    title: "how k0sctl reaches a host",
    edits: [
      [
        "    address: 192.168.1.10\n",
        "    address: 192.168.1.10\n    openSSH: { address: 192.168.1.10, user: root }\n",
      ],
    ],
    faults: [
      "site.yaml:16:5 hosts.gw.openSSH: is unknown here; check its indentation, or remove it (known here: address, architecture, behind, class, disks, facing, hostKey, jump, labels, mesh, packages, port, power, roles, ssh, state, taints, user)",
    ],
  },
]);
