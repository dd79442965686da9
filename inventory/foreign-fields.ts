/** Advice for what somebody writes who knows Docker Compose or Kubernetes. */
import type { Finding, Path } from "./fault";
import { isMapping } from "./is-mapping";
import { onOneLine, shown } from "./one-line";

/** The other tools' names, Croft's field, and an example of its value. */
const ofContainers: readonly (readonly [string, string, string])[] = [
  ["env envFrom env_file", "environment", "{ TZ: Europe/Oslo }"],
  ["args cmd", "command", "[--verbose]"],
  ["resources deploy mem_limit", "memory", "512Mi"],
  ["mem_reservation", "memoryRequest", "512Mi"],
  ["cpus", "cpu", "1.5"],
  ["volumeMounts persistence", "volumes", "{ /data: 10Gi }"],
  ["nodeSelector nodeName affinity", "host", "node1"],
  ["readinessProbe startupProbe", "healthcheck", "[redis-cli, ping]"],
  ["livenessProbe", "liveness", "2m"],
  ["securityContext", "user", "1000"],
  ["group_add supplementalGroups", "groups", "[104]"],
  ["hostNetwork network_mode", "network", "host"],
  ["cap_add", "capabilities", "{ add: [NET_ADMIN] }"],
  ["cap_drop", "capabilities", "{ drop: [ALL] }"],
  ["read_only", "readOnlyRoot", "true"],
  ["shm_size", "tmpfs", "{ /dev/shm: 128Mi }"],
  ["configs configMap", "files", "{ /etc/motd: Welcome }"],
  ["stop_grace_period terminationGracePeriodSeconds", "stopTimeout", "90s"],
];

const ofReleases: typeof ofContainers = [
  ["containers services initContainers", "programs", "{ db: { image: mariadb:11.8 } }"],
  ["ingress", "page", "{ name: wiki, port: 8080 }"],
  ["service", "expose", "{ port: 1883 }"],
  ["depends_on dependsOn", "after", "[mosquitto]"],
  ["manifests", "chart", "manifests/wiki"],
];

const ofPages: typeof ofContainers = [
  ["host hosts hostname domain subdomain url", "name", "wiki"],
  ["targetPort containerPort servicePort app_port", "port", "8080"],
  ["container program backend serviceName", "service", "wiki"],
  ["prefix pathPrefix paths", "path", "/api"],
  ["auth basicAuth forwardAuth middlewares", "login", "{}"],
  ["public private internal whitelist", "from", "home"],
];

/** The other tools' sections, and what to do with them. */
const ofSites: readonly (readonly [string, string])[] = [
  [
    "services containers apps applications deployments accessories charts helm",
    "its equivalent is `releases`; move its entries there, or convert a Compose file with `npx croft import`",
  ],
  ["nodes servers machines", "its equivalent is `hosts`; move its entries there"],
  [
    "ingress proxy traefik caddy domain tls",
    "its equivalents are `web` and each release's `page`; move its settings there",
  ],
  ["secrets", "each release has its own `secrets`; move its entries there"],
  ["env environment", "each container has its own `environment`; move its entries there"],
  ["configs", "each container has its own `files`; move its entries there"],
  ["networks", "a release's `networkPolicy` says who may connect to it; remove it"],
];

/** Why a section of another tool is refused. */
export function foreignSection(key: string): string | undefined {
  const [, advice] = ofSites.find(([names]) => names.split(" ").includes(key)) ?? [];
  return advice && `is unknown here, and ${advice}`;
}

const remarks = new Map([
  ["manifests", "`chart` also takes a folder of plain manifests"],
  ["resources", "a container has `memory`, `memoryRequest` and `cpu` itself"],
  ["livenessProbe", "`liveness` says how long the `healthcheck` may fail before a restart"],
  ["deploy", "a container has `replicas`, `memory` and `cpu` itself"],
  ["securityContext", "a container has `user`, `capabilities` and `readOnlyRoot` itself"],
  ["initContainers", "an init container is one of the `programs`, with `runBefore`"],
  [
    "readinessProbe",
    "the port of `page`, or else the first TCP port, is probed unless there is a `healthcheck`",
  ],
]);

/** Why no equivalent is needed. */
const needless = new Map([
  ["container_name", "other containers reach this one by its key in the inventory"],
  ["restart", "a container is always restarted"],
  ["restartPolicy", "a container is always restarted"],
  ["networks", "the containers of a release reach each other by name"],
  ["imagePullPolicy", "the lock file pins the image"],
  ["depends_on", "containers are restarted until they work, and one with `runBefore` runs first"],
]);

const isContainer = ([section, ...rest]: Path) =>
  section === "releases" && (rest.length === 1 || (rest.length === 3 && rest[1] === "programs"));

const isPage = ([section, , field, ...rest]: Path) =>
  section === "releases" && field === "page" && rest.every((key) => typeof key === "number");

