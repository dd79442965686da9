/**
 * What is said about pods that are not ready. That a kubelet reports them so is shown on the lab.
 */
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import type { Pod } from "#components/kubernetes/live/pods/pod";
import { diagnosePods, latestPods } from "#components/releases/diagnosis/diagnose";
import { logOf, quotableLines } from "#components/releases/diagnosis/logs";
import type { HostAccess } from "#provider/access";
import { CannedApi } from "../kubernetes/canned-api";
import { eventOf, exited, podOf, probed, ready, running, waiting } from "./pod-states";

test.each<[string, string, string, string[]]>([
  ["a short secret", "pin=1234\n", "1234", ["pin=[masked]"]],
  ["in a URL", "db://me:a%2Fb%20c@db", "a/b c", ["db://me:[masked]@db"]],
  ["in JSON", String.raw`{"key":"a\"b\\c"}`, 'a"b\\c', ['{"key":"[masked]"}']],
  ["in base64", "key: c2VzYW1lIQ==", "sesame!", ["key: [masked]=="]],
  ["with a newline at its end", "key sesame is wrong", "sesame\n", ["key [masked] is wrong"]],
  ["its last lines", "second\n}\nbye", "{\nfirst\nsecond\n}", ["[masked]", "}", "bye"]],
  ["in two colours", "\x1b[31mses\x1b[0mame\r\n\n\x07!", "sesame", ["[masked]", " !"]],
  ["where the line is cut", `${"x".repeat(297)}sesame`, "sesame", [`${"x".repeat(297)}[ma...`]],
  ["an empty secret", "plain", "", ["plain"]],
])("a log has no secret: %s", (_, log, secret, lines) =>
  expect(quotableLines(log, [secret])).toEqual(lines),
);

test("a secret that contains another is masked as a whole", () =>
  expect(quotableLines("open-sesame-now", ["sesame", "open-sesame-now"])).toEqual(["[masked]"]));

interface Circumstances {
  readonly events?: readonly object[];
  /** Rows of /proc/net/tcp. */
  readonly sockets?: string;
  readonly isChart?: boolean;
}

async function diagnosed(
  pod: Pod,
  { events = [], sockets = "", isChart = false }: Circumstances = {},
) {
  const reader = {
    probe: () => Promise.resolve({ code: 0, stdout: sockets, stderr: "", facts: {} }),
  };
  const sources = {
    api: new CannedApi(({ path }) => (path.includes("/log?") ? "" : { items: events })),
    hosts: { reader, nodes: [{ host: "nuc" } as HostAccess] },
  };
  const examined = { release: "wiki", namespace: "wiki", isChart, secrets: ["sesame"] };
  const all = await diagnosePods(sources, examined, [pod]);
  return all.map(({ condition, cause, advice = "" }) => `${condition}: ${cause}. ${advice}`.trim());
}

const startError = (message: string) =>
  exited(1, 0, { exitCode: 128, reason: "StartError", message });
const failedPull = (reason: string) => ({
  events: [
    eventOf(
      "app",
      "Failed",
      `Failed to pull image "a:1": failed to pull and unpack image "a:1": ${reason}`,
      "app",
    ),
  ],
});

