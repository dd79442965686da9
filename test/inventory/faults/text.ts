import { faultCases } from "../support/cases";

export const cases = faultCases("the text", [
  {
    title: "an empty file",
    text: "",
    faults: [
      "site.yaml:1:1: the file is empty; write at least `site`, `classes`, `hosts` and `mesh`",
    ],
  },
  {
    title: "a comment only",
    text: "# nothing yet\n",
    faults: [
      "site.yaml:1:1: the file is empty; write at least `site`, `classes`, `hosts` and `mesh`",
    ],
  },
  {
    title: "a list",
    text: "- site: home\n",
    faults: [
      "site.yaml:1:1: must be a mapping; write `site: home`, and put every other section on its own line",
    ],
  },
  {
    title: "a string",
    text: "home\n",
    faults: [
      "site.yaml:1:1: must be a mapping; write `site: home`, and put every other section on its own line",
    ],
  },
  {
    title: "a tab as indentation",
    edits: [["    class: gate", "\tclass: gate"]],
    faults: ["site.yaml:14:1: this line is indented with a tab; use spaces"],
  },
  {
    title: "an open quote",
    edits: [["site: home", 'site: "home']],
    faults: ['site.yaml:1:7: this quote is never closed; close it with "'],
  },
  {
    title: "an open bracket",
    edits: [["roles: [load-balancer]", "roles: [load-balancer"]],
    faults: [
      "site.yaml:7:3: not valid YAML: Flow sequence in block collection must be sufficiently indented and end with a ]; check the indentation, quotes and brackets of this line and those above it",
    ],
  },
  {
    title: "a crooked indentation",
    edits: [["    mesh: 10.66.0.100", "    mesh: 10.66.0.100\n   x: 1"]],
    faults: [
      "site.yaml:40:1: not valid YAML: All mapping items must start at the same column; check the indentation, quotes and brackets of this line and those above it",
    ],
  },
  {
    title: "a second document",
    edits: [["peers:", "---\npeers:"]],
    faults: ["site.yaml:37:1: a second document begins here; keep one per file, without ---"],
  },
  {
    title: "a key twice",
    edits: [["kind: wireguard", "kind: wireguard\n  kind: wireguard"]],
    faults: ["site.yaml:43:3 mesh.kind: is already defined on line 42; keep one of the two"],
  },
  {
    title: "a host twice",
    edits: [["  attic:", "  nas:"]],
    faults: ["site.yaml:30:3 hosts.nas: is already defined on line 18; keep one of the two"],
  },
  {
    title: "an anchor and an alias",
    edits: [
      ["namespace: visits", "namespace: &name visits"],
      ["greeting: hello", "greeting: *name"],
    ],
    faults: [],
  },
  {
    title: "an alias of nothing",
    edits: [["greeting: hello", "greeting: *nothing"]],
    faults: [
      "site.yaml:67:17: there is no anchor of this name above; write the value out, in quotes if it begins with *",
    ],
  },
  {
    title: "a merge key",
    edits: [["greeting: hello", "<<: { a: 1 }"]],
    faults: [],
  },
  {
    title: "a tag",
    edits: [["greeting: hello", "greeting: !secret hello"]],
    faults: ["site.yaml:67:17: tags (!name) are not supported; write a plain value"],
  },
  {
    title: "a mapping as a key",
    edits: [["greeting: hello", "{ a: b }: hello"]],
    faults: [
      "site.yaml:67:7 releases.visits.values: a key must be a plain scalar; write `name: value`",
    ],
  },
  {
    title: "a name that objects have already",
    edits: [["greeting: hello", "__proto__: hello"]],
    faults: [
      "site.yaml:67:7 releases.visits.values.__proto__: this name is not supported; choose another",
    ],
  },
  {
    title: "nothing but the beginning of a document",
    text: "---\n",
    faults: [
      "site.yaml:1:1: the file is empty; write at least `site`, `classes`, `hosts` and `mesh`",
    ],
  },
  {
    title: "a file of zeros",
    text: "\u0000\u0000\u0000",
    faults: [
      "site.yaml:1:1: U+0000 is not allowed here; remove it, or save the file as plain text in UTF-8",
    ],
  },
  {
    title: "a byte order mark inside the text",
    edits: [["mesh:\n  kind", "\ufeffmesh:\n  kind"]],
    faults: [
      "site.yaml:41:1: U+FEFF is not allowed here; remove it, or save the file as plain text in UTF-8",
    ],
  },
  {
    title: "a list in a list in a list",
    edits: [["greeting: hello", `greeting: ${"[".repeat(90)}${"]".repeat(90)}`]],
    faults: ["site.yaml:67:77: is nested more than 64 levels deep; flatten it"],
  },
  {
    title: "so deep that the parser fails",
    text: `site: ${"[".repeat(9000)}`,
    faults: ["site.yaml:1:1: is nested more than 64 levels deep; flatten it"],
  },
  {
    title: "a tag of YAML's own",
    edits: [["site: home", "site: !!str home"]],
    faults: ["site.yaml:1:13 site: tags (!name) are not supported; write a plain value"],
  },
  {
    title: "a directive for an older YAML",
    text: "%YAML 1.1\n---\nsite: yes\n",
    faults: [
      "site.yaml:1:1: lines that begin with % are not supported; remove this one (the file is read as YAML 1.2)",
    ],
  },
  {
    title: "a directive that nobody knows",
    text: "%FOO bar\n---\nsite: home\n",
    faults: [
      "site.yaml:1:1: lines that begin with % are not supported; remove this one (the file is read as YAML 1.2)",
    ],
  },
  {
    title: "no space after a colon",
    edits: [["site: home", "site:home"]],
    faults: [
      "site.yaml:1:1: this line is not `name: value`; write a colon and a plain space after a name, or # before a comment",
    ],
  },
  {
    title: "no space after a colon further in",
    edits: [["    mesh: 10.66.0.100", "    mesh:10.66.0.100"]],
    faults: [
      "site.yaml:38:3 peers.laptop: must be a mapping; write its fields between { and } (mesh, behind)",
    ],
  },
  {
    title: "two colons on a line",
    edits: [["site: home", "site: a: b"]],
    faults: [
      "site.yaml:1:7: a second `name: value` begins in this value; give it its own line, aligned with its neighbours, or put the value in quotes",
    ],
  },
  {
    title: "a value that begins with a sign of YAML's",
    edits: [["site: home", "site: @home"]],
    faults: [
      "site.yaml:1:7: a plain value cannot begin with this character; put the value in quotes",
    ],
  },
  {
    title: "a Windows file with a byte order mark keeps its places",
    text: "\ufeffsite: Home\r\nhosts: {}\r\nmesh: {}\r\ndefaults: 2027\r\n",
    faults: [
      "site.yaml:1:1 classes: is missing, but every host needs a class; write a line like `classes: { node: { architecture: amd64 } }`",
      'site.yaml:1:1 site: "Home" may have only a-z, digits and inner hyphens; write home wherever this name appears',
      "site.yaml:2:1 hosts: there are no hosts; add at least one",
      "site.yaml:3:1 mesh.kind: is missing; write a line like `kind: wireguard`",
      "site.yaml:3:1 mesh.network: is missing; write a line like `network: 10.66.0.0/24`",
    ],
  },
  {
    title: "a line that is indented too far",
    edits: [["    mesh: 10.66.0.10\n", "      mesh: 10.66.0.10\n"]],
    faults: [
      "site.yaml:15:14: a second `name: value` begins in this value; give it its own line, aligned with its neighbours, or put the value in quotes",
    ],
  },
]);