function foreignPageKey(path: Path, page: Readonly<Record<string, unknown>>): Finding | undefined {
  const key = String(path.at(-1));
  if (["tls", "ssl", "https", "certificate"].includes(key))
    return {
      path,
      reason: "is not needed, since `web.certificates` gives every web app HTTPS; remove it",
    };
  const [, field, example] = ofPages.find(([names]) => names.split(" ").includes(key)) ?? [];
  // That may be the release's own `host`, indented too far.
  if (
    field === undefined ||
    (key.startsWith("host") && field in page && !String(page[key]).includes("."))
  )
    return undefined;
  const equivalent = `its equivalent is \`${field}\`${field === "name" ? ", the label before `web.domain`" : ""}`;
  if (field in page) return { path, reason: `is not needed, since ${equivalent}; remove it` };
  const reason = `is unknown here, and ${equivalent}; replace it with a line like \`${field}: ${example}\``;
  return { path, reason, meant: [...path.slice(0, -1), field] };
}

/** The finding for an unknown key that another tool has. @param mapping the one that has the key */
export function foreignKey(
  path: Path,
  mapping: Readonly<Record<string, unknown>>,
): Finding | undefined {
  const [around, key] = [path.slice(0, -1), String(path.at(-1))];
  if (isPage(around)) return foreignPageKey(path, mapping);
  if (!isContainer(around)) return undefined;
  const among = (table: typeof ofContainers) =>
    table.find(([names]) => names.split(" ").includes(key));
  if ("chart" in mapping && (among(ofContainers) ?? among(ofReleases)?.[1] === "programs"))
    return {
      path,
      reason: "is unknown here; if the chart has this setting, move it into `values`",
    };
  const [, field, example] =
    among(ofContainers) ?? (around.length === 2 ? among(ofReleases) : undefined) ?? [];
  if (field === undefined)
    return needless.has(key)
      ? { path, reason: `is not needed, since ${needless.get(key)}; remove it` }
      : undefined;
  const remark = remarks.get(key) ?? `its equivalent is \`${field}\``;
  const reason = `is unknown here, and ${remark}; replace it with a line like \`${field}: ${example}\``;
  return { path, reason, meant: [...around, field] };
}

/** Why a value is refused that has the form of another tool, with its translation. */
export function foreignValue(path: Path, value: unknown): string | undefined {
  if (path.at(-2) === "ports" && isContainer(path.slice(0, -2))) return portReason(value);
  const field = String(path.at(-1));
  if (path.at(-2) === "volumes" && isContainer(path.slice(0, -2)))
    return folderReason(field, value);
  if (!isContainer(path.slice(0, -1))) return undefined;
  if (
    field === "values" &&
    [value].flat().every((file) => /\.(ya?ml|json)$/.test(String(file))) &&
    String(value) !== ""
  )
    return `must be a mapping; replace it with a line like \`valuesFiles: ${onOneLine([value].flat())}\``;
  const line = (what: string, translated: unknown) =>
    `must be ${what}; write a line like \`${field}: ${onOneLine(translated)}\``;
  if (field === "healthcheck" && isMapping(value) && value["test"] !== undefined) {
    const { test } = value;
    return line(
      "the command itself",
      probeCommandOf(Array.isArray(test) ? test.map(String) : ["CMD-SHELL", String(test)]),
    );
  }
  if (field !== "volumes" || !Array.isArray(value)) return undefined;
  const mounts = value.map((mount) => /^([^:]+):(\/[^:]*)(?::(.*))?$/.exec(String(mount)));
  if (mounts.length === 0 || mounts.includes(null)) return undefined;
  const entries = mounts.map((mount) => {
    const [, source = "", target, flags = ""] = mount!;
    const readOnly = flags.split(",").includes("ro");
    return [
      target,
      source.startsWith("/") ? { path: source, ...(readOnly && { readOnly }) } : "10Gi",
    ];
  });
  return line(
    "a mapping by mount path, in which a size creates an empty volume",
    Object.fromEntries(entries),
  );
}

/** The `healthcheck` for a `test` of Compose. Any other command stays as it is. */
export function probeCommandOf(test: readonly string[]): readonly string[] | "none" {
  const [kind, ...rest] = test;
  if (kind === "NONE") return "none";
  return kind === "CMD" ? rest : kind === "CMD-SHELL" ? ["/bin/sh", "-c", rest.join(" ")] : test;
}

/** Compose has the host's folder first, and only the user knows which of the two it is. */
function folderReason(key: string, value: unknown): string | undefined {
  if (typeof value !== "string" || !value.startsWith("/")) return undefined;
  const [first, second] = [shown(key), shown(value)];
  if (first === second) return `${second} is a folder, not a size; write { path: ${second} }`;
  const mount = (source: string, target: string) =>
    `\`${target}: { path: ${source} }\` if ${source} is the folder of the host`;
  return `${second} is a folder, not a size, and the key is the path in the container; replace the entry with ${mount(first, second)}, or with ${mount(second, first)}`;
}

function portReason(value: unknown): string | undefined {
  if (isMapping(value) && typeof value["containerPort"] === "number")
    return `is a mapping, but only the port is needed; write ${value["containerPort"]}${value["protocol"] === "UDP" ? "/udp" : ""}`;
  const [, outer, inner, udp = ""] =
    /(?:^|:)(\d+):(\d+)(?:\/tcp|(\/udp))?$/.exec(String(value)) ?? [];
  if (inner === undefined) return undefined;
  const publisher = udp
    ? "an `address`"
    : `\`page: { name: wiki, port: ${inner} }\` for a web app, or else \`expose: { port: ${outer}, servicePort: ${inner} }\``;
  return `publishes a port, which a release does with ${publisher}, while \`ports\` has only the container's own; write ${inner}${udp}`;
}
