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
    faults: [],
  },
  {
    title: "a job with the fields of a server",
    text: withReleases(`app: { ${job}, ports: [80], healthcheck: none, replicas: 2 }`),
    faults: [],
  },
  {
    title: "a release that has only a job, but serves",
    text: withReleases(
      `app: { ${job}, page: { name: app, port: 80 } }`,
      `two: { ${job}, expose: { port: 1883 } }`,
    ),
    faults: [],
  },
  {
    title: "a web app that is served by the job",
    text: withReleases(
      "app:",
      `  programs: { web: { image: a:1 }, tidy: { ${job} } }`,
      "  page: { name: app, port: 80, service: tidy }",
    ),
    faults: [],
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
    faults: [],
  },
  {
    title: "a job that is not on the host of its volume's container",
    text: withPrograms(`app: { image: a:1, ${data}, host: den }`, `tidy: { ${job}, ${data} }`),
    faults: [],
  },
  {
    title: "a job that shares a volume with two pods on any hosts",
    text: withPrograms(
      `app: { image: a:1, ${data} }`,
      `two: { image: a:1, ${data} }`,
      `tidy: { ${job}, ${data} }`,
    ),
    faults: [],
  },
  {
    title: "a name that is too long for a CronJob",
    text: withPrograms(`${"a".repeat(53)}: { ${job} }`),
    faults: [],
  },
]);