test.each<[string, Pod, Circumstances?]>([
  [
    "crashed: app exited with 1. Look for a wrong setting: see `environment`, `command` or `files` of wiki/app.",
    podOf("app", exited(1)),
  ],
  [
    "crashed: app exited with 1. Look for a wrong setting: see `values` of wiki.",
    podOf("app", exited(1)),
    { isChart: true },
  ],
  [
    "crashed: wiki exited with 0. Keep it in the foreground, or make it a job: see `command` or `schedule` of wiki.",
    podOf("wiki", exited(2, 0, { exitCode: 0 })),
  ],
  [
    "crashed: app was killed for lack of memory, at its limit of 64Mi. Raise the memory limit: see `memory` of wiki/app.",
    podOf("app", exited(1, 0, { reason: "OOMKilled" }), {
      resources: { limits: { memory: "64Mi" } },
    }),
  ],
  [
    'stuck: app cannot start: exec: "[masked]": not found. Correct what it is started with: see `entrypoint` or `command` of wiki/app.',
    podOf(
      "app",
      startError('runc create failed: error during container init: exec: "sesame": not found'),
    ),
  ],
  [
    "stuck: the image of app cannot be pulled: a:1: not found. Check the registry and its login, or correct the image: see `image` of wiki/app.",
    podOf("app", waiting("ImagePullBackOff", "Back-off pulling image")),
    failedPull("a:1: not found"),
  ],
  [
    "starting: the image of app cannot be pulled: i/o timeout. Check the registry and its login, or correct the image: see `image` of wiki/app.",
    podOf("app", waiting("ErrImagePull")),
    failedPull("i/o timeout"),
  ],
  [
    "pulling: the image of app is being pulled.",
    podOf("app", waiting("ContainerCreating")),
    { events: [eventOf("app", "Pulling", "", "app"), eventOf("other", "Pulled", "", "app")] },
  ],
  [
    "stuck: nuc lacks a device or folder: /dev/ttyUSB0 is not a character device. Connect it, or correct its path: see `devices` or `volumes` of wiki.",
    podOf("app", waiting("ContainerCreating")),
    {
      events: [
        eventOf(
          "app",
          "FailedMount",
          "hostPath type check failed: /dev/ttyUSB0 is not a character device",
        ),
      ],
    },
  ],
  // Broken by: judging the run before. A container that has crashed twice may be migrating now.
  ["starting: app is running, but not ready.", podOf("app", { ...exited(2), ...running() })],
  [
    "starting: app is running, but not ready: HTTP 500. If it does work, correct the check: see `healthcheck` of wiki/app.",
    podOf("app", running()),
    { events: [eventOf("app", "Unhealthy", "HTTP 500", "app")], sockets: "00000000:0BB8" },
  ],
  [
    "starting: app is asked on port 3000, but listens on 127.0.0.1:25, 8000. Correct the port: see `page`, `ports` or `healthcheck` of wiki/app.",
    podOf("app", running()),
    { sockets: `00000000:1F40\n${"0".repeat(32)}:1F40\n0100007F:0019` },
  ],
  [
    "starting: app is asked on port 3000, but listens there only on 127.0.0.1. Have it listen on 0.0.0.0: see `environment`, `command` or `entrypoint` of wiki/app.",
    podOf("app", running()),
    { sockets: `0100007F:0BB8\n${"0".repeat(24)}01000000:0BB8` },
  ],
])("%s", async (text, pod, circumstances) =>
  expect(await diagnosed(pod, circumstances)).toEqual([text]),
);

test("a ready pod has no diagnosis", async () =>
  expect(await diagnosed(podOf("app", ready()))).toEqual([]));

test("an init container that runs is still working, and the others are not blamed", async () => {
  const { metadata, status } = podOf("app", waiting("PodInitializing"));
  const initContainerStatuses = podOf("migrate", running()).status!.containerStatuses!;
  const spec = {
    nodeName: "nuc",
    initContainers: [{ name: "migrate" }],
    containers: [{ name: "app", ...probed }],
  };
  expect(await diagnosed({ metadata, spec, status: { ...status, initContainerStatuses } })).toEqual(
    ["starting: migrate is still working."],
  );
});

test("a pod that fits on no node has the scheduler's reason", async () => {
  const message =
    "0/2 nodes are available: 2 Insufficient memory. preemption: 0/2 nodes are available.";
  const conditions = [{ type: "PodScheduled", status: "False", message }];
  expect(
    await diagnosed({ metadata: { name: "app-1" }, spec: {}, status: { conditions } }),
  ).toEqual([
    "stuck: pod app-1 has no node: 0/2 nodes are available: 2 Insufficient memory. Make room on a node, or ask for less: see `memoryRequest` of wiki.",
  ]);
});

test("if the kubelet is replacing a container, its previous log is quoted", async () => {
  const api = new CannedApi(({ path }) =>
    path.includes("previous=true") ? "before" : "unable to retrieve container logs for a29",
  );
  expect(await logOf(api, podOf("app", exited(1)), "app", [])).toEqual(["before"]);
});

// Broken by: quoting every pod. The old one may print a secret that has been changed since, which
// is not masked.
test("a pod that is being replaced is not examined", async () => {
  const manifest =
    "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: db }\nspec: { selector: { matchLabels: { app: db } } }";
  const record = gzipSync(JSON.stringify({ name: "wiki", namespace: "web", manifest }));
  const pods = ["2", "1"].map((name) => ({
    metadata: { name, creationTimestamp: `2027-01-0${name}` },
  }));
  const api = new CannedApi(({ path }) => {
    if (path.includes("/pods?")) return Promise.resolve({ items: pods });
    if (path.endsWith("/record"))
      return Promise.resolve({ data: { release: btoa(record.toString("base64")) } });
    return Promise.resolve({ items: [{ metadata: { name: "record", labels: { version: "1" } } }] });
  });
  expect(await latestPods(api, { release: "wiki", namespace: "web" })).toEqual([pods[0]]);
});
