import { faultCases } from "../support/cases";

export const cases = faultCases("artifacts", [
  {
    title: "a mirror without a registry",
    edits: [["peers:", "artifacts:\n  mirror: { http: http://192.168.1.2:8480 }\npeers:"]],
    faults: [
      "site.yaml:38:3 artifacts.mirror.registry: is missing; write a line like `registry: http://192.168.1.2:8481`",
    ],
  },
  {
    title: "a mirror that is not a URL",
    edits: [
      [
        "peers:",
        "artifacts:\n  mirror: { http: 192.168.1.2, registry: http://192.168.1.2 }\npeers:",
      ],
    ],
    faults: [
      "site.yaml:38:13 artifacts.mirror.http: 192.168.1.2 is not a base URL; write one like http://192.168.1.2:8480",
    ],
  },
  {
    title: "no time server",
    edits: [["peers:", "timeServers: []\npeers:"]],
    faults: [
      "site.yaml:37:1 timeServers: is empty; name a server, or remove it to use the default",
    ],
  },
  {
    title: "an invalid time server",
    edits: [["peers:", "timeServers: [pool_ntp]\npeers:"]],
    faults: [
      "site.yaml:37:15 timeServers[0]: pool_ntp is neither an IP address nor a host name; write one like 192.168.1.11 or nas.lan",
    ],
  },
  {
    title: "a lock without a name",
    edits: [["\nmesh:\n", '\nartifacts:\n  lock: ""\n\nmesh:\n']],
    faults: ["site.yaml:42:3 artifacts.lock: is empty; write a path like artifacts/lock.yaml"],
  },
  {
    title: "a mirror with a password",
    edits: [
      [
        "\nmesh:\n",
        "\nartifacts:\n  mirror: { http: http://:secret@192.168.1.2, registry: http://192.168.1.2 }\n\nmesh:\n",
      ],
    ],
    faults: [
      "site.yaml:42:13 artifacts.mirror.http: has a user or password, but an inventory holds no secrets; write one like http://192.168.1.2:8480",
    ],
  },
  {
    title: "a mirror without slashes",
    edits: [
      [
        "\nmesh:\n",
        "\nartifacts:\n  mirror: { http: http:mirror, registry: http://192.168.1.2 }\n\nmesh:\n",
      ],
    ],
    faults: [
      "site.yaml:42:13 artifacts.mirror.http: http:mirror is not a base URL; write one like http://192.168.1.2:8480",
    ],
  },
  {
    title: "a registry below a path",
    edits: [
      [
        "\nmesh:\n",
        "\nartifacts:\n  mirror: { http: http://192.168.1.2/files, registry: http://192.168.1.2/images }\n\nmesh:\n",
      ],
    ],
    faults: [
      "site.yaml:42:45 artifacts.mirror.registry: http://192.168.1.2/images has a path, but images come from the root of a registry; write one like http://192.168.1.2:8481",
    ],
  },
  {
    title: "a mirror that every host would look for at itself",
    edits: [
      [
        "mesh:\n  kind",
        "artifacts: { mirror: { http: http://localhost:8480, registry: 'http://[::1]:8481' } }\nmesh:\n  kind",
      ],
    ],
    faults: [
      "site.yaml:41:24 artifacts.mirror.http: localhost points every host to itself; write the mirror's address on the local network",
      "site.yaml:41:53 artifacts.mirror.registry: ::1 points every host to itself; write the mirror's address on the local network",
    ],
  },
  {
    title: "a mirror whose address is cut short",
    edits: [
      [
        "mesh:\n  kind",
        "artifacts: { mirror: { http: http://192.168.1, registry: http://010.0.0.1 } }\nmesh:\n  kind",
      ],
    ],
    faults: [
      "site.yaml:41:24 artifacts.mirror.http: http://192.168.1 is not a base URL; write one like http://192.168.1.2:8480",
      "site.yaml:41:48 artifacts.mirror.registry: http://010.0.0.1 is not a base URL; write one like http://192.168.1.2:8481",
    ],
  },
  {
    title: "a mirror at port 0, or with characters that a URL cannot have",
    edits: [
      [
        "mesh:\n  kind",
        "artifacts: { mirror: { http: 'http://m.lan:0', registry: 'http://m.lan/`id`' } }\nmesh:\n  kind",
      ],
    ],
    faults: [
      "site.yaml:41:24 artifacts.mirror.http: http://m.lan:0 is not a base URL; write one like http://192.168.1.2:8480",
      "site.yaml:41:48 artifacts.mirror.registry: http://m.lan/`id` is not a base URL; write one like http://192.168.1.2:8481",
    ],
  },
  {
    title: "time servers that are the host itself, or none",
    edits: [["mesh:\n  kind", "timeServers: [localhost, 224.0.1.1]\nmesh:\n  kind"]],
    faults: [
      "site.yaml:41:15 timeServers[0]: localhost is not a time server; write another server",
      "site.yaml:41:26 timeServers[1]: 224.0.1.1 is not a time server: it is in 224.0.0.0/4 (multicast addresses); write another server",
    ],
  },
  {
    title: "a mirror at addresses where no machine is",
    edits: [
      [
        "mesh:\n  kind",
        "artifacts: { mirror: { http: 'http://0.0.0.0:8480', registry: 'http://[fe80::1]:8481' } }\nmesh:\n  kind",
      ],
    ],
    faults: [
      "site.yaml:41:24 artifacts.mirror.http: 0.0.0.0 is in 0.0.0.0/8 (reserved addresses); write its address on the local network",
      "site.yaml:41:53 artifacts.mirror.registry: fe80::1 is in fe80::/10 (link-local addresses); write its address on the local network",
    ],
  },
  {
    title: "a mirror in the mesh, by a host's name and by an address",
    edits: [
      [
        "mesh:\n  kind",
        "artifacts: { mirror: { http: 'http://nas:8480', registry: 'http://10.66.0.11:8481' } }\nmesh:\n  kind",
      ],
    ],
    faults: [
      "site.yaml:41:24 artifacts.mirror.http: nas is the mesh address of hosts.nas in every /etc/hosts; write the local address, or a name with a domain",
      "site.yaml:41:49 artifacts.mirror.registry: 10.66.0.11 is in the mesh network 10.66.0.0/24, which does not exist yet when hosts download; write the mirror's address on the local network",
    ],
  },
  {
    title: "time servers that are managed hosts",
    edits: [["mesh:\n  kind", "timeServers: [NAS, 192.168.1.12, 10.66.0.10]\nmesh:\n  kind"]],
    faults: [
      "site.yaml:41:15 timeServers[0]: NAS is hosts.nas, which is only a client of these servers; write one that is not a managed host",
      "site.yaml:41:20 timeServers[1]: 192.168.1.12 is hosts.den, which is only a client of these servers; write one that is not a managed host",
      "site.yaml:41:34 timeServers[2]: 10.66.0.10 is hosts.gw, which is only a client of these servers; write one that is not a managed host",
    ],
  },
  {
    title: "a time server among the pods",
    edits: [["mesh:\n  kind", "timeServers: [10.244.0.7]\nmesh:\n  kind"]],
    faults: [
      "site.yaml:41:15 timeServers[0]: 10.244.0.7 is not a time server: it is in the pod network 10.244.0.0/16; write another server",
    ],
  },
]);
