/** What the hosts of a healthy site answer, and the report on a site that differs from it. */
import { planQuestions, type Report, reportOf } from "../../../commands/status/report";
import type { Answer } from "../../../provider/kind";
import { certifiedFor } from "../../support/certificate";
import { siteOf, stackDocument } from "../../support/stacks";

export const DAY = 86_400;
export const now = Math.floor(Date.now() / 1000);
export const ago = (seconds: number) => String(now - seconds);
export const inDays = (days: number) => new Date((now + days * DAY) * 1000).toUTCString();
export const PAGE = "https://files.home.internal/";

export const lab = siteOf(stackDocument("lab"));
export const whole = siteOf({
  ...stackDocument("lab"),
  classes: {
    gate: { architecture: "amd64", roles: ["load-balancer", "monitoring"] },
    node: { architecture: "amd64", roles: ["control-plane", "worker", "storage"] },
  },
  releases: {},
  monitoring: {},
  backups: { to: "/srv/home/backups" },
  web: { domain: "home.internal", certificates: "own", pages: { files: "http://192.0.2.5:5000" } },
});

export const told = (facts: Answer["facts"], rest: Partial<Answer> = {}): Answer => ({
  code: 0,
  stdout: "",
  stderr: "",
  facts,
  ...rest,
});
export const machine = (changes = {}) =>
  told({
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
  `Node||${name}||||${cordoned}|${JSON.stringify({ conditions: conditions(...types) })}`;
export const pod = (name: string, days: number, phase = "Running") =>
  `Pod|web|${name}|${inDays(-days)}||node3||${JSON.stringify({ phase, conditions: conditions("PodScheduled") })}`;
export const objects = (...more: string[]) =>
  told({ objects: [node("node1"), node("node2"), ...more].join("\n") });
export const ceph = (code: string, muted = false) =>
  told(
    {},
    {
      stdout: JSON.stringify({
        health: { checks: { [code]: { summary: { message: "1 osds down" }, muted } } },
        osdmap: { num_osds: 3, num_up_osds: 3 },
        pgmap: { bytes_used: 7, bytes_total: 100 },
      }),
    },
  );
export const page = (days: number, changes = {}) =>
  told({ code: "200", "start date": inDays(days - 90), "expire date": inDays(days), ...changes });
export const kubelet = (days: number) =>
  told({ certificates: `# kubelet\n${certifiedFor("node", -9, days).certificate}` });
export const alert = (alertname: string, state: string, summary = "it burns") =>
  told({
    body: JSON.stringify([
      { labels: { alertname, instance: "node3" }, annotations: { summary }, status: { state } },
    ]),
  });

export type Answers = Record<string, Answer | undefined>;
export const healthy: Answers = {
  hazards: told({}),
  machine: machine(),
  disks: told({ disks: df(40, "3%", "/") + df(40, "3%", "/") + df(60, "-", "/boot") }),
  smart: told({}),
  updates: told({ updates: "tzdata 1 2 other", listed: ago(DAY) }),
  restart: told({ restart: "" }),
  mesh: told({ reached: lab.hosts.map(({ meshAddress }) => meshAddress).join("\n") }),
  cluster: objects(node("node3")),
  etcd: told({ health: '{"health":"true","reason":""}' }),
  ceph: ceph("AUTH_INSECURE_KEYS_ALLOWED"),
  "/srv/home": told({ space: df(10, "100%", "/srv/home") }),
  [PAGE]: page(80),
  "page of visits": told({ code: "200" }),
  certificates: kubelet(300),
  backup: told({ since: ago(30 * DAY), newest: ago(8 * 3600) }),
  "dead mounts": told({ lost: "" }),
  claims: told({ claims: "", sizes: "" }),
  arp: told({ own: "", replies: "" }),
  misplaced: told({ misplaced: "" }),
  Prometheus: told({ body: "ready" }),
  Alertmanager: told({ body: "[]" }),
};

/** @param changes by host, or for "all" */
export function report(changes: Record<string, Answers> = {}, site = whole, silent: string[] = []) {
  const present = site.hosts.filter(({ state }) => state === "present");
  return reportOf({
    stack: "home",
    site,
    now: new Date(now * 1000),
    unheard: present
      .filter(({ name }) => silent.includes(name))
      .map((host) => ({ host, reason: "no answer", silent: true })),
    heard: present
      .filter(({ name }) => !silent.includes(name))
      .map((host) => {
        const all = { ...healthy, ...changes["all"], ...changes[host.name] };
        const answers = Object.fromEntries(
          Object.keys(planQuestions(site, host)).map((name) => [name, all[name]]),
        );
        return { host, answers, between: [now, now + 15] };
      }),
  });
}
export const problems = ({ attention }: Report) =>
  attention.map(({ subject, problem }) => `${subject}: ${problem}`);
