import { z } from "zod";
import { withoutGaps } from "./variables";

/* Normalises the alternative syntaxes of a Compose service. Every scalar arrives as a string. */

const text = z.string().transform((value) => withoutGaps(value));
const flag = text.transform((value) => /^(true|yes|on)$/i.test(value));
const texts = z.union([z.array(text), text.transform((value) => [value])]);

/** An unset variable keeps its name in a path: the user knows its value on the old machine. */
const path = z.string().transform((value) => withoutGaps(value, (name) => `\${${name}}`));

/** A mapping, or a list of NAME=VALUE. The values keep their markers for unset variables. */
const pairs = z.union([
  z.record(z.string(), z.string().nullable()),
  z.array(z.string()).transform((lines) =>
    Object.fromEntries(
      lines.map((line) => {
        const [name = "", value = null] = line.split(/=(.*)/s);
        return [withoutGaps(name), value];
      }),
    ),
  ),
]);

/** A mapping, or a list of its names. */
const byName = <Entry extends z.ZodType>(entry: Entry) =>
  z.preprocess(
    (value) =>
      Array.isArray(value) ? Object.fromEntries(value.map((name) => [name, null])) : value,
    z.record(z.string(), entry.nullable()),
  );

/**
 * Splits as a shell does, and expands nothing. The package `shlex` keeps the backslash of "\$a",
 * and drops a $ before a quote.
 */
