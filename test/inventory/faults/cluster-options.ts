import type { Edit } from "../support/base";
import { faultCases } from "../support/cases";

const declared = (line: string): Edit[] => [
  ["  version: v1.36.2\n", `  version: v1.36.2\n  ${line}\n`],
];

export const cases = faultCases("options of the API server and the kubelet", [
  {
    title: "a flag with its dashes",
    edits: declared("apiServerArgs: { --event-ttl: 2h }"),
    faults: [
      "site.yaml:47:20 kubernetes.apiServerArgs.--event-ttl: must not begin with dashes; rename it to event-ttl",
    ],
  },
  {
    title: "a flag that would make Secrets unreadable",
    edits: declared("apiServerArgs: { encryption-provider-config: /etc/mine }"),
    faults: [
      "site.yaml:47:20 kubernetes.apiServerArgs.encryption-provider-config: Croft depends on its own value of this option; remove it",
    ],
  },
  {
    title: "a value of several lines",
    edits: declared('apiServerArgs: { event-ttl: "2h\\n" }'),
    faults: [
      "site.yaml:47:20 kubernetes.apiServerArgs.event-ttl: has a line break; write the value on one line",
    ],
  },
  {
    title: "a flag of the kubelet instead of a field",
    edits: declared("kubeletConfig: { max-pods: 200 }"),
    faults: [
      'site.yaml:47:20 kubernetes.kubeletConfig.max-pods: "max-pods" is not a field of a KubeletConfiguration; rename it to maxPods',
    ],
  },
  {
    title: "a field that would stop the control plane",
    edits: declared("kubeletConfig: { staticPodPath: /srv }"),
    faults: [
      "site.yaml:47:20 kubernetes.kubeletConfig.staticPodPath: Croft depends on its own value of this option; remove it",
    ],
  },
]);
