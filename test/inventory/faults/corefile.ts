import type { Edit } from "../support/base";
import { faultCases } from "../support/cases";

const declared = (text: string): Edit[] => [
  ["  version: v1.36.2\n", `  version: v1.36.2\n  corefile: ${text}\n`],
];

export const cases = faultCases("CoreDNS's configuration", [
  {
    title: "nothing but a comment",
    edits: declared('"# none yet"'),
    faults: [
      "site.yaml:47:3 kubernetes.corefile: is empty; write the whole CoreDNS configuration, or remove it to use kubeadm's",
    ],
  },
  {
    title: "a block that is left open",
    edits: declared("|\n    .:53 {\n      kubernetes cluster.local {\n    }"),
    faults: [
      "site.yaml:47:3 kubernetes.corefile: has 2 opening and 1 closing braces; balance them",
    ],
  },
  {
    title: "a server that knows no service and never reports readiness",
    edits: declared("|\n    .:53 {\n      forward . 192.0.2.53\n      reload\n    }"),
    faults: [
      "site.yaml:47:3 kubernetes.corefile: is missing the plugins kubernetes, health, ready, which resolve services, report readiness and load changes; add a line for each",
    ],
  },
]);
