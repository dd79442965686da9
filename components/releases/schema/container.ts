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
    .describe(
      "Overrides the image's CMD, as in Docker Compose. These are the arguments of the entrypoint.",
    )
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
      "Environment variables. `$(secret:NAME)` in a value is replaced by one of the `secrets`.",
    )
    .meta({ examples: [{ TZ: "Europe/Oslo" }] }),
  files: z
    .record(z.string(), z.string())
    .optional()
    .describe(
      "Contents of small read-only files, by path in the container. They may contain `$(secret:NAME)`.",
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
      "Ports that other containers can reach under this container's name, in addition to the port of `page`. The " +
        "readiness probe uses the port of `page`, or else the first TCP port.",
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
      "Persistent volumes, by mount path. A size creates a volume for this container alone. `{ size: 10Gi, name: " +
        "html }` is a named volume that the release's containers can share. With `local: true`, it is on the disk " +
        "of the container's `host`, which suits databases, and `disk: /mnt/big` puts it on [another disk](../guides/volumes.md) there. `{ path: /srv/home/films }` mounts a folder of the shared " +
        "filesystem or of the container's `host`. Both mappings accept `readOnly: true`.",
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
    .describe(
      "Linux capabilities of the container. A container with `devices` has all capabilities.",
    )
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
      "Time allowed between SIGTERM and SIGKILL, that is, the pod's termination grace period. The default is `2m` " +
        "with a writable volume, and `30s` without.",
    )
    .meta({ examples: ["5m"] }),
  host: dnsLabel
    .optional()
    .describe(
      "The worker to run on. By default, any worker. For a chart, the worker whose disk has its claims.",
    )
    .meta({ examples: ["node1"] }),
  network: dnsLabel
    .optional()
    .describe(
      "Name of another container of the release, whose pod and `localhost` this one shares, or `host` for host " +
        "networking.",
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
      "Name of another container of the release. This one becomes an init container of its pod, such as a database " +
        "migration: it must run to completion each time before the other starts.",
    )
    .meta({ examples: ["app"] }),
  schedule: schedule
    .optional()
    .describe(
      "Cron schedule in UTC, or one of `@hourly`, `@daily`, `@weekly`, `@monthly` and `@yearly`. The container becomes a " +
        "[scheduled job](../guides/applications.md#scheduled-jobs), which runs to completion at these times.",
    )
    .meta({ examples: ["0 3 * * *"] }),
  replicas: z
    .int()
    .min(0)
    .max(100)
    .optional()
    .describe("Number of replicas; 0 stops the container. All replicas share the same volumes.")
    .meta({ default: containerDefaults.replicas, examples: [2] }),
};

export const container = z
  .strictObject(containerFields)
  .describe("One container of a release. The other containers reach it by its name.");

export type ContainerConfig = z.infer<typeof container>;
