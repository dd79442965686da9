/** What the hosts of a healthy site answer, and the report on a site that differs from it. */
import { planQuestions, type Report, reportOf } from "#commands/status/report";
import type { Survey } from "#components/common/health-topic";
import type { Answer } from "#provider/kind";
import { documents } from "../../components/storage/golden-cluster";
import { certifiedFor } from "../../support/certificate";
import { siteOf, stackDocument } from "../../support/stacks";

export const DAY = 86_400;
export const now = Math.floor(Date.now() / 1000);
export const ago = (seconds: number) => String(now - seconds);
export const inDays = (days: number) => new Date((now + days * DAY) * 1000).toUTCString();
export const WEB_APP = "https://files.home.internal/";

export const lab = siteOf(stackDocument("lab"));
export const monitoredLab = {
  ...stackDocument("lab"),
  classes: {
    gate: { architecture: "amd64", roles: ["load-balancer", "monitoring"] },
    node: { architecture: "amd64", roles: ["control-plane", "worker", "storage"] },
  },
  monitoring: { alerts: { webhook: "https://ntfy.example.org/home" } },
};

export const fullSite = siteOf({
  ...monitoredLab,
  releases: {},
  backups: { to: "/srv/home/backups" },
  web: {
    domain: "home.internal",
    certificates: "own",
    startPage: false,
    pages: { files: "http://192.0.2.5:5000" },
  },
});

/** Each repository has a backup of its host. @param others further archives in that of node1 */
export function repositories(others: readonly string[] = [], facts = {}): Answer {
  const names = lab.hosts.map(({ name }) => name);
  const catalogOf = (host: string) =>
    [`${host}-1`, ...(host === "node1" ? others : [])]
      .map((name) => `${new Date((now - 8 * 3600) * 1000).toISOString()} ${name}\n`)
      .join("");
  const catalogs = Object.fromEntries(names.map((host) => [`archives:${host}`, catalogOf(host)]));
  return answer({ names: names.join("\n"), ...catalogs, ...facts });
}

export const answer = (facts: Answer["facts"], rest: Partial<Answer> = {}): Answer => ({
  code: 0,
  stdout: "",
  stderr: "",
  facts,
  ...rest,
});
export const machine = (changes = {}) =>
  answer({
    now: ago(0),
    uptime: "7200.5",
    load: "0.42",
    memory: "MemTotal:        4194304 kB\nMemFree:  1 kB\nMemAvailable:    3145728 kB\n",
    clock: "C0000201,192.0.2.1,3,1.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,64.0,Normal",
    temperatures: "41000\n52400",
    ...changes,
  });
export const df = (used: number, inodes: string, place: string) =>
  `Used Avail IUse% Mounted on\n${used * 2 ** 30} ${(100 - used) * 2 ** 30}  ${inodes} ${place}\n`;
export const conditions = (...types: string[]) => types.map((type) => ({ type, status: "True" }));
export const node = (name: string, types = ["Ready"], cordoned = "") =>
  `Node||${name}||||${cordoned}|||${JSON.stringify({ conditions: conditions(...types) })}`;
export const pod = (name: string, days: number, phase = "Running", owner = "") =>
  `Pod|web|${name}|${inDays(-days)}||node3||${owner}|app-|${JSON.stringify({ phase, conditions: conditions("PodScheduled") })}`;
/** A ready pod of a Deployment. */
export const podOf = (namespace: string, name: string, status = {}) =>
  `Pod|${namespace}|${name}-5d9c-x|||node3||ReplicaSet|${name}-5d9c-|${JSON.stringify({ conditions: conditions("Ready"), ...status })}`;
export const objects = (...more: string[]) =>
  answer({ objects: [node("node1"), node("node2"), ...more].join("\n") });
/** A real cluster's documents, with one health check. */
export const ceph = (code: string, muted = false, more: object = {}) => {
  const health = {
    status: "HEALTH_WARN",
    checks: { [code]: { summary: { message: "1 osds down" }, muted } },
  };
  const status = { ...documents.status, health, pgmap: { bytes_used: 7, bytes_total: 100 } };
  return answer({}, { stdout: JSON.stringify({ ...documents, status, ...more }) });
};
export const services = (changes = {}) =>
  answer({ inactive: "", failed: "", pod_network: "up", ...changes });
