import { base } from "../support/base";
import { faultCases } from "../support/cases";

/** The base with a container that has these fields, in place of its releases. */
const withFields = (fields: string) => `${base.slice(0, base.indexOf("releases:"))}releases:
  app: { image: a:1, ${fields} }
`;

const withPrograms = (programs: string) =>
  withFields("").replace("image: a:1, ", `programs: { ${programs} }`);

export const cases = faultCases("containers", [
  {
    title: "a container with capabilities, a tmpfs and a health check",
    text: withFields(
      "capabilities: { drop: [ALL] }, tmpfs: { /tmp: 1Gi }, healthcheck: [ls], readOnlyRoot: true",
    ),
    faults: [],
  },
  {
    title: "a container with an HTTP check, liveness and a memory request",
    text: withFields(
      "ports: [80], healthcheck: { path: /up?full=1 }, liveness: 30s, memoryRequest: 1024Mi",
    ),
    faults: [],
  },
  {
    title: "a memory request without a limit",
    text: withFields("memoryRequest: 8Gi, memory: unlimited"),
    faults: [],
  },
  {
    title: "a memory request above the default limit",
    text: withFields("memoryRequest: 1025Mi"),
    faults: [
      "site.yaml:62:22 releases.app.memoryRequest: is more than the container's limit, which `memory` sets; write 1Gi",
    ],
  },
  {
    title: "liveness with only a port",
    text: withFields("liveness: 2m, ports: [80]"),
    faults: [
      "site.yaml:62:22 releases.app.liveness: needs a `healthcheck`, since the port of a process that hangs stays open; remove this, or add one like `healthcheck: { path: /health }`",
    ],
  },
  {
    title: "liveness that is shorter than one check",
    text: withFields("liveness: 29s, healthcheck: [ls]"),
    faults: [
      "site.yaml:62:22 releases.app.liveness: is not a duration between 30 seconds and a day; write one like 2m",
    ],
  },
  {
    title: "liveness of a job",
    text: withFields('liveness: 2m, schedule: "@daily"'),
    faults: [
      "site.yaml:62:22 releases.app.liveness: is not for a container with a `schedule`, which runs to completion; remove this",
    ],
  },
  {
    title: "an HTTP check without any TCP port",
    text: withFields("healthcheck: { path: /up }, ports: [53/udp]"),
    faults: [
      "site.yaml:62:22 releases.app.healthcheck.port: is missing, and the container has neither a `page` nor a TCP port; write a line like `port: 8080`",
    ],
  },
  {
    title: "an HTTP check with a relative path",
    text: withFields("healthcheck: { path: up, port: 80 }"),
    faults: [
      "site.yaml:62:37 releases.app.healthcheck.path: up is not the path of a URL; write one like /health",
    ],
  },
  {
    title: "a container's capability as Docker spells it",
    text: withFields("capabilities: { add: [cap_net_admin] }"),
    faults: [
      "site.yaml:62:44 releases.app.capabilities.add[0]: cap_net_admin is not a capability's name; write NET_ADMIN",
    ],
  },
  {
    title: "a container's tmpfs in the place of a volume",
    text: withFields("tmpfs: { /a: 1Gi }, volumes: { /a: 1Gi }"),
    faults: ["site.yaml:62:31 releases.app.tmpfs./a: is one of the `volumes` too; remove this"],
  },
  {
    title: "a container's health check with a secret",
    text: withFields("healthcheck: [ls, $(secret:a)], secrets: { a: given }"),
    faults: [
      "site.yaml:62:40 releases.app.healthcheck[1]: would expose a secret in the host's process list; remove it here, and pass it in `environment` or `files`",
    ],
  },
  {
    title: "a container with limits, a hostname and sysctls",
    text: withFields(
      "memory: unlimited, cpu: 0.5, hostname: a.example.org, sysctls: { net.ipv4.ip_forward: 1 }, healthcheck: none",
    ),
    faults: [],
  },
  {
    title: "no memory limit in other words",
    text: withFields("memory: none"),
    faults: ["site.yaml:62:22 releases.app.memory: none is not a size; write unlimited"],
  },
  {
    title: "a CPU limit of zero",
    text: withFields("cpu: 0"),
    faults: [
      "site.yaml:62:22 releases.app.cpu: is not a CPU limit of at least 0.01 cores; write one like 2, 0.5 or 500m",
    ],
  },
  {
    title: "a hostname with an underscore",
    text: withFields("hostname: my_app"),
    faults: [
      "site.yaml:62:22 releases.app.hostname: my_app is not a hostname of up to 64 characters; write one in lower case, like mail or mail.example.org",
    ],
  },
  {
    title: "a hostname on the host's network",
    text: withFields("hostname: a, network: host"),
    faults: [
      "site.yaml:62:22 releases.app.hostname: is that of the node with `network: host`; remove this",
    ],
  },
  {
    title: "a sysctl of the whole node",
    text: withFields("sysctls: { vm.max_map_count: 262144 }"),
    faults: [
      'site.yaml:62:33 releases.app.sysctls."vm.max_map_count": would change the whole node, not only this pod; remove it, and set it in /etc/sysctl.d on the workers',
    ],
  },
  {
    title: "a network sysctl on the host's network",
    text: withFields("sysctls: { net.ipv4.ip_forward: 1 }, network: host"),
    faults: [
      'site.yaml:62:33 releases.app.sysctls."net.ipv4.ip_forward": would change the whole node, not only this pod; remove it, and set it in /etc/sysctl.d on the workers',
    ],
  },
  {
    title: "two values of a sysctl in one pod",
    text: withPrograms(
      "a: { image: a:1, sysctls: { kernel.shmmni: 1 } }, b: { image: a:1, network: a, sysctls: { kernel.shmmni: 2 } }",
    ),
    faults: [
      'site.yaml:62:112 releases.app.programs.b.sysctls."kernel.shmmni": is 1 in a, which runs in the same pod; remove one of the two',
    ],
  },
  {
    title: "a health check as one string",
    text: withFields("healthcheck: redis-cli ping"),
    faults: [
      "site.yaml:62:22 releases.app.healthcheck: is not a command, an HTTP request or `none`; write one like [redis-cli, ping] or { path: /health, port: 8080 }",
    ],
  },
  {
    title: "a sidecar whose network nobody shares",
    text: withFields("sidecar: true"),
    faults: [
      "site.yaml:62:22 releases.app.sidecar: is for a container whose network others share, and none has `network: app`; remove this",
    ],
  },
  {
    title: "an init container of an unknown container",
    text: withPrograms("web: { image: a:1 }, b: { image: a:1, runBefore: wep }"),
    faults: [
      "site.yaml:62:60 releases.app.programs.b.runBefore: wep is not a container of this release that keeps running; did you mean web?",
    ],
  },
  {
    title: "an init container with ports",
    text: withPrograms("a: { image: a:1 }, b: { image: a:1, runBefore: a, ports: [80] }"),
    faults: [
      "site.yaml:62:72 releases.app.programs.b.ports: is not for a container with `runBefore`, which runs to completion; remove this",
    ],
  },
  {
    title: "a registry written as a URL",
    text: `${withFields("")}registries: { "https://ghcr.io/me": { username: me } }\n`,
    faults: [
      'site.yaml:63:15 registries."https://ghcr.io/me": is not the host as images name it; rename it to ghcr.io',
    ],
  },
  {
    title: "Docker Hub by the name of its endpoint",
    text: `${withFields("")}registries: { registry-1.docker.io: { username: me } }\n`,
    faults: [
      'site.yaml:63:15 registries."registry-1.docker.io": is not the host as images name it; rename it to docker.io',
    ],
  },
]);
