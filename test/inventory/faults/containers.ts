import { base } from "../support/base";
import { faultCases } from "../support/cases";

/** The base with a container that has these fields, in place of its releases. */
const withFields = (fields: string) => `${base.slice(0, base.indexOf("releases:"))}releases:
  app: { image: a:1, ${fields} }
`;

export const cases = faultCases("containers", [
  {
    title: "a container with capabilities, a tmpfs and a health check",
    text: withFields(
      "capabilities: { drop: [ALL] }, tmpfs: { /tmp: 1Gi }, healthcheck: [ls], readOnlyRoot: true",
    ),
    faults: [],
  },
  {
    title: "a container's capability as Docker spells it",
    text: withFields("capabilities: { add: [cap_net_admin] }"),
    faults: [
      "site.yaml:60:44 releases.app.capabilities.add[0]: cap_net_admin is not a capability's name; write NET_ADMIN",
    ],
  },
  {
    title: "a container's tmpfs in the place of a volume",
    text: withFields("tmpfs: { /a: 1Gi }, volumes: { /a: 1Gi }"),
    faults: ["site.yaml:60:31 releases.app.tmpfs./a: is one of the `volumes` too; remove this"],
  },
  {
    title: "a container's health check with a secret",
    text: withFields("healthcheck: [ls, $(secret:a)], secrets: { a: given }"),
    faults: [
      "site.yaml:60:40 releases.app.healthcheck[1]: would expose a secret in the host's process list; remove it here, and pass it in `environment` or `files`",
    ],
  },
]);
