/**
 * What a twin does with each field of the inventory that leads out of the site.
 * docs/developers/lab.md has the same list.
 */
import type { Finding } from "../fault";
import { hostIn, type Keys, placeholderFor, TwinEditor } from "./editor";
import { twinBackupFolder, twinNasFolder } from "./folders";
import { substitute, type Unavailable } from "./substitutes";

type Decision = (twin: TwinEditor, path: Keys) => void;

/**
 * Drops a field or section, unless its address is internal.
 * @param field where the address is in a section
 */
const dropped =
  (...field: Keys): Decision =>
  (twin, path) => {
    if (twin.get(...path) && !twin.isInternal(twin.text(...path, ...field))) twin.drop(path);
  };

/**
 * For what the workstation contacts itself. It may be a peer of the real mesh, so not even a mesh
 * address is safe.
 */
const alwaysDropped: Decision = (twin, path) => twin.drop(path);

/** For an address or URL that other fields refer to, so that it cannot be dropped. */
const disconnected: Decision = (twin, path) => {
  const endpoint = twin.text(...path);
  if (endpoint === "" || twin.isInternal(endpoint)) return;
  const address = placeholderFor(hostIn(endpoint));
  const value = endpoint.includes("://") ? `http://${address}` : address;
  twin.replace(path, `${value}, where nothing answers`, { [path.at(-1)!]: value });
};

const runningHosts = (twin: TwinEditor) =>
  twin.keys("hosts").filter((name) => ["", "present"].includes(twin.text("hosts", name, "state")));

const nas: Decision = (twin, path) => {
  const address = twin.text("neighbours", twin.text(...path), "address");
  if (address === "" || twin.isInTwin(address)) return;
  twin.replace(path, "an empty folder that its hosts share", { directory: twinNasFolder });
};

const backupServer: Decision = (twin, path) => {
  const urls = [path, ...twin.find("backups.repositories.*.url")].map((path) => twin.text(...path));
  if (!urls.some((url) => url.startsWith("ssh://") && !twin.isInTwin(url))) return;
  const to = `${runningHosts(twin)[0]}:${twinBackupFolder}`;
  twin.replace(path, to, { to, hostKey: undefined, repositories: undefined });
};

const certificates: Decision = (twin, path) => {
  if (twin.text(...path) !== "letsencrypt") return;
  // lego's provider `exec` only runs a script on the host.
  const hasRealProvider = !["", "exec"].includes(twin.text("web", "dnsProvider"));
  if (twin.isInTwin(twin.text("web", "acme", "server")) && !hasRealProvider) return;
  twin.replace(path, "the site's own CA", { certificates: "own" });
  // Without its provider, the twin would get a start page that the site lacks.
  if (twin.get("web", "dnsProvider") && !twin.get("web", "startPage"))
    twin.set(["web"], { startPage: false });
  for (const field of ["acme", "email", "dnsProvider", "dnsResolvers"])
    twin.set(["web"], { [field]: undefined });
};

/**
 * NUT's simulator reports mains power if its file is empty. With an "@" in its port, it repeats a
 * real server.
 */
const ups: Decision = (twin, path) => {
  const isSimulated =
    twin.text("ups", "driver") === "dummy-ups" && !twin.text("ups", "port").includes("@");
  if (isSimulated || twin.isInTwin(twin.text("ups", "server"))) return;
  const powers = twin.get("ups", "powers");
  const facing = (name: string) =>
    twin.text("hosts", name, "facing") ||
    twin.text("classes", twin.text("hosts", name, "class"), "facing");
  const powered = runningHosts(twin).find((name) =>
    Array.isArray(powers) ? powers.includes(name) : facing(name) !== "internet",
  );
  const host = twin.text("ups", "host") || powered;
  twin.replace(path, `NUT's simulator on ${host}`, {
    host,
    driver: "dummy-ups",
    port: "/dev/null",
  });
  twin.set(["ups"], { server: undefined, user: undefined, options: undefined });
};

/** By field, in the order in which they are applied. */
const decisions: Readonly<Record<string, Decision>> = {
  "hosts.*.ssh": alwaysDropped,
  "hosts.*.power": alwaysDropped,
  // The merge drops the rest of the section, unless the overlay names a MaaS of its own.
  "maas.url": alwaysDropped,
  "nfs.host": nas,
  "neighbours.*.address": disconnected,
  "mesh.dynamicDns": dropped("provider"),
  "web.certificates": certificates,
  "web.pages.*": disconnected,
  "web.forwardAuth.url": disconnected,
  "monitoring.alerts.webhook": dropped(),
  "monitoring.alerts.heartbeat": dropped(),
  "monitoring.alerts.discord": dropped(),
  "monitoring.alerts.mail": dropped("server"),
  "monitoring.alerts.telegram": dropped("api"),
  "backups.to": backupServer,
  "backups.repositories": backupServer,
  "backups.copyTo": dropped("endpoint"),
  "ups.host": ups,
  "ups.server": ups,
};

/** An inventory without its outside endpoints. */
export interface Isolated {
  readonly value: unknown;
  /** A warning for each field that was replaced or dropped. */
  readonly changes: readonly Finding[];
}

/**
 * @param network the twin's own, as a CIDR
 * @param hosts the names of the hosts that the twin has. Its overlay gives them their addresses.
 */
export function isolate(
  inventory: unknown,
  network: string,
  hosts: readonly string[],
  unavailable: Unavailable = {},
): Isolated {
  const twin = new TwinEditor(inventory, network);
  for (const [pattern, decide] of Object.entries(decisions))
    for (const path of twin.find(pattern)) decide(twin, path);
  const alerts = ["monitoring", "alerts"];
  if (!twin.keys(...alerts).some((name) => twin.get(...alerts, name)))
    twin.set(["monitoring"], { alerts: undefined });
  for (const name of twin.keys("hosts").filter((name) => !hosts.includes(name)))
    disconnected(twin, ["hosts", name, "address"]);
  substitute(twin, unavailable);
  return { value: twin.value, changes: twin.changes };
}

/**
 * Fields that name a machine of the owner's. Hosted services are not among them: they may share an
 * address with a registry.
 */
const machineFields = [
  "hosts.*.address",
  "hosts.*.ssh",
  "hosts.*.power.address",
  "neighbours.*.address",
  "kubernetes.address",
  "releases.*.address",
  "maas.url",
  "mesh.endpoint",
  "web.pages.*",
  "backups.repositories.*.url",
  "ups.server",
];

/** The addresses and DNS names of the real site's machines. */
export function realMachines(inventory: unknown, network: string): string[] {
  const twin = new TwinEditor(inventory, network);
  const endpoints = machineFields
    .flatMap((field) => twin.find(field))
    .map((path) => twin.text(...path));
  const to = twin.text("backups", "to");
  if (to.startsWith("ssh://")) endpoints.push(to);
  return [
    ...new Set(endpoints.filter((endpoint) => endpoint && !twin.isInTwin(endpoint)).map(hostIn)),
  ];
}
