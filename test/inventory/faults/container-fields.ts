import { base } from "../support/base";
import { faultCases } from "../support/cases";

/** The base with web apps, volumes, and these releases in place of its own. */
const withReleases = (...lines: string[]) =>
  `${base.slice(0, base.indexOf("releases:"))}web: { domain: home.internal, certificates: own }
volumes: { class: shared }
releases:
  ${lines.join("\n  ")}
`;

export const cases = faultCases("container fields", [
  {
    title: "a container with ports, a user and volumes",
    text: withReleases(
      "app: { image: a:1, ports: [80, 53/udp], user: 7:8, volumes: { /a: 1Gi, /b: { path: /srv/home/b } } }",
    ),
    faults: [],
  },
  {
    title: "a volume that two releases claim",
    text: withReleases(
      "app: { image: a:1, volumes: { /a: { size: 1Gi, name: films } } }",
      "two: { image: a:1, volumes: { /b: { size: 1Gi, name: films } } }",
    ),
    faults: [
      "site.yaml:65:50 releases.two.volumes./b.name: films is already claimed by releases.app, and releases can share only a `path`; write another",
    ],
  },
  {
    title: "a path that two releases share",
    text: withReleases(
      "app: { image: a:1, volumes: { /a: { path: /srv/home/a } } }",
      "two: { image: a:1, volumes: { /b: { path: /srv/home/a } } }",
    ),
    faults: [],
  },
  {
    title: "a web app without a port",
    text: withReleases("app: { image: a:1, page: { name: app } }"),
    faults: ["site.yaml:64:22 releases.app.page.port: is missing; write a line like `port: 80`"],
  },
  {
    title: "a name that two containers of a release have",
    text: withReleases("app: { programs: { db: { image: a:1 }, db: { image: a:1 } } }"),
    faults: [
      "site.yaml:64:42 releases.app.programs.db: is already defined on line 64; keep one of the two",
    ],
  },
  {
    title: "a name that two containers of a namespace have",
    text: withReleases(
      "app: { programs: { db: { image: a:1 } } }",
      "db: { image: a:1, namespace: app }",
    ),
    faults: [
      "site.yaml:65:3 releases.db: releases.app.programs.db has the same name in the namespace app; rename one of the two",
    ],
  },
  {
    title: "names that no Service can have",
    text: withReleases(
      "app: { programs: { My_db: { image: a:1 }, 2fa: { image: a:1 }, a--pods: { image: a:1 } } }",
    ),
    faults: [
      'site.yaml:64:22 releases.app.programs.My_db: "My_db" may have only a-z, digits and inner hyphens; write my-db wherever this name appears',
      "site.yaml:64:45 releases.app.programs.2fa: a container's name cannot begin with a digit; begin it with a letter",
      'site.yaml:64:66 releases.app.programs.a--pods: names with "--" are reserved for objects that Croft adds; choose another name',
    ],
  },
  {
    title: "web apps of no container",
    text: withReleases(
      "app: { programs: { db: { image: a:1 } }, page: { name: a, port: 80 } }",
      "two: { image: a:1, page: { name: b, service: web, port: 80 } }",
    ),
    faults: [
      "site.yaml:64:44 releases.app.page.service: is missing; write a line like `service: db`, with the container that serves the web app",
      "site.yaml:65:39 releases.two.page.service: web is not a container of this release; write two",
    ],
  },
  {
    title: "fields of the other kind of release",
    text: withReleases(
      "app: { image: a:1, values: { a: 1 } }",
      "two: { chart: charts/two, memory: 1Gi }",
      "three: { programs: { db: { image: a:1 } }, user: 1 }",
    ),
    faults: [
      "site.yaml:64:22 releases.app.values: is for releases with a `chart`; remove this",
      "site.yaml:65:29 releases.two.memory: is for releases from images, and a `chart` takes only `values`; remove this",
      "site.yaml:66:46 releases.three.user: belongs to one of the `programs`; remove it here, and write it there",
    ],
  },
  {
    title: "containers without an image",
    text: withReleases(
      "app: { memory: 1Gi }",
      "two: { programs: { db: {} } }",
      "three: { programs: {} }",
    ),
    faults: [
      "site.yaml:64:3 releases.app.image: is missing; write a line like `image: docker.io/library/mariadb:11.8`",
      "site.yaml:65:22 releases.two.programs.db.image: is missing; write a line like `image: docker.io/library/mariadb:11.8`",
      "site.yaml:66:12 releases.three.programs: is empty; write a line like `programs: { db: { image: mariadb:11.8 } }`",
    ],
  },
  {
    title: "values as Compose spells them",
    text: withReleases(
      'app: { image: redis, ports: ["8080:80"], memory: 4g, user: www-data }',
      'two: { image: a:1, devices: ["/dev/a:/dev/a"], command: serve --port 80 }',
    ),
    faults: [
      "site.yaml:64:10 releases.app.image: has no tag; write one like redis:latest",
      "site.yaml:64:32 releases.app.ports[0]: is not a container port; write one like 8080 or 53/udp",
      "site.yaml:64:44 releases.app.memory: 4g is not a size; write 4Gi",
      'site.yaml:64:56 releases.app.user: is not a numeric UID or UID:GID; write one like 1000 or "1000:100"',
      "site.yaml:65:3 releases.two.host: is missing, and /dev is not the same on every worker; write a line like `host: attic`",
      "site.yaml:65:32 releases.two.devices[0]: /dev/a:/dev/a is not the path of one device; write one like /dev/ttyUSB0",
      "site.yaml:65:50 releases.two.command: must be a list; write a line like `command: [ --verbose ]`",
    ],
  },
  {
    title: "invalid volumes",
    text: withReleases(
      "app: { image: a:1, volumes: { /a: /srv/home/a, /b: 10, /c: {}, data: 1Gi } }",
      "two: { image: a:1, volumes: { /a: { pth: /srv/home/a }, /b: { path: /srv/home/b, size: 1Gi } } }",
    ),
    faults: [
      "site.yaml:64:33 releases.app.volumes./a: /srv/home/a is not a size; write one like 512Mi or 2Gi",
      "site.yaml:64:50 releases.app.volumes./b: is not a volume; write one like 10Gi or { path: /srv/home/films, readOnly: true }",
      "site.yaml:64:58 releases.app.volumes./c: is missing `size` or `path`; add it like `size: 10Gi`",
      "site.yaml:64:66 releases.app.volumes.data: is not a plain absolute path; rename it to the mount path in the container, like /data",
      "site.yaml:65:39 releases.two.volumes./a.pth: is unknown; did you mean path?",
      "site.yaml:65:84 releases.two.volumes./b.size: is for a volume that Croft creates, not for a `path`; remove this",
    ],
  },
  {
    title: "volumes that would be one",
    text: withReleases(
      "app: { image: a:1, volumes: { /a/b: 1Gi, /a-b: 1Gi } }",
      "two: { image: a:1, volumes: { /a: { name: a, size: 1Gi }, /b: { name: a, size: 2Gi } } }",
    ),
    faults: [
      "site.yaml:64:44 releases.app.volumes./a-b: would be the volume app-a-b, as releases.app.volumes./a/b is; write { size: 1Gi, name: app-a-b-2 }",
      "site.yaml:65:76 releases.two.volumes./b.size: a has another size in releases.two; write 1Gi",
    ],
  },
  {
    title: "a file in the place of a volume",
    text: withReleases("app: { image: a:1, volumes: { /a: 1Gi }, files: { /a: text } }"),
    faults: [
      "site.yaml:64:53 releases.app.files./a: must be a folder, since the container has other `files` or `volumes` in it; remove this",
    ],
  },
  {
    title: "what only one host has",
    text: withReleases(
      "app: { image: a:1, devices: [/dev/dri] }",
      "two: { image: a:1, volumes: { /a: { path: /mnt/a } } }",
      "three: { image: a:1, host: gw }",
    ),
    faults: [
      "site.yaml:64:3 releases.app.host: is missing, and /dev is not the same on every worker; write a line like `host: attic`",
      "site.yaml:65:3 releases.two.host: is missing, and /mnt/a is not the same on every worker; write a line like `host: attic`",
      "site.yaml:66:24 releases.three.host: gw is not a host with the role worker; write one of attic, den, nas",
    ],
  },
  {
    title: "networks that cannot be shared",
    text: withReleases(
      "app: { programs: { vpn: { image: a:1 }, a: { image: a:1, network: vnp }, b: { image: a:1, network: vpn, replicas: 2 } } }",
    ),
    faults: [
      "site.yaml:64:60 releases.app.programs.a.network: vnp is not a container of this release with a network of its own; did you mean vpn?",
      "site.yaml:64:107 releases.app.programs.b.replicas: is decided by vpn, whose pod this container shares; remove this",
    ],
  },
  {
    title: "variables that would arrive as something else",
    text: withReleases(
      "app: { image: a:1, environment: { UMASK: 022, A=1: b, B: { secret: b } } }",
    ),
    faults: [
      "site.yaml:64:37 releases.app.environment.UMASK: 022 is read as 22; put it in quotes",
      "site.yaml:64:49 releases.app.environment.A=1: is not a valid variable name; rename it with letters, digits and _, like TIME_ZONE",
      'site.yaml:64:57 releases.app.environment.B: must be a string; write one like "text" or $(secret:NAME)',
    ],
  },
  {
    title: "secrets that are not declared",
    text: withReleases(
      "app: { image: a:1, secrets: { word: given }, environment: { A: $(secret:wrod), B: $(secret:other) } }",
      'two: { chart: charts/two, values: { a: "${secret:app.word}" } }',
    ),
    faults: [
      "site.yaml:64:63 releases.app.environment.A: wrod is not among the `secrets` of app; write $(secret:word)",
      "site.yaml:64:82 releases.app.environment.B: other is not among the `secrets` of app; add `other: generated` to releases.app.secrets",
      "site.yaml:65:39 releases.two.values.a: ${secret:app.word} is not a secret reference; write $(secret:app.word)",
    ],
  },
  {
    title: "a secret in a command",
    text: withReleases("app: { image: a:1, secrets: { word: given }, command: [$(secret:word)] }"),
    faults: [
      "site.yaml:64:58 releases.app.command[0]: would expose a secret in the host's process list; remove it here, and pass it in `environment` or `files`",
    ],
  },
  {
    title: "a secret value in the inventory",
    text: withReleases("app: { image: a:1, secrets: { word: hunter2, a.b: given } }"),
    faults: [
      "site.yaml:64:33 releases.app.secrets.word: must name the secret's source, since an inventory holds no secret values; write one of generated, given",
      'site.yaml:64:48 releases.app.secrets."a.b": is not a valid secret name; rename it with letters, digits, _ and -, like smtp-password',
    ],
  },
  {
    title: "stop timeouts without a unit, or too long",
    text: withReleases(
      "app: { image: a:1, stopTimeout: 90 }",
      "two: { image: a:1, stopTimeout: 61m }",
    ),
    faults: [
      "site.yaml:64:22 releases.app.stopTimeout: is not a duration of at most 60 minutes; write one like 90s or 5m",
      "site.yaml:65:22 releases.two.stopTimeout: is not a duration of at most 60 minutes; write one like 90s or 5m",
    ],
  },
  {
    title: "a misspelled allowance",
    text: withReleases("app: { image: a:1, allow: [forced-stops] }"),
    faults: [
      'site.yaml:64:30 releases.app.allow[0]: "forced-stops" is unknown; did you mean forced-stop?',
    ],
  },
]);
