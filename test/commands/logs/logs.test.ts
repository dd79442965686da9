/**
 * `croft logs` on the kubelet's files. VictoriaLogs and the journal are read in
 * test/lab/operation/logs-and-metrics.
 */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { LogReader, parseLogs, renderLine } from "#commands/logs/command";
import { parseCollected, parseJournal } from "#commands/logs/formats";
import { sourcesOf } from "#commands/logs/sources";
import type { Reader } from "#provider/kind";
import { openSession } from "../../provider/support/sessions";
import { Sshd } from "../../provider/support/sshd";
import { afterFile } from "../../support/cleanup";
import { has } from "../../support/prerequisites";
import { host, smallSite } from "../../support/site";

const site = smallSite();
const collecting = smallSite({
  hosts: [...site.hosts, host("watch", 31, ["monitoring"])],
  monitoring: { keep: "1d", grafana: false, logs: { keep: "1d", size: "1Gi" } },
});

test.each([
  [[], "name one release or host"],
  [
    ["wiki", "--since", "2 days"],
    "--since 2 days is not a duration; write one like 90s, 30m, 12h or 2d",
  ],
  [["wiki", "--tail", "all"], "--tail all is not a number of lines"],
])("%j is refused", (line, message) => {
  expect(() => parseLogs([...line, "--stack", "home"])).toThrow(message);
});

test("logs come from the monitoring host if it collects them, and otherwise from the hosts that wrote them", () => {
  const asked = (...args: Parameters<typeof sourcesOf>) =>
    sourcesOf(...args).map(({ host, script }) => [host.name, script.vars?.["query"]]);
  expect(asked(collecting, "page", false)).toEqual([["watch", 'kubernetes.pod_namespace:="web"']]);
  expect(asked(collecting, "gate1", false)).toEqual([["watch", 'remote_ip:="10.9.8.11"']]);
  expect(asked(collecting, "gate1", true)).toEqual([["gate1", undefined]]);
  expect(asked(site, "page", false)).toEqual([
    ["node1", undefined],
    ["node2", undefined],
  ]);
});

test("a name must mean exactly one release or host", () => {
  const twice = smallSite({ hosts: [host("page", 21, ["control-plane", "worker"])] });
  expect(() => sourcesOf(twice, "page", false)).toThrow("write release/page or host/page");
  expect(sourcesOf(twice, "host/page", false)[0]!.script.text).toContain("journalctl");
  expect(() => sourcesOf(site, "paeg", false)).toThrow(
    /paeg is neither a release nor a host; .*page/,
  );
});

test("a line in JSON keeps its fields, and no line reaches the terminal with control characters", () => {
  const collected = {
    _time: "2026-03-04T05:06:07.25Z",
    _msg: "failed",
    _stream: "{}",
    "kubernetes.pod_name": "db-1",
    "kubernetes.container_name": "db",
    error: "disk full",
  };
  const entry = {
    __REALTIME_TIMESTAMP: "1000000",
    SYSLOG_IDENTIFIER: "cron",
    MESSAGE: [97, 27, 98, 10, 99],
  };
  const lines = [
    ...parseCollected(JSON.stringify(collected)),
    ...parseJournal(JSON.stringify(entry)),
  ];
  expect(lines.map(renderLine)).toEqual([
    '2026-03-04T05:06:07.250Z db-1/db failed error="disk full"',
    "1970-01-01T00:00:01.000Z cron a b\n1970-01-01T00:00:01.000Z cron c",
  ]);
});

/** @see kubernetes/design-proposals-archive, node/kubelet-cri-logging.md */
test.runIf(has("sshd"))(
  "rotated files and earlier containers are read, and each line only once",
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "croft-logs-"));
    afterFile(() => rmSync(folder, { recursive: true }));
    const row = (secondsAgo: number, text: string, tag = "F") =>
      `${new Date(Date.now() - secondsAgo * 1000).toISOString()} stdout ${tag} ${text}\n`;
    const [own, other] = ["web_page-1_uid/app", "webmail_mail-1_uid/app"].map((path) =>
      join(folder, path),
    );
    for (const path of [own, other]) mkdirSync(path!, { recursive: true });
    writeFileSync(
      `${own}/0.log.20260304-050607.gz`,
      gzipSync(row(7200, "too old") + row(90, "rotated")),
    );
    writeFileSync(`${own}/0.log`, row(60, "a long ", "P") + row(60, "line"));
    writeFileSync(`${own}/1.log`, row(30, "restarted"));
    writeFileSync(`${other}/0.log`, row(30, "another namespace"));

    const sshd = await Sshd.start();
    const { session } = openSession(sshd);
    const hosts: Reader = {
      probe: (_, { text, vars }) =>
        session.probe(sshd.access(), { text: `export TZ=UTC\n${text}`, vars: { ...vars, folder } }),
    };
    const reader = new LogReader(
      sourcesOf(site, "page", false)[0]!,
      { sinceSeconds: 3600, follow: true },
      hosts,
    );
    const next = async () =>
      (await reader.next(100)).map(({ source, message }) => `${source} ${message}`).sort();
    expect(await next()).toEqual([
      "page-1/app a long line",
      "page-1/app restarted",
      "page-1/app rotated",
    ]);
    appendFileSync(`${own}/1.log`, row(0, "new"));
    await expect.poll(next, { timeout: 20_000, interval: 500 }).toEqual(["page-1/app new"]);
    expect(await next()).toEqual([]);
  },
);