function shellSplit(line: string): string[] {
  const part = /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs;
  return (line.match(new RegExp(`(?:${part.source}|\\S)+`, "gs")) ?? []).map((arg) =>
    arg.replace(
      part,
      (_, single?: string, double?: string, escaped?: string) =>
        single ?? escaped ?? double!.replace(/\\(["\\$`])/g, "$1"),
    ),
  );
}

const commandArgs = z.union([z.array(text), text.transform(shellSplit)]);

/** One port of `ports` or `expose`. */
export interface Port {
  readonly target: number;
  /** Undefined if Docker chose it. */
  readonly published: number | undefined;
  readonly udp: boolean;
  /** Whether it was published only on the loopback address, or on Docker's bridge. */
  readonly local: boolean;
}

function numbersIn(range = ""): number[] {
  const [first = 0, last = first] = range.split("-").map(Number);
  if (first < 1 || last > 65535) return [];
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** Empty if the text is not a port. */
function parsePorts(written: string): Port[] {
  const [, address = "", outer, inner, protocol] =
    /^(?:(?:(.*):)?(\d+(?:-\d+)?)?:)?(\d+(?:-\d+)?)(?:\/(tcp|udp))?$/.exec(written.toLowerCase()) ??
    [];
  const [published, targets] = [numbersIn(outer), numbersIn(inner)];
  if (outer && outer !== "0" && published.length < targets.length) return [];
  const common = {
    udp: protocol === "udp",
    local: /^(127\.|\[?::1\]?$|172\.17\.0\.1$)/.test(address),
  };
  return targets.map((target, index) => ({ target, published: published[index], ...common }));
}

const port = z
  .union([
    z.string(),
    z
      .object({ target: z.string(), published: text, host_ip: text, protocol: text })
      .partial()
      .transform(
        (mapping) =>
          `${mapping.host_ip ?? ""}:${mapping.published ?? ""}:${mapping.target}/${mapping.protocol ?? "tcp"}`,
      ),
  ])
  .refine((written) => withoutGaps(written) !== written || parsePorts(written).length > 0)
  .transform((written) => parsePorts(withoutGaps(written)));
const ports = z.array(port).transform((all) => all.flat());

/**
 * "128Mi" for "128m" or a number of bytes, rounded up. Undefined for 0, and for anything that is
 * not a size.
 */
export function sizeOf(written = ""): string | undefined {
  const [, number, unit = ""] = /^([\d.]+) ?([kmg])?i?b?$/.exec(written.toLowerCase()) ?? [];
  const mebibytes = Math.ceil(Number(number) * 1024 ** (["", "k", "m", "g"].indexOf(unit) - 2));
  if (!mebibytes) return undefined;
  return mebibytes % 1024 === 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
}

const size = text
  .refine((size) => /^0?$/.test(size) || sizeOf(size) !== undefined)
  .transform((size) => sizeOf(size));

/** Seconds, rounded up, of a duration like "1m30s"; NaN for any other text. */
function secondsIn(written: string): number {
  const units: Record<string, number> = { h: 3600, m: 60, s: 1, ms: 1e-3, us: 1e-6 };
  const parts = [...written.matchAll(/(\d+(?:\.\d+)?)(h|ms|m|s|us)/gy)];
  if (parts.map(([part]) => part).join("") !== written) return NaN;
  return Math.ceil(
    parts.reduce((sum, [, number, unit]) => sum + Number(number) * units[unit!]!, 0),
  );
}

const seconds = text.refine((duration) => !Number.isNaN(secondsIn(duration))).transform(secondsIn);

const mount = z.preprocess(
  (value) => {
    if (typeof value !== "string") return value;
    const [source, target, options = ""] = value.split(":");
    if (target === undefined) return { target: source };
    return { source, target, read_only: String(options.split(",").includes("ro")) };
  },
  z.object({
    type: text.optional(),
    source: path.optional(),
    target: text,
    read_only: flag.optional(),
    volume: z.object({ subpath: text }).partial().optional(),
    tmpfs: z.object({ size }).partial().optional(),
  }),
);

/** The short form of a mapping is the value of one of its fields. */
const orOnly = <Long extends z.ZodType>(field: string, long: Long) =>
  z.preprocess((value) => (typeof value === "string" ? { [field]: value } : value), long);

const grant = orOnly("source", z.object({ source: text, target: text.optional() }));
const build = orOnly(
  "context",
  z.looseObject({ context: path, dockerfile: text, args: pairs, target: text }).partial(),
);
const envFile = orOnly("path", z.object({ path, required: flag.optional() }));
/** Kubernetes counts in thousandths of a core. 0 means no limit. */
const cores = text
  .refine((cpus) => /^(\d+\.?\d*|\.\d+)?$/.test(cpus))
  .transform((cpus) =>
    Number(cpus) ? Math.max(0.01, Number(Number(cpus).toFixed(3))) : undefined,
  );
const limits = z.looseObject({ memory: size, cpus: cores }).partial();

/**
 * The fields that the import reads. Each description is an example, shown in the error for an
 * invalid value.
 */
export const serviceFields = {
  image: text.describe("mariadb:11.8"),
  build: build.describe("./app"),
  extends: orOnly("service", z.object({ service: text, file: path.optional() })).describe(
    "{ service: base }",
  ),
  profiles: texts.describe("[debug]"),
  container_name: text.describe("db"),
  hostname: text.describe("db"),
  domainname: text.describe("example.org"),
  sysctls: pairs.describe("{ net.ipv4.ip_forward: 1 }"),
  links: texts.describe("[db]"),
  depends_on: byName(z.object({ condition: text }).partial()).describe("[db]"),
  restart: text.describe("always"),
  stop_grace_period: seconds.describe("1m30s"),
  entrypoint: commandArgs.describe("[/cron.sh]"),
  command: commandArgs.describe("[--verbose]"),
  environment: pairs.describe("{ TZ: Europe/Oslo }"),
  env_file: z.preprocess((value) => [value].flat(), z.array(envFile)).describe("[db.env]"),
  labels: pairs.describe("[traefik.enable=true]"),
  ports: ports.describe('["8080:80", "53:53/udp"]'),
  expose: ports.describe("[3306]"),
  network_mode: text.describe("host"),
  networks: byName(z.object({ aliases: texts, ipv4_address: text }).partial()).describe(
    "[default]",
  ),
  volumes: z.array(mount).describe("[./data:/data]"),
  secrets: z.array(grant).describe("[password]"),
  configs: z.array(grant).describe("[settings]"),
  tmpfs: texts.describe("[/tmp]"),
  shm_size: size.describe("128m"),
  mem_limit: size.describe("512m"),
  cpus: cores.describe("1.5"),
  devices: z.array(mount).describe("[/dev/ttyUSB0]"),
  user: text.describe('"1000:1000"'),
  group_add: texts.describe("[104]"),
  cap_add: texts.describe("[NET_ADMIN]"),
  cap_drop: texts.describe("[ALL]"),
  read_only: flag.describe("true"),
  healthcheck: z
    .object({
      test: z.union([z.array(text), text.transform((line) => ["CMD-SHELL", line])]),
      disable: flag,
    })
    .partial()
    .describe("{ test: [CMD, redis-cli, ping] }"),
  deploy: z
    .looseObject({
      replicas: text.refine((digits) => /^\d*$/.test(digits)),
      labels: pairs,
      restart_policy: z.object({ condition: text }).partial().nullable(),
      resources: z.looseObject({ limits }).partial(),
    })
    .partial()
    .describe("{ replicas: 1, resources: { limits: { memory: 512m } } }"),
};

const service = z.preprocess(
  // A field whose lines are all commented out is null.
  (value) =>
    typeof value === "object"
      ? Object.fromEntries(Object.entries(value ?? {}).filter(([, entry]) => entry !== null))
      : value,
  z.looseObject(serviceFields).partial(),
);

const section = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.record(z.string(), z.object(shape).partial().nullable()).nullish();
const external = z.union([flag, z.object({ name: text })]);
const contents = section({ file: path, environment: text, content: text });

const paths = z.preprocess((value) => [value].flat(), z.array(path));
const include = orOnly(
  "path",
  z.object({
    path: paths.refine((list) => list.length > 0),
    project_directory: path.optional(),
    env_file: paths.optional(),
  }),
);

export const composeFile = z.looseObject({
  name: text.optional(),
  include: z.array(include).nullish(),
  services: z.preprocess((value) => value ?? {}, z.record(z.string(), service)),
  volumes: section({ name: text, external, driver_opts: z.record(z.string(), path) }),
  networks: section({ name: text, driver: text, external }),
  secrets: contents,
  configs: contents,
});

export type ComposeFile = z.infer<typeof composeFile>;
export type Service = z.infer<typeof service>;
export type Mount = z.infer<typeof mount>;

/** Whether a mount's source is a path, and not a volume's name. */
export const isPath = (source: string) => /^[./~$]/.test(source);

/** Whether a path is relative to the Compose file. */
export const isRelative = (source: string) => !/^[/~$]/.test(source);

/** Whether a service depends on another with this condition. */
export const waitsFor = ({ depends_on }: Service, key: string, condition: string) =>
  depends_on?.[key]?.condition === condition;

/** Whether a service starts only after another has run to its end. */
export const awaitsEnd = (service: Service, key: string) =>
  waitsFor(service, key, "service_completed_successfully");
