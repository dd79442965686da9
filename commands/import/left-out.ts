import type { ContainerConfig } from "../../components/releases/schema/container";
import { serviceFields } from "./compose/service";
import type { Member } from "./members";
import { shortList } from "./notes";
import { labelsOf, pageLabel } from "./routes";

/** Fields whose work the cluster does in its own way. */
const unneeded =
  /^(depends_on|links|networks|logging|tty|stdin_open|pull_policy|labels|deploy\.(restart_policy|update_config|rollback_config))$/;

const reasons: readonly (readonly [field: RegExp, reason: string, breaks?: true])[] = [
  [/^build$/, "its Dockerfile is not here, so its image has to be in a registry"],
  [/^restart$/, "containers are restarted whenever they exit"],
  [/^(mac_address|network_mode)$/, "all containers are on the pod network"],
  [/^(dns.*|extra_hosts)$/, "the cluster's DNS resolves names"],
  [/^privileged$/, "write the `devices` or `capabilities` that it needs", true],
  [/^deploy\.(placement|mode)$/, "the site is not a Swarm; `host` names a worker"],
  [/^volumes_from$/, "give the volumes a `name`, and write them for both containers", true],
  [/^labels /, "the site's reverse proxy does not read them"],
  [/^/, "a release from images has no such field"],
];

/**
 * Reports every field of a service that is not imported, even an unknown one.
 * @returns those that need no explanation
 */
export function reportLeftOut({ service, note, warn }: Member, config: ContainerConfig): string[] {
  const { deploy, network_mode: mode = "", restart = "" } = service;
  const hasDevices = Boolean(config.devices?.length);
  const others = (prefix: string, fields: object = {}, known: readonly string[]) =>
    Object.entries(fields)
      .filter(
        ([name, value]) => !known.includes(name) && !name.startsWith("x-") && value !== "false",
      )
      .map(([name]) => prefix + name);
  const labels = labelsOf(service).flatMap(([name]) => (pageLabel.test(name) ? [] : [name]));
  const ofProxy = labels.filter((name) => /^(traefik|caddy)/.test(name));
  const fields = [
    ...others("", service, [...Object.keys(serviceFields), ...(hasDevices ? ["privileged"] : [])]),
    ...["depends_on", "links", "networks"].filter((name) => name in service),
    ...(service.build && !config.build ? ["build"] : []),
    ...(service.domainname && !config.hostname ? ["domainname"] : []),
    ...(/^(no|on-failure)/.test(restart) ? ["restart"] : []),
    ...(mode === "none" ? ["network_mode"] : []),
    ...others("deploy.", deploy, ["replicas", "resources", "labels"]),
    ...others("deploy.resources.", deploy?.resources, ["limits"]),
    ...others("deploy.resources.limits.", deploy?.resources?.limits, ["memory", "cpus"]),
    ...(labels.length > ofProxy.length ? ["labels"] : []),
    ...(ofProxy.length > 0 ? [`labels (${shortList(ofProxy.map(shortLabel))})`] : []),
  ];
  for (const reason of reasons) {
    const its = fields.filter(
      (field) =>
        !unneeded.test(field) && reasons.find(([pattern]) => pattern.test(field)) === reason,
    );
    if (its.length > 0) (reason[2] ? warn : note)(`without ${its.join(", ")}: ${reason[1]}`);
  }
  return fields.filter((field) => unneeded.test(field));
}

/** "traefik.http.middlewares.login.*" for all the options of that middleware. */
const shortLabel = (name: string) => name.replace(/^((?:[^.]+\.){4})[^.]+\..*/, "$1*");
