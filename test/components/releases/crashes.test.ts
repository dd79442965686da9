/** Which logs are quoted, and how. That a kubelet serves them so is shown on the lab. */
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import type { KubernetesApi } from "../../../components/kubernetes/live/api/api";
import {
  crashesOf,
  describeCrash,
  quotableLines,
} from "../../../components/releases/install/crashes";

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

const manifest = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec: { selector: { matchLabels: { app: db } } }`;

/** Each log is the request for it. The previous container of the pod "late" has been deleted. */
async function described(status: string, ...pods: readonly object[]): Promise<string[]> {
  const record = gzipSync(JSON.stringify({ name: "wiki", namespace: "web", manifest }));
  const answerTo = (path: string) => {
    if (path.includes("/pods?")) return { items: pods };
    if (path.endsWith("/record")) return { data: { release: btoa(record.toString("base64")) } };
    return { items: [{ metadata: { name: "record", labels: { version: "1", status } } }] };
  };
  const api = {
    request: ({ path }: { path: string }) => Promise.resolve(answerTo(path)),
    text: (path: string) =>
      Promise.resolve(
        /late.*previous=true/.test(path)
          ? "unable to retrieve container logs for containerd://a2999cd9"
          : path.replace("/api/v1/namespaces/web/pods/", ""),
      ),
  };
  return (await crashesOf(api as unknown as KubernetesApi, "web", "wiki", [])).map(describeCrash);
}

const pod = (name: string, second: number, container: object) => ({
  metadata: { name, creationTimestamp: `2026-01-01T00:00:0${second}Z` },
  status: {
    containerStatuses: [{ name: "db", ready: false, state: {}, lastState: {}, ...container }],
  },
});
const exited = (exitCode: number) => ({ terminated: { exitCode } });
const quoted = (exitCode: number, previous: boolean) =>
  `pod new: db exited with ${exitCode}; last log lines:\n  new/log?container=db&previous=${previous}&tailLines=10`;

test.each<[string, object, string[]]>([
  ["that has just exited", { state: exited(3) }, [quoted(3, false)]],
  ["that waits for its restart", { lastState: exited(3), restartCount: 1 }, [quoted(3, true)]],
  ["that keeps exiting with 0", { lastState: exited(0), restartCount: 2 }, [quoted(0, true)]],
  ["that has done its work", { state: exited(0) }, []],
  ["that has recovered", { lastState: exited(3), ready: true }, []],
  ["that is starting", {}, []],
])("a container %s", async (_, container, crashes) =>
  expect(await described("pending-install", pod("new", 1, container))).toEqual(crashes),
);

test("if the kubelet has deleted the previous container, the current one is quoted", async () =>
  expect(await described("failed", pod("late", 1, { lastState: exited(3) }))).toEqual([
    quoted(3, false).replaceAll("new", "late"),
  ]));

// Broken by: quoting every pod. The old one may print a secret that has been changed since, which is not masked.
test("a pod that is being replaced is not quoted", async () => {
  const old = pod("old", 1, { state: exited(3) });
  expect(await described("pending-upgrade", pod("new", 2, {}), old)).toEqual([]);
  expect(await described("deployed", old)).toEqual([]);
});
