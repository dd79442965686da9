import { z } from "zod";
import { parseImage } from "#inventory/image-reference";
import { shown } from "#inventory/one-line";
import { absolutePath, dnsLabel, labelPattern, mountPoint, text } from "#inventory/schema/texts";
import { longestStopSeconds } from "../../kubernetes/live/pods/stopping";
import { localDirectory } from "../../data/volumes/live/local-disk";
import { capability } from "../containers/capabilities";
import { parseSchedule } from "../containers/schedule";
import { buildField } from "./build";
import { probeFields } from "./probes";
import { numberOrText, secondsOf, sizeReason } from "./quantities";
import { resourceFields } from "./resources";

export const containerDefaults = { replicas: 1, metricsPath: "/metrics" } as const;

const image = text((value) => {
  if (parseImage(value)) return undefined;
  const tagged = value.replace(/@|$/, ":latest$&");
  return parseImage(tagged)
    ? `has no tag; write one like ${tagged}`
    : "is not an image reference; write one like docker.io/library/mariadb:11.8";
});

/** Linux allows 64 characters. */
const hostname = text((value) =>
  value.length <= 64 && value.split(".").every((label) => labelPattern.test(label))
    ? undefined
    : `${shown(value)} is not a hostname of up to 64 characters; write one in lower case, like mail or mail.example.org`,
);

/**
 * Whether a sysctl belongs to a pod's own network or IPC namespace. Any other would change the
 * whole node.
 */
export function isNamespacedSysctl(name: string): boolean {
  return /^(net(\.[\w-]+)+|kernel\.(shm\w+|msg\w+|sem)|fs\.mqueue\.\w+)$/.test(name);
}

const port = numberOrText(
  (value) => /^[1-9]\d*(\/(tcp|udp))?$/.test(value) && parseInt(value) <= 65535,
  "is not a container port; write one like 8080 or 53/udp",
);

const user = numberOrText(
  (value) => /^\d{1,9}(:\d{1,9})?$/.test(value),
  'is not a numeric UID or UID:GID; write one like 1000 or "1000:100"',
);

const stopTimeout = numberOrText(
  (value) => secondsOf(value) <= longestStopSeconds,
  `is not a duration of at most ${longestStopSeconds / 60} minutes; write one like 90s or 5m`,
);

/** A mount point, or a folder below one. */
export const diskPath = text(
  (value) =>
    mountPoint.safeParse(value).error?.issues[0]?.message ??
    (`${value}/`.startsWith(`${localDirectory}/`)
      ? "is where local volumes are by default; remove this"
      : undefined),
);

const volume = z.union(
  [
    text(sizeReason),
    z.strictObject({
      size: text(sizeReason).optional(),
      name: dnsLabel.optional(),
      local: z.boolean().optional(),
      disk: diskPath.optional(),
      path: absolutePath.optional(),
      readOnly: z.boolean().optional(),
    }),
  ],
  { error: "is not a volume; write one like 10Gi or { path: /srv/home/films, readOnly: true }" },
);

const schedule = text((value) => {
  const parsed = parseSchedule(value);
  return typeof parsed === "string"
    ? `${shown(value)} ${parsed}; write a line like \`schedule: "0 3 * * *"\``
    : undefined;
});

const device = text((value) =>
  value.startsWith("/dev/") && !value.includes(":/") && absolutePath.safeParse(value).success
    ? undefined
    : `${shown(value)} is not the path of one device; write one like /dev/ttyUSB0`,
);

/**
 * A container's fields. They appear in a release that has only one container, or in each of its
 * `programs`.
 */
