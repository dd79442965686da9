import { type Document, isMap, isSeq, parseDocument, type YAMLMap } from "yaml";
import { type Fault, type Path, pathText } from "#inventory/fault";
import { hostKey } from "./base";

/** What the owner knows or chooses where a message cannot, by the end of the path. */
const ownValues: readonly (readonly [RegExp, unknown])[] = [
  [/address$|^timeServers/, "192.168.1.77"],
  [/\.mesh$/, "10.66.0.77"],
  [/^mesh\.network$/, "10.66.0.0/24"],
  [/Network$/, "172.20.0.0/16"],
  [/hostKey$/, hostKey("Z")],
  [/\.containerd$/, "2.3.9"],
  [/\.parallelReleases$/, 2],
  [/odePort$/, 30777],
  [/\.expose.*\.port$/, 7777],
  [/[pP]ort$/, 22],
  [/\.(http|registry)$/, "http://192.168.1.77"],
  [/\.jump$|^dns\.hosts/, "gw"],
  [/\.roles$/, ["load-balancer"]],
  [/\.class$/, "node"],
  [/\.architecture$/, "amd64"],
  [/\.power$/, { kind: "shelly", address: "plug.lan" }],
  [/\.disks$/, ["/dev/disk/by-id/ata-own"]],
  [/\.disks\[\d+\]$/, "/dev/disk/by-id/ata-own"],
  [/\.taints\[\d+\]$/, "own:PreferNoSchedule"],
  [/\.erase\[\d+\]$/, "home"],
  [/\.chart$/, "charts/own"],
  [/^kubernetes\.version$/, "v1.36.2"],
  [/\.corefile$/, ".:53 {\n kubernetes cluster.local\n health\n ready\n reload\n}\n"],
  [/\.mountPoint$/, "/srv/own"],
  [/\.domain$/, "example.org"],
  [/\.authority$/, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"],
  [/^backups\.to$/, "nas:/mnt/own"],
  [/\.url$/, "ssh://own@box.example.com/./repo"],
  [/^nfs\.host$/, "one"],
  [/^peers$/, { own: { mesh: "10.66.0.77" } }],
  [/\.global$/, { own: 1 }],
];

/** Somebody who has a file and one fault of it, and edits the file at that place. */
export class Owner {
  readonly document: Document;
  readonly path: Path;

  constructor(text: string, fault: Fault) {
    this.document = parseDocument(text, { stringKeys: true });
    this.path =
      pathsOf(this.document.contents).find((path) => pathText(path) === fault.path) ??
      fault.path
        .split(/\.|(?=\[\d+\])/)
        .map((step) => (step.startsWith("[") ? Number(step.slice(1, -1)) : step));
  }

  get around(): Path {
    return this.path.slice(0, -1);
  }

  /** The value at a path, as plain data. */
  read<Value>(path = this.path): Value {
    return path.reduce<unknown>(
      (at, step) => (at as Record<string, unknown> | undefined)?.[step],
      this.document.toJS(),
    ) as Value;
  }

  names(section: string): string[] {
    return Object.keys(this.read<object | undefined>([section]) ?? {});
  }

  set(value: unknown, path = this.path): void {
    this.document.setIn(path, this.document.createNode(value));
  }

  /** Writes a value letter by letter, with its quotes. */
  type(text: string, path = this.path): void {
    this.document.setIn(path, parseDocument(text).contents);
  }

  /** Writes all `name: value` of an advice into a mapping. */
  copyLines(advice: string, into = this.around): void {
    const lines = advice.includes("`") ? /`(\w+): ([^`]+)`/g : /(\w+): ([^\s,]+)/g;
    for (const [, name, value] of advice.matchAll(lines)) this.type(value!, [...into, name!]);
  }

  choose(path = this.path): void {
    this.set(ownValues.find(([field]) => field.test(pathText(path)))?.[1] ?? "own", path);
  }

  remove(path = this.path): void {
    this.document.deleteIn(path);
  }

  rename(name: string): void {
    const { items } = this.document.getIn(this.around, true) as YAMLMap;
    items.find(({ key }) => String(key) === String(this.path.at(-1)))!.key = name;
  }

  /**
   * Changes the name that the fault is about, be it a key or a value, and all values that repeat
   * it.
   */
  respell(name: string): void {
    const isKey = typeof this.read() === "object" || pathText(this.around) === "web.pages";
    const old = isKey ? this.path.at(-1) : this.read();
    if (!isKey) return this.set(name);
    for (const path of pathsOf(this.document.contents))
      if (this.read(path) === old && path.at(-1) !== "address") this.set(name, path);
    this.rename(name);
  }

  /** @returns the path of a copy of the host's class, which only that host has */
  ownClass(host: string): Path {
    const field = ["hosts", host, "class"];
    this.set(this.read(["classes", this.read<string>(field)]), ["classes", "own"]);
    this.set("own", field);
    return ["classes", "own"];
  }

  /** Where the roles of a host are written. */
  rolesOf(host: string): Path {
    const own = ["hosts", host, "roles"];
    return this.read(own) ? own : ["classes", this.read<string>(["hosts", host, "class"]), "roles"];
  }

  addHost(className: string): void {
    this.set({ class: className, address: "own.lan", mesh: "10.66.0.77", hostKey: hostKey("Z") }, [
      "hosts",
      "own",
    ]);
  }
}

function pathsOf(node: unknown, path: Path = []): Path[] {
  const inner = isMap(node)
    ? node.items.map(({ key, value }) => pathsOf(value, [...path, String(key)]))
    : isSeq(node)
      ? node.items.map((item, index) => pathsOf(item, [...path, index]))
      : [];
  return [path, ...inner.flat()];
}
