import { z } from "zod";
import { parseImage } from "../../inventory/image-reference";
import { shown } from "../../inventory/one-line";
import { absolutePath, dnsLabel, text } from "../../inventory/schema/texts";
import { longestStopSeconds } from "../kubernetes/live/pods/stopping";
import { capability } from "./capabilities";

export const containerDefaults = { memory: "1Gi", replicas: 1 } as const;

/** What a program is sure to get, and so its lowest limit. */
export const leastMebibytes = 16;

const image = text((value) => {
  if (parseImage(value)) return undefined;
  const tagged = value.replace(/@|$/, ":latest$&");
  return parseImage(tagged)
    ? `has no tag; write one like ${tagged}`
    : "is not an image's name; write one like docker.io/library/mariadb:11.8";
});

function sizeReason(value: string): string | undefined {
  if (/^[1-9]\d{0,5}[MGT]i$/.test(value)) return undefined;
  const [, number, unit] = /^([1-9]\d{0,5}) ?([mgt])i?b?$/i.exec(value) ?? [];
  const advice = unit ? `${number}${unit.toUpperCase()}i` : "one like 512Mi or 2Gi";
  return `${shown(value)} is not a size; write ${advice}`;
}

const memory = text((value) =>
  /^\d+Mi$/.test(value) && parseInt(value) < leastMebibytes
    ? `no container starts in ${value}; write ${leastMebibytes}Mi`
    : sizeReason(value),
);

/** A number, or a text with more to it. */
function numberOrText(isValid: (value: string) => boolean, error: string) {
  return z
    .union([z.number(), z.string()], { error })
    .refine((value) => isValid(String(value)), { error });
}

const port = numberOrText(
  (value) => /^[1-9]\d*(\/(tcp|udp))?$/.test(value) && parseInt(value) <= 65535,
  "is not a port that the program listens on; write one like 8080 or 53/udp",
);

const user = numberOrText(
  (value) => /^\d{1,9}(:\d{1,9})?$/.test(value),
  'is not the number of a user, alone or with that of a group; write one like 1000 or "1000:100"',
);

/** "90s" or "5m" in seconds; NaN for any other text. */
export function secondsOf(duration: string): number {
  const [, number, unit] = /^([1-9]\d*)([sm])$/.exec(duration) ?? [];
  return Number(number) * (unit === "m" ? 60 : 1);
}

const stopTimeout = numberOrText(
  (value) => secondsOf(value) <= longestStopSeconds,
  `is not a duration of at most ${longestStopSeconds / 60} minutes; write one like 90s or 5m`,
);

const volume = z.union(
  [
    text((value) =>
      value.startsWith("/")
        ? `${shown(value)} is a folder, not a size; write { path: ${shown(value)} }`
        : sizeReason(value),
    ),
    z.strictObject({
      size: text(sizeReason).optional(),
      name: dnsLabel.optional(),
      path: absolutePath.optional(),
      readOnly: z.boolean().optional(),
    }),
  ],
  { error: "is not a volume; write one like 10Gi or { path: /srv/home/films, readOnly: true }" },
);

const device = text((value) =>
  value.startsWith("/dev/") && !value.includes(":/") && absolutePath.safeParse(value).success
    ? undefined
    : `${shown(value)} is not the path of one device; write one like /dev/ttyUSB0`,
);

