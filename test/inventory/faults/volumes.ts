import { least } from "../support/base";
import { faultCases } from "../support/cases";

export const cases = faultCases("volumes", [
  {
    title: "volumes on demand",
    edits: [["\nreleases:\n", "\nvolumes: { class: shared }\nreleases:\n"]],
    faults: [],
  },
  {
    title: "data of claims that are none",
    edits: [
      ["\nreleases:\n", "\nvolumes: { class: shared, erase: [wiki/pages, pages] }\nreleases:\n"],
    ],
    faults: [
      "site.yaml:59:47 volumes.erase[1]: pages is not a claim; write its namespace and name, like wiki/pages",
    ],
  },
  {
    title: "volumes without a cluster and a shared filesystem",
    text: `${least}volumes: { class: shared }\n`,
    faults: [
      "site.yaml:6:1 volumes: there is no `kubernetes` section, which this needs; add `kubernetes: { version: v1.36.8 }` and write `roles: [control-plane, worker]` in hosts.one, or remove this",
      "site.yaml:6:1 volumes: there is no `storage` or `nfs` section, which this needs; add one like `nfs: { host: one, directory: /srv/share, mountPoint: /srv/home }`, or remove this",
    ],
  },
]);
