import { base } from "../support/base";
import { faultCases } from "../support/cases";

/** The base with web apps, volumes, and these lines as its releases. */
const withReleases = (...lines: string[]) =>
  `${base.slice(0, base.indexOf("releases:"))}web: { domain: home.internal, certificates: own }
volumes: { class: shared }
releases:
  ${lines.join("\n  ")}
`;

const withPrograms = (...lines: string[]) =>
  withReleases("app:", "  programs:", ...lines.map((line) => `    ${line}`));

const job = 'image: a:1, schedule: "0 3 * * *"';
const data = "volumes: { /a: { size: 1Gi, name: data } }";

export const cases = faultCases("scheduled jobs", [
  {
    title: "a job that shares a volume, and has an init container",
    text: withPrograms(
      `app: { image: a:1, ${data} }`,
      `tidy: { ${job}, ${data} }`,
      "first: { image: a:1, runBefore: tidy }",
    ),
    faults: [],
  },
  {
    title: "schedules that Kubernetes would refuse or never run",
    text: withReleases(
      "a: { image: a:1, schedule: daily }",
      'b: { image: a:1, schedule: "0 24 * * *" }',
      'c: { image: a:1, schedule: "0 3 * * 7" }',
      'd: { image: a:1, schedule: "0 3 31 apr *" }',
    ),
    faults: [
      'site.yaml:64:20 releases.a.schedule: daily does not have the five fields minute, hour, day, month and day of the week; write a line like `schedule: "0 3 * * *"`',
      'site.yaml:65:20 releases.b.schedule: "0 24 * * *" has "24" among the hours, which go from 0 to 23; write a line like `schedule: "0 3 * * *"`',
      'site.yaml:66:20 releases.c.schedule: "0 3 * * 7" has "7" among the days of the week, which go from 0 to 6; write a line like `schedule: "0 3 * * *"`',
      'site.yaml:67:20 releases.d.schedule: "0 3 31 apr *" names a day that does not exist; write a line like `schedule: "0 3 * * *"`',
    ],
  },
  {
    title: "a schedule without quotes",
    text: withReleases("app:", "  image: a:1", "  schedule: */5 * * * *"),
    faults: ["site.yaml:66:19: a plain value cannot begin with *; put the whole value in quotes"],
  },
  {
    title: "a job with the fields of a server",
    text: withReleases(`app: { ${job}, ports: [80], healthcheck: none, replicas: 2 }`),
    faults: [
      "site.yaml:64:45 releases.app.ports: is not for a container with a `schedule`, which runs to completion; remove this",
      "site.yaml:64:58 releases.app.healthcheck: is not for a container with a `schedule`, which runs to completion; remove this",
      "site.yaml:64:77 releases.app.replicas: must be 0 or 1, since runs do not overlap; remove this",
    ],
  },
  {
    title: "a release that has only a job, but serves",
    text: withReleases(
      `app: { ${job}, page: { name: app, port: 80 } }`,
      `two: { ${job}, expose: { port: 1883 } }`,
    ),
    faults: [
      "site.yaml:64:45 releases.app.page: app has a `schedule`, so it serves nothing; remove this",
      "site.yaml:65:45 releases.two.expose: leads to no container that keeps running; remove this",
    ],
  },
  {
    title: "a web app that is served by the job",
    text: withReleases(
      "app:",
      `  programs: { web: { image: a:1 }, tidy: { ${job} } }`,
      "  page: { name: app, port: 80, service: tidy }",
    ),
    faults: [
      "site.yaml:66:34 releases.app.page.service: tidy has a `schedule`, so it serves nothing; write web",
    ],
  },
  {
    title: "a job in one pod with a container that keeps running",
    text: withPrograms(
      "vpn: { image: a:1 }",
      `guest: { ${job}, network: vpn }`,
      `first: { ${job}, runBefore: vpn }`,
      `tidy: { ${job} }`,
      "web: { image: a:1, network: tidy }",
    ),
    faults: [
      "site.yaml:67:28 releases.app.programs.guest.schedule: is decided by vpn, whose pod this container shares; remove this",
      "site.yaml:68:28 releases.app.programs.first.schedule: is decided by vpn, whose pod this container shares; remove this",
      "site.yaml:70:26 releases.app.programs.web.network: tidy has a `schedule`, and its run could not end while this container keeps running; remove this",
    ],
  },
  {
    title: "a job that is not on the host of its volume's container",
    text: withPrograms(`app: { image: a:1, ${data}, host: den }`, `tidy: { ${job}, ${data} }`),
    faults: [
      "site.yaml:67:7 releases.app.programs.tidy.host: tidy shares a volume with app, so they run on one node; write a line like `host: den`",
    ],
  },
  {
    title: "a job that shares a volume with two pods on any hosts",
    text: withPrograms(
      `app: { image: a:1, ${data} }`,
      `two: { image: a:1, ${data} }`,
      `tidy: { ${job}, ${data} }`,
    ),
    faults: [
      "site.yaml:66:7 releases.app.programs.app.host: tidy shares a volume with app and two, so they run on one node; write a line like `host: attic`",
      "site.yaml:67:7 releases.app.programs.two.host: tidy shares a volume with app and two, so they run on one node; write a line like `host: attic`",
      "site.yaml:68:7 releases.app.programs.tidy.host: tidy shares a volume with app and two, so they run on one node; write a line like `host: attic`",
    ],
  },
  {
    title: "commands of a backup in a job",
    text: `${withPrograms(`app: { image: a:1, ${data} }`, `tidy: { ${job} }`)}backups:
  to: nas:/srv/backups
  releases:
    app: { before: { tidy: dump }, check: { tidy: count } }
`,
    faults: [
      "site.yaml:71:22 backups.releases.app.before.tidy: tidy has a `schedule`, so it is not running at a backup; remove this",
      "site.yaml:71:45 backups.releases.app.check.tidy: tidy has a `schedule`, so it is not running at a drill; remove this",
    ],
  },
  {
    title: "a name that is too long for a CronJob",
    text: withPrograms(`${"a".repeat(53)}: { ${job} }`),
    faults: [
      "site.yaml:66:7 releases.app.programs.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: has more than 52 characters, the limit of a container with a `schedule`; shorten it",
    ],
  },
]);