/** What describes a program: in a release that has only one, or in each of its `programs`. */
export const programFields = {
  image: image
    .optional()
    .describe("Container image with its tag. `npx croft lock` locks its digest.")
    .meta({ examples: ["docker.io/library/mariadb:11.8"] }),
  entrypoint: z
    .array(z.string())
    .optional()
    .describe("What starts in place of the image's ENTRYPOINT and CMD.")
    .meta({ examples: [["/cron.sh"]] }),
  command: z
    .array(z.string())
    .optional()
    .describe("What replaces the image's CMD, as in Docker Compose: its entrypoint's arguments.")
    .meta({ examples: [["--verbose"]] }),
  environment: z
    .record(
      z.string(),
      z.union([z.string(), z.number(), z.boolean()], {
        error: 'must be text; write one like "text" or $(secret:NAME)',
      }),
    )
    .optional()
    .describe("Environment variables. `$(secret:NAME)` in a value stands for one of the `secrets`.")
    .meta({ examples: [{ TZ: "Europe/Oslo" }] }),
  files: z
    .record(z.string(), z.string())
    .optional()
    .describe("Texts of small read-only files, by path. They may contain `$(secret:NAME)`.")
    .meta({ examples: [{ "/etc/motd": "Welcome" }] }),
  ports: z
    .array(port)
    .optional()
    .describe(
      "Ports at which other programs reach it by its name, besides that of its page. It is ready when the page's port answers, or else the first TCP port.",
    )
    .meta({ examples: [[1883, "53/udp"]] }),
  volumes: z
    .record(z.string(), volume)
    .optional()
    .describe(
      "Folders that outlive the program, by the path at which it sees them. A size is a volume of its own, " +
        "`{ size: 10Gi, name: html }` one that programs of a release share, and `{ path: /srv/home/films }` a folder " +
        "of the shared files or of its `host`. Both mappings take `readOnly: true`.",
    )
    .meta({ examples: [{ "/config": "10Gi" }] }),
  memory: memory
    .optional()
    .describe("Limit of its memory. A program that takes more is ended, and starts again.")
    .meta({ default: containerDefaults.memory, examples: ["2Gi"] }),
  user: user
    .optional()
    .describe(
      'Number of the user and group that it runs as, or `"USER:GROUP"`, in place of the image\'s. Its empty volumes become theirs.',
    )
    .meta({ examples: [1000] }),
  devices: z
    .array(device)
    .optional()
    .describe("Devices of its `host`. A program with devices is a privileged container.")
    .meta({ examples: [["/dev/ttyUSB0"]] }),
  capabilities: z
    .strictObject({
      add: z
        .array(capability)
        .optional()
        .describe("Those that it gets besides a container's usual ones.")
        .meta({ examples: [["NET_ADMIN"]] }),
      drop: z
        .array(capability)
        .optional()
        .describe("Those that it loses, or `ALL`.")
        .meta({ examples: [["ALL"]] }),
    })
    .optional()
    .describe("Its Linux capabilities. A program with `devices` has all of them.")
    .meta({ examples: [{ add: ["NET_ADMIN"] }] }),
  readOnlyRoot: z
    .boolean()
    .optional()
    .describe("Whether it can write only to its `volumes` and `tmpfs`.")
    .meta({ default: false, examples: [true] }),
  tmpfs: z
    .record(z.string(), text(sizeReason))
    .optional()
    .describe("Sizes of folders in memory, by path. What they hold counts towards its `memory`.")
    .meta({ examples: [{ "/dev/shm": "128Mi" }] }),
  healthcheck: z
    .array(z.string())
    .min(1, { error: "is empty; remove it" })
    .optional()
    .describe(
      "A command that runs in it every ten seconds, and says in place of a port whether it is ready. It gets connections only then.",
    )
    .meta({ examples: [["redis-cli", "ping"]] }),
  stopTimeout: stopTimeout
    .optional()
    .describe(
      "How long it may take to stop after SIGTERM before it is killed: its pod's termination grace period. The default is `2m` with a writable volume, and `30s` without.",
    )
    .meta({ examples: ["5m"] }),
  host: dnsLabel
    .optional()
    .describe("The worker that it runs on. Without this, it runs on any.")
    .meta({ examples: ["node1"] }),
  network: dnsLabel
    .optional()
    .describe(
      "Another program of the release, whose pod and `localhost` it shares; or `host`, for the network of its host.",
    )
    .meta({ examples: ["host"] }),
  replicas: z
    .int()
    .min(0)
    .max(100)
    .optional()
    .describe("How many of it run; 0 stops it. They all have the same volumes.")
    .meta({ default: containerDefaults.replicas, examples: [2] }),
};

export const program = z
  .strictObject({
    ...programFields,
    image: image.meta({ ...programFields.image.meta() }),
  })
  .describe("One of a release's programs. The others reach it by its name.");

export type ContainerConfig = z.infer<typeof program>;
