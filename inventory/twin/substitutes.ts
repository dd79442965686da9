/**
 * What a twin has in place of the things that its workstation cannot provide.
 * docs/developers/lab.md has the same list.
 */
import { parseImage, taggedImage } from "../image-reference";
import { valueAt } from "../source";
import { type Keys, placeholderFor, type TwinEditor } from "./editor";
import { twinNasFolder } from "./folders";

/** What the lab has found to be unavailable. It is the field `twinLacks` of its overlay. */
export interface Unavailable {
  /**
   * Those of containers, each with its tag and without a digest, and the image of BusyBox that
   * takes its place.
   */
  readonly images?: Readonly<Record<string, string>>;
  /** The releases whose chart needs such an image. */
  readonly charts?: readonly string[];
  /** With the port by which a route to it is recognised. */
  readonly grafana?: { readonly port: number };
  readonly nfsServer?: true;
}

export function substitute(twin: TwinEditor, unavailable: Unavailable): void {
  const { images = {}, charts = [], grafana, nfsServer } = unavailable;
  if (nfsServer && twin.get("hosts", twin.text("nfs", "host"))) replaceNfsServer(twin);
  if (grafana && twin.get("monitoring", "grafana")) dropGrafana(twin, grafana.port);
  for (const name of charts) if (twin.get("releases", name, "chart")) dropRelease(twin, name);
  for (const path of [
    ...twin.find("releases.*.image"),
    ...twin.find("releases.*.programs.*.image"),
  ]) {
    const image = parseImage(twin.text(...path));
    const busybox = image && images[taggedImage(image)];
    if (busybox) replaceImage(twin, path.slice(0, -1), busybox);
  }
}

/** The twin's stand-in for a NAS takes its place. */
function replaceNfsServer(twin: TwinEditor): void {
  const host = "twin-nas";
  const others = twin.get("neighbours") as object | undefined;
  twin.set([], { neighbours: { ...others, [host]: { address: placeholderFor(host) } } });
  twin.replace(
    ["nfs", "host"],
    "an empty folder that its hosts share, since a container cannot run the kernel's NFS server",
    { host, directory: twinNasFolder },
  );
}

function dropGrafana(twin: TwinEditor, port: number): void {
  twin.drop(["monitoring", "grafana"], "its package repository does not answer");
  const urls = twin
    .keys("hosts")
    .map((name) => `http://${twin.text("hosts", name, "mesh")}:${port}`);
  for (const path of twin.find("web.pages.*")) {
    if (!urls.includes(twin.text(...path).replace(/\/$/, ""))) continue;
    const name = path.at(-1)!;
    twin.drop(path, "it leads to Grafana");
    twin.set(["web", "logins"], { [name]: undefined });
    removeFromLists(twin, "web.fromInternet", name);
  }
}

/** A placeholder would not pass the chart's probes. */
function dropRelease(twin: TwinEditor, name: string): void {
  twin.drop(["releases", name], "the registry of one of its images does not answer");
  twin.set(["backups", "releases"], { [name]: undefined });
  for (const field of ["after", "networkPolicy.from", "networkPolicy.to"])
    removeFromLists(twin, `releases.*.${field}`, name);
  removeFromLists(twin, "monitoring.from", name);
}

function removeFromLists(twin: TwinEditor, pattern: string, item: string): void {
  for (const path of twin.find(pattern)) {
    const list = twin.get(...path);
    if (!Array.isArray(list) || !list.includes(item)) continue;
    const rest = list.filter((kept) => kept !== item);
    twin.set(path.slice(0, -1), { [path.at(-1)!]: rest.length > 0 ? rest : undefined });
  }
}

const placeholderFolder = "/croft-placeholder";

/**
 * The container keeps its volumes, secrets, ports and routes, so that all but the application
 * itself is tried.
 */
function replaceImage(twin: TwinEditor, path: Keys, busybox: string): void {
  const [release, name] = [path[1]!, path.at(-1)!];
  const field = (key: string) => twin.get(...path, key);
  // The container's `command` becomes the arguments of this script, which ignores them.
  const script =
    field("runBefore") || field("schedule")
      ? "true"
      : [
          ...tcpPortsOf(twin, path).map((port) => `httpd -p ${port} -h ${placeholderFolder}`),
          "trap 'exit 0' TERM",
          "sleep 3650d & wait",
        ].join("; ");
  const page = `This is the twin's placeholder for ${twin.text(...path, "image")}.\n`;
  twin.replace([...path, "image"], "a placeholder web server, since its registry does not answer", {
    image: busybox,
    entrypoint: ["sh", "-ec", script],
    files: { ...(field("files") as object), [`${placeholderFolder}/index.html`]: page },
    ...((field("sidecar") || field("healthcheck")) !== undefined && { healthcheck: ["true"] }),
    metrics: undefined,
  });
  for (const commands of ["before", "check"])
    twin.set(["backups", "releases", release, commands], { [name]: undefined });
}

/** @param path of a container */
function tcpPortsOf(twin: TwinEditor, path: Keys): number[] {
  const [release, name] = [path[1]!, path.at(-1)!];
  const listAt = (...keys: Keys): unknown[] => [twin.get(...keys) ?? []].flat();
  const routed = listAt("releases", release, "page")
    .filter((page) => (valueAt(page, ["service"]) ?? release) === name)
    .map((page) => valueAt(page, ["port"]));
  const numbers = [...listAt(...path, "ports"), ...routed].map((port) =>
    Number(String(port).replace(/\/tcp$/, "")),
  );
  return [...new Set(numbers.filter(Number.isInteger))];
}