/** The fact of one request for a web app. */
export const response = (fields: Record<string, string | number>) =>
  Object.entries({
    code: 200,
    "bytes sent": 80,
    "sent at": 0.1,
    "ended at": 0.2,
    exit: 23,
    ...fields,
  })
    .map(([name, value]) => `${name}: ${value}`)
    .join("\n");
export const page = (days: number, changes = {}) =>
  answer({
    [WEB_APP]: response({
      "start date": inDays(days - 90),
      "expire date": inDays(days),
      ...changes,
    }),
  });
export const kubelet = (days: number) =>
  answer({ certificates: `# kubelet\n${certifiedFor("node", -9, days).certificate}` });
export const failedNotifications = (...integrations: string[]) =>
  answer({
    body: JSON.stringify({
      data: { result: integrations.map((integration) => ({ metric: { integration } })) },
    }),
  });

export const alert = (alertname: string, state: string, summary = "it burns") =>
  answer({
    body: JSON.stringify([
      { labels: { alertname, instance: "node3" }, annotations: { summary }, status: { state } },
    ]),
  });

export type Answers = Record<string, Answer | undefined>;
export const healthy: Answers = {
  hazards: answer({}),
  machine: machine(),
  disks: answer({ disks: df(40, "3%", "/") + df(40, "3%", "/") + df(60, "-", "/boot") }),
  smart: answer({}),
  updates: answer({ updates: "tzdata 1 2 other", listed: ago(DAY) }),
  restart: answer({ restart: "" }),
  mesh: answer({ reached: lab.hosts.map(({ meshAddress }) => meshAddress).join("\n") }),
  cluster: objects(node("node3")),
  leases: answer({ leases: '{"items":[]}' }),
  evictions: answer({ evictions: "" }),
  revisions: answer({}),
  foreignIngresses: answer({ foreign_ingresses: '{"items":[]}' }),
  services: services(),
  api: answer({ ready: "yes" }),
  etcd: answer({ health: '{"health":"true","reason":""}' }),
  ceph: ceph("AUTH_INSECURE_KEYS_ALLOWED"),
  "/srv/home": answer({ space: df(10, "100%", "/srv/home") }),
  "web apps": answer({ ...page(80).facts, "http://10.77.0.10/": response({}) }),
  ingresses: answer({}),
  certificates: kubelet(300),
  backupDisk: answer({}),
  repositories: repositories(),
  backup: answer({ since: ago(30 * DAY), newest: ago(8 * 3600) }),
  "dead mounts": answer({ lost: "" }),
  claims: answer({ claims: "", sizes: "" }),
  local: answer({}),
  leftovers: answer({}),
  "claim sizes": answer({}),
  unmounted: answer({}),
  arp: answer({ own: "", replies: "" }),
  unwritable: answer({}),
  unkept: answer({}),
  enforcer: answer({ problems: "" }),
  Prometheus: answer({ body: "ready" }),
  Alertmanager: answer({ body: "[]" }),
  "failing notifications": failedNotifications(),
  "failed notifications": failedNotifications(),
};

/** @param changes by host, or for "all" */
export function surveyOf(
  changes: Record<string, Answers> = {},
  site = fullSite,
  silent: string[] = [],
): Survey {
  const present = site.hosts.filter(({ state }) => state === "present");
  return {
    stack: "home",
    site,
    now: new Date(now * 1000),
    unreachable: present
      .filter(({ name }) => silent.includes(name))
      .map((host) => ({ host, reason: "no answer", silent: true })),
    answered: present
      .filter(({ name }) => !silent.includes(name))
      .map((host) => {
        const all = { ...healthy, ...changes["all"], ...changes[host.name] };
        const answers = Object.fromEntries(
          Object.keys(planQuestions(site, host)).map((name) => [name, all[name]]),
        );
        return { host, answers, between: [now, now + 15] };
      }),
  };
}

export const report = (...args: Parameters<typeof surveyOf>) => reportOf(surveyOf(...args));

export const problems = ({ attention }: Report) =>
  attention.map(({ subject, problem }) => `${subject}: ${problem}`);
