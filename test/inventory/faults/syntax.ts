import { faultCases } from "../support/cases";

const roles = "roles: [load-balancer]";
const expose = "expose: { port: 80, nodePort: 30080 }";

/** No-break space, as no editor shows it. */
const noBreak = "\u00a0";

export const cases = faultCases("slips of YAML", [
  {
    title: "a bracket too many",
    edits: [[roles, `${roles}]`]],
    faults: [
      'site.yaml:6:27: not valid YAML: Unexpected flow-seq-end token in YAML stream: "]"; check the indentation, quotes and brackets of this line and those above it',
    ],
  },
  {
    title: "a comma too few",
    edits: [[expose, "expose: { port: 80 nodePort: 30080 }"]],
    faults: [
      "site.yaml:65:21: between brackets, only commas separate entries; add the one that is missing",
    ],
  },
  {
    title: "a line that was copied too",
    text: "```yaml\nsite: home\n```\n",
    faults: [
      "site.yaml:1:1: this line is not `name: value`; write a colon and a plain space after a name, or # before a comment",
    ],
  },
  {
    title: "a first line that is indented",
    edits: [["site: home", "# the house\n site: home"]],
    faults: [
      "site.yaml:3:1: not valid YAML: Unexpected scalar at node end; check the indentation, quotes and brackets of this line and those above it",
    ],
  },
  {
    title: "an apostrophe in quotes",
    edits: [["greeting: hello", "greeting: 'it's'"]],
    faults: [
      "site.yaml:67:21: not valid YAML: Unexpected scalar at node end; check the indentation, quotes and brackets of this line and those above it",
    ],
  },
  {
    title: "an open quote far above a valid one",
    edits: [
      ["site: home", 'site: "home'],
      ["namespace: visits", 'namespace: "visits"'],
    ],
    faults: ['site.yaml:1:7: this quote is never closed; close it with "'],
  },
  {
    title: "an open quote below a valid one of several lines",
    edits: [["greeting: hello", "greeting: 'a\n        b'\n      other: 'c"]],
    faults: ["site.yaml:69:14: this quote is never closed; close it with '"],
  },
  {
    title: "a file with line ends of long ago",
    text: "site: home\rmesh: {}\r",
    faults: [
      "site.yaml:1:11: this line ends with a bare CR, which is not supported; save the file with LF line endings",
    ],
  },
  {
    title: "a line indented with what is no space",
    edits: [["    class: gate", `  ${noBreak} class: gate`]],
    faults: ["site.yaml:14:3: U+00A0 here looks like a space but is not one; write a plain space"],
  },
  {
    title: "what is no space after a colon",
    edits: [["site: home", `site:${noBreak}home`]],
    faults: ["site.yaml:1:6: U+00A0 here looks like a space but is not one; write a plain space"],
  },
  {
    title: "what is no space after a colon further in",
    edits: [["    mesh: 10.66.0.100", `    mesh:${noBreak}10.66.0.100`]],
    faults: ["site.yaml:39:10: U+00A0 here looks like a space but is not one; write a plain space"],
  },
]);
