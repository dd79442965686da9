import { base } from "../support/base";
import { faultCases } from "../support/cases";

/** The base with this release in place of its own. */
const withRelease = (fields: string, more = "") =>
  `${base.slice(0, base.indexOf("releases:"))}releases:\n  toy: { ${fields} }\n${more}`;

export const cases = faultCases("builds", [
  {
    title: "both forms of a build, and a builder",
    text: withRelease(
      "programs: { a: { build: ../toy }, b: { build: { context: /toy, dockerfile: ../D, args: { A: 1 }, target: b } } }",
      "builds: { hosts: [nas] }\n",
    ),
    faults: [],
  },
  {
    title: "a build and an image",
    text: withRelease("build: ../toy, image: a:1"),
    faults: [
      "site.yaml:62:25 releases.toy.image: is not needed, since Croft names the image of a `build`; remove this",
    ],
  },
  {
    title: "a container with neither",
    text: withRelease("programs: { a: { ports: [80] } }"),
    faults: [
      "site.yaml:62:22 releases.toy.programs.a.image: is missing; write a line like `image: docker.io/library/mariadb:11.8`",
    ],
  },
  {
    title: "a build from a URL",
    text: withRelease("build: https://example.org/toy.git"),
    faults: [
      "site.yaml:62:10 releases.toy.build: is a URL, but Croft builds only folders of the workstation; clone it, and write one like ../toy",
    ],
  },
  {
    title: "a build in the home folder",
    text: withRelease("build: ~/toy"),
    faults: [
      "site.yaml:62:10 releases.toy.build: is not the path of a folder, relative to the project; write one like ../toy",
    ],
  },
  {
    title: "a build without a context",
    text: withRelease("build: { target: a }"),
    faults: [
      "site.yaml:62:10 releases.toy.build: is not a build; write one like ../toy or { context: ../toy, dockerfile: Dockerfile, args: { MODE: fast } }",
    ],
  },
  {
    title: "a misspelt field of a build",
    text: withRelease("build: { context: ., taget: a }"),
    faults: ["site.yaml:62:31 releases.toy.build.taget: is unknown; did you mean target?"],
  },
  {
    title: "a pin that is no tag",
    text: withRelease("build: { context: ., pin: old }"),
    faults: [
      "site.yaml:62:31 releases.toy.build.pin: is not the tag of a build; write one like src-3f2a9c1b04de",
    ],
  },
  {
    title: "a secret as a build argument",
    text: withRelease(
      "secrets: { a: given }, build: { context: ., args: { A: $(secret:a), B: b } }",
    ),
    faults: [
      "site.yaml:62:62 releases.toy.build.args.A: would store a secret in the image; remove it here, and pass it in `environment` or `files`",
    ],
  },
  {
    title: "a build argument that YAML changes",
    text: withRelease("build: { context: ., args: { GO: 1.20 } }"),
    faults: ["site.yaml:62:39 releases.toy.build.args.GO: 1.20 is read as 1.2; put it in quotes"],
  },
  {
    title: "a builder that is no worker",
    text: withRelease("build: .", "builds: { hosts: [gw] }\n"),
    faults: [
      "site.yaml:63:19 builds.hosts[0]: gw is not a host with the role worker; write one of attic, den, nas",
    ],
  },
  {
    title: "two builders of one architecture",
    text: withRelease("build: .", "builds: { hosts: [nas, den] }\n"),
    faults: ["site.yaml:63:24 builds.hosts[1]: nas already builds for amd64; remove this"],
  },
]);