export const containerFields = {
  image: image
    .optional()
    .describe("Container image, with a tag. `npx croft lock` pins its digest.")
    .meta({ examples: ["docker.io/library/mariadb:11.8"] }),
  build: buildField,
  entrypoint: z
    .array(z.string())
    .optional()
    .describe("Overrides the image's ENTRYPOINT, and discards its CMD.")
    .meta({ examples: [["/cron.sh"]] }),
  command: z
    .array(z.string())
    .optional()
    .describe("Overrides the image's CMD: the arguments of the entrypoint.")
    .meta({ examples: [["--verbose"]] }),
  environment: z
    .record(
      z.string(),
      z.union([z.string(), z.number(), z.boolean()], {
        error: 'must be a string; write one like "text" or $(secret:NAME)',
      }),
    )
    .optional()
    .describe(
      "Environment variables. They may contain `$(secret:NAME)`, and no other `$` is special.",
    )
    .meta({ examples: [{ TZ: "Europe/Oslo" }] }),
  files: z
    .record(z.string(), z.string())
    .optional()
    .describe(
      "Contents of read-only files by path, up to 200 KiB in all. They may contain `$(secret:NAME)`.",
    )
    .meta({ examples: [{ "/etc/motd": "Welcome" }] }),
  trustSiteCa: z
    .boolean()
    .optional()
    .describe("Makes the container trust the site's own CA, besides the public ones.")
    .meta({ default: false, examples: [true] }),
  ports: z
    .array(port)
    .optional()
    .describe(
      "Ports at which other containers reach this one, besides that of `page`. With neither, all ports are " +
        "reachable.",
    )
    .meta({ examples: [[1883, "53/udp"]] }),
  metrics: z
    .strictObject({
      port: z
        .int()
        .min(1)
        .max(65535)
        .describe("The container's HTTP port with the metrics.")
        .meta({ examples: [9100] }),
      path: text((value) =>
        /^(\/[\w~-][\w.~-]*)*\/?$/.test(value) && value !== ""
          ? undefined
          : `${shown(value)} is not the path of a URL; write one like /metrics`,
      )
        .optional()
        .describe("Path of the metrics.")
        .meta({ default: containerDefaults.metricsPath }),
    })
    .optional()
    .describe(
      "Makes Prometheus [scrape the container](../guides/monitoring.md#metrics-of-applications).",
    )
    .meta({ examples: [{ port: 9100 }] }),
  volumes: z
    .record(z.string(), volume)
    .optional()
    .describe(
      "[Volumes](../concepts/data.md#where-data-are) by mount path: a size, or a mapping. Containers share `{ " +
        "size: 10Gi, name: html }`. `local` says whether it is on the disk of the container's `host`, and `disk` " +
        "names [another disk](../guides/volumes.md) there. `{ path: /srv/home/films }` mounts a folder or file of " +
        "the shared filesystem or the `host`. Both mappings accept `readOnly`.",
    )
    .meta({ examples: [{ "/config": "10Gi" }] }),
  ...resourceFields,
  hostname: hostname
    .optional()
    .describe("The pod's hostname, which may have dots. Only the pod itself resolves it.")
    .meta({ examples: ["mail.example.org"] }),
  sysctls: z
    .record(
      z.string(),
      z.union([z.string(), z.number()], { error: "is not a sysctl's value; write one like 1" }),
    )
    .optional()
    .describe(
      "Kernel parameters of the pod's network and IPC namespaces. A privileged init container sets them.",
    )
    .meta({ examples: [{ "net.ipv4.ip_forward": 1 }] }),
  user: user
    .optional()
    .describe(
      'Numeric ID to run as, used for both user and group, or `"UID:GID"`. It overrides the image\'s user, and ' +
        "becomes the owner of the container's empty volumes.",
    )
    .meta({ examples: [1000] }),
  groups: z
    .array(
      numberOrText(
        (value) => /^\d{1,9}$/.test(value),
        "is not a numeric GID; write the number that `getent group NAME` prints on the host, like 104",
      ),
    )
    .optional()
    .describe(
      "Numeric IDs of supplementary groups, such as the host's `render` for a GPU in `devices`. They apply to all containers of " +
        "its pod.",
    )
    .meta({ examples: [[104]] }),
  devices: z
    .array(device)
    .optional()
    .describe(
      "Devices of the container's `host` to pass through. A container with devices runs privileged.",
    )
    .meta({ examples: [["/dev/ttyUSB0"]] }),
  capabilities: z
    .strictObject({
      add: z
        .array(capability)
        .optional()
        .describe("Capabilities to add to the runtime's default set.")
        .meta({ examples: [["NET_ADMIN"]] }),
      drop: z
        .array(capability)
        .optional()
        .describe("Capabilities to drop, or `ALL`.")
        .meta({ examples: [["ALL"]] }),
    })
    .optional()
    .describe("Linux capabilities. A container with `devices` has all.")
    .meta({ examples: [{ add: ["NET_ADMIN"] }] }),
  readOnlyRoot: z
    .boolean()
    .optional()
    .describe(
      "Whether the root filesystem is read-only, so that the container can write only to its `volumes` and `tmpfs`.",
    )
    .meta({ default: false, examples: [true] }),
  tmpfs: z
    .record(z.string(), text(sizeReason))
    .optional()
    .describe(
      "Sizes of tmpfs mounts, by mount path. Their contents count towards the `memory` limit.",
    )
    .meta({ examples: [{ "/dev/shm": "128Mi" }] }),
  ...probeFields,
  stopTimeout: stopTimeout
    .optional()
    .describe(
      "Time between SIGTERM and SIGKILL. The default is `2m` with a writable volume, and `30s` without.",
    )
    .meta({ examples: ["5m"] }),
  host: dnsLabel
    .optional()
    .describe(
      "The worker to run on, whatever its taints. By default, `volumes.defaultHost` if the release has a local " +
        "volume, or else any. For a chart, the worker with its claims.",
    )
    .meta({ examples: ["node1"] }),
  network: dnsLabel
    .optional()
    .describe(
      "Another container, whose pod and `localhost` this one shares, or `host` for host networking, whose ports " +
        "are not checked for conflicts.",
    )
    .meta({ examples: ["host"] }),
  sidecar: z
    .boolean()
    .optional()
    .describe(
      "For a container whose `network` others share, such as a VPN client. They start only after its `healthcheck`, " +
        "or else its image's HEALTHCHECK, has passed, and they stop before it does.",
    )
    .meta({ default: false, examples: [true] }),
  runBefore: dnsLabel
    .optional()
    .describe(
      "Makes this an init container of the one named. It runs at every start of each replica, so it must be safe " +
        "to repeat. Several run in name order.",
    )
    .meta({ examples: ["app"] }),
  schedule: schedule
    .optional()
    .describe(
      "Makes the container a [scheduled job](../guides/applications.md#scheduled-jobs): a cron schedule in UTC, " +
        "`@hourly`, `@daily`, `@weekly`, `@monthly` or `@yearly`.",
    )
    .meta({ examples: ["0 3 * * *"] }),
  replicas: z
    .int()
    .min(0)
    .max(100)
    .optional()
    .describe(
      "Number of replicas, which share their volumes. 0 stops the container, or pauses a job.",
    )
    .meta({ default: containerDefaults.replicas, examples: [2] }),
};

export const container = z
  .strictObject(containerFields)
  .describe("One container of a release. The other containers reach it by its name.");

export type ContainerConfig = z.infer<typeof container>;
