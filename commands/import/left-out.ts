import { type Service, serviceFields } from "./compose/service";
import { labelsOf, pageLabel } from "./routes";

const reasons: readonly (readonly [RegExp, string])[] = [
  [/^build$/, "Croft builds nothing, so its image has to be in a registry"],
  [
    /^(depends_on|restart|deploy\.restart_policy)$/,
    "all containers start at once, and are restarted whenever they exit",
  ],
  [
    /^(networks|links|mac_address|network_mode)/,
    "all containers are on the pod network, and reach each other by name",
  ],
  [/^(dns.*|extra_hosts|domainname|hostname)$/, "the cluster's DNS resolves names"],
  [/^privileged$/, "write the `devices` or `capabilities` that it needs"],
  [/^sysctls$/, "the kubelet refuses most of them"],
  [/^logging$/, "the kubelet keeps and rotates logs"],
  [/^(tty|stdin_open)$/, "containers run without a terminal"],
  [/^deploy\.(placement|mode)$/, "the site is not a Swarm; `host` names a worker"],
  [/^volumes_from$/, "containers share a volume by its `name`"],
  [/^labels /, "nothing reads them here"],
  [/^/, "a release from images has no such field"],
];

/** One line for each reason why fields of a service are not imported. Every such field is listed, even an unknown one. */
export function leftOutOf(service: Service, hasDevices: boolean): string[] {
  const { deploy, networks = {}, network_mode: mode = "", restart = "" } = service;
  const others = (prefix: string, fields: object = {}, known: readonly string[]) =>
    Object.entries(fields)
      .filter(([name, it]) => !known.includes(name) && !name.startsWith("x-") && it !== "false")
      .map(([name]) => prefix + name);
  const listed = (field: string, names: readonly string[]) =>
    names.length > 0 ? [`${field} (${[...new Set(names)].join(", ")})`] : [];
  const labels = labelsOf(service).flatMap(([name]) => (pageLabel.test(name) ? [] : [name]));
  const fields = [
    ...others("", service, [...Object.keys(serviceFields), ...(hasDevices ? ["privileged"] : [])]),
    ...["depends_on", "links", "hostname"].filter((name) => name in service),
    ...(/^(no|on-failure)/.test(restart) ? ["restart"] : []),
    ...(mode === "none" ? ["network_mode"] : []),
    ...listed(
      "networks",
      Object.entries(networks).map(([name, it]) =>
        it?.ipv4_address ? `${name} at ${it.ipv4_address}` : name,
      ),
    ),
    ...others("deploy.", deploy, ["replicas", "resources", "labels"]),
    ...others("deploy.resources.", deploy?.resources, ["limits"]),
    ...others("deploy.resources.limits.", deploy?.resources?.limits, ["memory"]),
    ...listed(
      "labels",
      labels.map((name) => (/^(traefik|caddy)/.test(name) ? name : name.replace(/\.[^.]+$/, ".*"))),
    ),
  ];
  return reasons.flatMap((reason) => {
    const its = fields.filter(
      (field) => reasons.find(([pattern]) => pattern.test(field)) === reason,
    );
    return its.length > 0 ? [`without ${its.join(", ")}: ${reason[1]}`] : [];
  });
}
