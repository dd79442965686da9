import { hostKey } from "../support/base";
import { faultCases } from "../support/cases";

export const cases = faultCases("releases", [
  {
    title: "a chart that does not exist",
    edits: [["chart: charts/visits", "chart: charts/absent"]],
    faults: [
      "site.yaml:64:5 releases.visits.chart: charts/absent does not exist; write a chart's path relative to the project",
    ],
  },
  {
    title: "after a release that does not exist, and after itself",
    edits: [["releases:\n", "releases:\n  blog: { chart: charts/visits, after: [visit, blog] }\n"]],
    faults: [
      "site.yaml:62:41 releases.blog.after[0]: visit is not a release; did you mean visits?",
      "site.yaml:62:48 releases.blog.after[1]: is this release itself; remove it",
    ],
  },
  {
    title: "releases that wait for each other",
    edits: [
      [
        "releases:\n",
        `releases:
  a: { chart: charts/visits, after: [b, visits] }
  b: { chart: charts/visits, after: [c, visits] }
  c: { chart: charts/visits, after: [a] }
`,
      ],
    ],
    faults: [
      "site.yaml:64:38 releases.c.after[0]: makes a cycle: c after a after b after c; remove one of these entries",
    ],
  },
  {
    title: "a folder that is no chart",
    edits: [["chart: charts/visits", "chart: charts/folder"]],
    faults: [
      "site.yaml:64:5 releases.visits.chart: charts/folder is not a chart; write the path of a folder with a Chart.yaml or with manifests, or of a .tgz file",
    ],
  },
  {
    title: "a chart outside the project",
    edits: [["chart: charts/visits", "chart: ../visits"]],
    faults: [
      'site.yaml:64:5 releases.visits.chart: ../visits is not a plain relative path; avoid "./", "..", "//" and a slash at either end',
    ],
  },
  {
    title: "no chart",
    edits: [["    chart: charts/visits\n", ""]],
    faults: [
      "site.yaml:62:3 releases.visits.chart: is missing; write a line like `chart: charts/visits`",
    ],
  },
  {
    title: "an infinite value",
    edits: [["greeting: hello", "greeting: .inf"]],
    faults: [
      "site.yaml:67:7 releases.visits.values.greeting: is not a finite number; write one, or use quotes",
    ],
  },
  {
    title: "a number too large to be exact",
    edits: [["greeting: hello", "greeting: 9007199254740993"]],
    faults: [
      "site.yaml:67:7 releases.visits.values.greeting: is too large to be exact; put it in quotes",
    ],
  },

  {
    title: "one port for two releases",
    edits: [["port: 443", "port: 80"]],
    faults: [
      "site.yaml:70:15 releases.wiki.expose.port: 80 is already used by releases.visits; write a `page` for each of them in place of `expose`, and a `web` section",
    ],
  },
  {
    title: "the same container with plain HTTP and with TLS",
    edits: [
      ["chart: charts/wiki-1.0.tgz", "chart: charts/visits"],
      ["    values:\n      greeting: hello\n", ""],
    ],
    faults: [
      "site.yaml:68:15 releases.wiki.expose.port: passes TLS through, but releases.visits answers with plain HTTP from the same chart; write a `page` for each of them in place of `expose`, and a `web` section",
    ],
  },
  {
    title: "one node port for two releases",
    edits: [["nodePort: 30443", "nodePort: 30080"]],
    faults: [
      "site.yaml:70:26 releases.wiki.expose.nodePort: 30080 is already used by releases.visits; write another",
    ],
  },
  {
    title: "port 443 beside itself",
    edits: [["nodePort: 30443", "nodePort: 30443, tlsNodePort: 30444"]],
    faults: [
      "site.yaml:70:43 releases.wiki.expose.tlsNodePort: is for port 443 beside port 80; remove this",
    ],
  },
  {
    title: "port 443 of two releases, one of which has both ports",
    edits: [["nodePort: 30080", "nodePort: 30080, tlsNodePort: 30080"]],
    faults: [
      "site.yaml:65:42 releases.visits.expose.tlsNodePort: 30080 is already used by releases.visits; write another",
      "site.yaml:70:15 releases.wiki.expose.port: 443 is already used by releases.visits; write a `page` for each of them in place of `expose`, and a `web` section",
    ],
  },
  {
    title: "a node port out of range",
    edits: [["nodePort: 30443", "nodePort: 8080"]],
    faults: ["site.yaml:70:26 releases.wiki.expose.nodePort: must be from 30000 to 32767"],
  },
  {
    title: "a namespace in capitals",
    edits: [["namespace: visits", "namespace: Visits"]],
    faults: [
      'site.yaml:63:5 releases.visits.namespace: "Visits" may have only a-z, digits and inner hyphens; write visits wherever this name appears',
    ],
  },
  {
    title: "a release left empty",
    edits: [
      [
        "  wiki:\n    chart: charts/wiki-1.0.tgz\n    expose: { port: 443, nodePort: 30443 }\n",
        "  wiki:\n",
      ],
    ],
    faults: [
      "site.yaml:68:3 releases.wiki: is empty; write its fields between { and } (namespace, chart, version, image, build, entrypoint, command, environment, files, trustSiteCa, ports, metrics, volumes, memory, memoryRequest, cpu, hostname, sysctls, user, groups, devices, capabilities, readOnlyRoot, tmpfs, healthcheck, liveness, stopTimeout, host, network, sidecar, runBefore, schedule, replicas, programs, secrets, values, valuesFiles, ingressFrom, disk, prerender, timeout, expose, address, atAddress, externalTrafficPolicy, page, networkPolicy, allow, after), or remove the line",
    ],
  },
  {
    title: "a chart's path with a line break",
    edits: [["chart: charts/visits", 'chart: "charts\\nvisits"']],
    faults: [
      'site.yaml:64:5 releases.visits.chart: "charts\\nvisits" is not a plain relative path; avoid "./", "..", "//" and a slash at either end',
    ],
  },
  {
    title: "booleans that YAML 1.1 and 1.2 read differently",
    edits: [["greeting: hello", "greeting: no\n      list: [on, 'no']"]],
    faults: [
      'site.yaml:67:7 releases.visits.values.greeting: `no` is a string here, which charts treat as true; write false, or "no" in quotes',
      'site.yaml:68:14 releases.visits.values.list[0]: `on` is a string here, which charts treat as true; write true, or "on" in quotes',
    ],
  },
  {
    title: "an image's tag that loses its zero",
    edits: [["greeting: hello", "tag: 1.10"]],
    faults: [
      'site.yaml:67:7 releases.visits.values.tag: 1.10 is read as 1.1; write 1.1, or "1.10" in quotes',
    ],
  },
  {
    title: "a mode in octal numbers of YAML 1.1",
    edits: [["greeting: hello", "mode: 0644"]],
    faults: [
      'site.yaml:67:7 releases.visits.values.mode: 0644 is read as 644; write 644, 0o644 if it is octal, or "0644" in quotes',
    ],
  },
  {
    title: "what all of a chart shares, as a string",
    edits: [["greeting: hello", "global: hello"]],
    faults: [
      "site.yaml:67:7 releases.visits.values.global: must be a mapping for Helm; write indented `name: value` lines below it",
    ],
  },
  {
    title: "the digest that Croft writes",
    edits: [["greeting: hello", "global: { chartDigest: x }"]],
    faults: [
      "site.yaml:67:17 releases.visits.values.global.chartDigest: Croft sets this value itself; choose another name",
    ],
  },
  {
    title: "a port of the balancers in quotes",
    edits: [["port: 443", 'port: "443"']],
    faults: ["site.yaml:70:15 releases.wiki.expose.port: must be an integer; remove the quotes"],
  },
  {
    title: "a private key among the values",
    edits: [
      [
        "greeting: hello",
        "tls:\n        - key: |\n            -----BEGIN EC PRIVATE KEY-----\n            MHcCAQEE\n            -----END EC PRIVATE KEY-----",
      ],
    ],
    faults: [
      "site.yaml:68:11 releases.visits.values.tls[0].key: holds a private key, which does not belong here; keep it in a Secret that you create yourself, and write its name",
    ],
  },
  {
    title: "a release on a site without a cluster",
    text: `site: home
defaults: 2027
classes: { gate: { architecture: amd64, roles: [load-balancer] } }
hosts:
  gw: { class: gate, address: 192.168.1.10, mesh: 10.66.0.10, hostKey: ${hostKey("A")} }
mesh: { kind: wireguard, network: 10.66.0.0/24 }
releases: { visits: { chart: charts/visits } }
`,
    faults: [
      "site.yaml:7:1 releases: releases need a cluster, and this site has none; add `kubernetes: { version: v1.36.8, containerd: 2.3.9, parallelReleases: 2 }` and write `roles: [control-plane, worker]` in classes.gate, or remove this",
    ],
  },
  {
    title: "a published chart",
    edits: [["chart: charts/visits", "chart: oci://ghcr.io/visits/visits\n    version: 1.2.3"]],
    faults: [],
  },
  {
    title: "a published chart that nobody has fetched",
    edits: [["chart: charts/visits", "chart: oci://ghcr.io/absent\n    version: 1.2.3"]],
    faults: [
      'site.yaml:64:5 releases.visits.chart: oci://ghcr.io/absent 1.2.3 is not in the project yet; run "npx croft lock"',
    ],
  },
  {
    title: "a published chart without a version",
    edits: [["chart: charts/visits", "chart: https://charts.example.org/visits"]],
    faults: [
      "site.yaml:64:5 releases.visits.chart: is a URL, which needs a `version`; add one like `version: 1.2.3`",
    ],
  },
  {
    title: "a version beside a chart of the project",
    edits: [["chart: charts/visits", "chart: charts/visits\n    version: 1.2.3"]],
    faults: [
      "site.yaml:65:5 releases.visits.version: is for charts with a URL; remove this, since the file has its own version",
    ],
  },
  {
    title: "a chart's URL with a password, and one without a chart",
    edits: [
      ["chart: charts/visits", "chart: https://me:secret@charts.example.org/visits"],
      ["chart: charts/wiki-1.0.tgz", "chart: https://charts.example.org/"],
    ],
    faults: [
      "site.yaml:64:5 releases.visits.chart: has a user or password, but an inventory holds no secrets; fetch the chart with `helm pull`, and write the file's path, like charts/wiki-1.0.tgz",
      "site.yaml:69:5 releases.wiki.chart: is not a chart's URL; write one like oci://registry.example.org/charts/wiki or https://charts.example.org/wiki, which is the repository's URL and the chart's name, with its `version`",
    ],
  },
]);
