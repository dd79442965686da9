/**
 * Monitoring: what is scraped, and what each host gets for it. That the daemons understand their
 * options and files is shown in test/lab/operation/monitoring.test.ts.
 */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { planHost } from "#components/host/plan";
import { renderBalancer } from "#components/loadbalancer/render";
import { planJobs, planProbes } from "#components/addons/monitoring/plan";
import { daemonsOf } from "#components/addons/monitoring/daemons";
import { renderAlertmanager } from "#components/addons/monitoring/receivers";
import { renderPrometheus } from "#components/addons/monitoring/render";
import type { Monitoring } from "#components/addons/monitoring/schema";
import { layers } from "#components/layers";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf, secretsOf } from "#test/support/datacentre";
import { ancestors } from "#test/support/graph";
import { record } from "#test/support/record";
import { host, smallSite } from "#test/support/site";

const watch = host("watch", 31, ["monitoring"]);
const monitoring = { keep: "12w", webhook: "https://ntfy.example.org/home", grafana: false };
const site = smallSite({ hosts: [...smallSite().hosts, watch], monitoring });
const [, , node1] = site.hosts;

test("every host and daemon of the site is scraped, at its mesh address", () => {
  const targets = Object.fromEntries(planJobs(site).map((job) => [job.name, job.targets]));
  expect(targets).toEqual({
    host: {
      gate1: "10.9.8.11:9100",
      gate2: "10.9.8.12:9100",
      node1: "10.9.8.21:9100",
      node2: "10.9.8.22:9100",
      watch: "10.9.8.31:9100",
    },
    balancer: { gate1: "10.9.8.11:8405", gate2: "10.9.8.12:8405" },
    etcd: { node1: "10.9.8.21:2381", node2: "10.9.8.22:2381" },
    api: { node1: "10.9.8.21:6443", node2: "10.9.8.22:6443" },
    kubelet: { node1: "10.9.8.21:10250", node2: "10.9.8.22:10250" },
    pods: { watch: "10.9.8.31:9102" },
    prometheus: { watch: "10.9.8.31:9090" },
    alertmanager: { watch: "10.9.8.31:9093" },
  });
});

test("Ceph is scraped through the hosts of its managers, which answer in the mesh only", () => {
  const hosts = ["a", "b", "c"].map((name, n) => host(name, 41 + n, ["storage"]));
  const filesystem = { name: "home", mountPoint: "/srv/home", directories: {}, peers: [] };
  const storage = { version: "20.2.4", replicas: 3, erase: [], filesystem };
  const stored = smallSite({ hosts: [...hosts, watch], monitoring, storage });
  const { targets } = planJobs(stored).find(({ name }) => name === "ceph")!;
  expect(targets).toEqual({ a: "10.9.8.41:9283", b: "10.9.8.42:9283" });
  const relays = stored.hosts.map((host) =>
    daemonsOf(stored, host).filter(({ name }) => name === "croft-ceph-metrics"),
  );
  expect(relays.map(({ length }) => length)).toEqual([1, 1, 0, 0]);
  expect(relays[0]![0]!.unitText).toContain("TCP4-LISTEN:9283,bind=10.9.8.41,");
  expect(planHost(layers, stored, hosts[0]!).packages).toContain("socat");
});

test("a neighbour that exposes metrics is scraped like a host", () => {
  const neighbours = [
    { name: "nas", address: "192.0.2.5", exporter: 9100 },
    { name: "router", address: "192.0.2.1" },
  ];
  const [hosts] = planJobs({ ...site, neighbours });
  expect(Object.entries(hosts!.targets).at(-1)).toEqual(["nas", "192.0.2.5:9100"]);
});

test("certificates are probed where they are used", () => {
  const [release] = smallSite().releases;
  const { expose, ...wiki } = release!;
  expect(expose).not.toBe(undefined);
  const page = { name: "wiki", service: "wiki", port: 80 };
  const withApp = {
    ...site,
    web: { domain: "home.internal" },
    releases: [{ ...wiki, pages: [page] }],
  };
  expect(planProbes(withApp).map(({ parameters }) => parameters)).toEqual([
    { module: "tls", target: "10.9.8.21:6443" },
    { module: "tls", target: "10.9.8.22:6443" },
    { module: "page", target: "https://10.9.8.11:443/", hostname: "wiki.home.internal" },
    { module: "page", target: "https://10.9.8.12:443/", hostname: "wiki.home.internal" },
  ]);
});

test("the web app on port 80 is probed through both balancers, under its release's name", () => {
  const instance = site.releases[0]!.name;
  expect(planProbes(site).slice(2)).toEqual([
    { instance, through: "gate1", parameters: { module: "page", target: "http://10.9.8.11:80/" } },
    { instance, through: "gate2", parameters: { module: "page", target: "http://10.9.8.12:80/" } },
  ]);
});

test("Prometheus names its targets after their hosts, and sends alerts to the Alertmanager beside it", () => {
  const job = { name: "balancer" as const, targets: { gate1: "10.9.8.11:8405" } };
  const parameters = { module: "tls", target: "10.9.8.21:6443" };
  const probe = { instance: "node1", parameters };
  expect(parse(renderPrometheus([job], [probe], watch, ["/alerts.yml"]))).toMatchObject({
    alerting: { alertmanagers: [{ static_configs: [{ targets: ["10.9.8.31:9093"] }] }] },
    scrape_configs: [
      {
        job_name: "balancer",
        static_configs: [{ targets: ["10.9.8.11:8405"], labels: { instance: "gate1" } }],
      },
      {
        job_name: "certificate",
        metrics_path: "/probe",
        static_configs: [
          {
            targets: ["10.9.8.31:9115"],
            labels: {
              instance: "node1",
              __param_module: "tls",
              __param_target: "10.9.8.21:6443",
            },
          },
        ],
      },
    ],
  });
});

test("alerts go to the webhook, if there is one", () => {
  const receivers = (of: Monitoring) =>
    (parse(renderAlertmanager(of)) as { receivers: unknown }).receivers;
  expect(receivers(monitoring)).toEqual([
    { name: "home", webhook_configs: [{ url: "https://ntfy.example.org/home" }] },
  ]);
  expect(receivers({ keep: "1d", grafana: false })).toEqual([{ name: "home" }]);
});

// Broken by: packages without these files, which start their daemons on all addresses.
test("no daemon listens outside the mesh, from its first start on", () => {
  const addresses = (name: string) =>
    Object.entries(
      planHost(
        layers,
        site,
        site.hosts.find((host) => host.name === name)!,
      ).files,
    )
      .filter(([path]) => path.startsWith("/etc/default/prometheus"))
      .map(([path, text]) => `${path} ${/--web.listen-address=([^ "]+)/.exec(text)?.[1]}`);
  expect(addresses("node1")).toEqual(["/etc/default/prometheus-node-exporter 10.9.8.21:9100"]);
  expect(addresses("watch")).toEqual([
    "/etc/default/prometheus-node-exporter 10.9.8.31:9100",
    "/etc/default/prometheus 10.9.8.31:9090",
    "/etc/default/prometheus-blackbox-exporter 10.9.8.31:9115",
    "/etc/default/prometheus-alertmanager 10.9.8.31:9093",
  ]);
  expect(planHost(layers, site, node1!).packages).toContain("prometheus-node-exporter");
  expect(renderBalancer([], "10.9.8.11:8405")).toContain("bind 10.9.8.11:8405 transparent\n");
});

// Broken by: anything new on a site that has had the role for long.
test("without a `monitoring` section, the role changes nothing", () => {
  const { hosts } = site;
  const before = smallSite({ hosts });
  const plain = smallSite({ hosts: [...smallSite().hosts, { ...watch, roles: [] }] });
  const files = (of: typeof site, n: number) => planHost(layers, of, of.hosts[n]!).files;
  expect(files(before, 4)).toEqual(files(plain, 4));
  expect(planHost(layers, before, watch).packages).toEqual(
    planHost(layers, plain, plain.hosts[4]!).packages,
  );
});

test("children, and the output", async () => {
  const program = () => datacentreOf("small", { site, artifacts: everyArtifact() }).outputs;
  const recording = await record(program);
  const { resources, outputs } = recording;
  const services = resources.filter((r) => r.parent === "croft:monitoring:Monitoring monitoring");
  expect(services.map((r) => `${r.type} ${r.name}`).sort()).toEqual([
    "croft:host:Service monitoring-gate1.prometheus-node-exporter",
    "croft:host:Service monitoring-gate2.prometheus-node-exporter",
    "croft:host:Service monitoring-node1.croft-etcd-metrics",
    "croft:host:Service monitoring-node1.prometheus-node-exporter",
    "croft:host:Service monitoring-node2.croft-etcd-metrics",
    "croft:host:Service monitoring-node2.prometheus-node-exporter",
    "croft:host:Service monitoring-watch.prometheus",
    "croft:host:Service monitoring-watch.prometheus-alertmanager",
    "croft:host:Service monitoring-watch.prometheus-blackbox-exporter",
    "croft:host:Service monitoring-watch.prometheus-node-exporter",
    "croft:monitoring:ClusterReader monitoring-kubernetes",
  ]);
  expect(recording.lookUp("croft:host:File", "monitoring-kubernetes-watch").secrets).toEqual([
    "content",
  ]);
  expect(
    recording.lookUp("croft:kubernetes:Addon", "monitoring-kubernetes").inputs["order"],
  ).toEqual(["ClusterRole croft-monitoring", "ClusterRoleBinding croft-monitoring"]);
  expect(outputs["prometheus"]).toBe("http://10.9.8.31:9090/");
  // Broken by: a service that does not wait for the mesh. It would have no address to listen on.
  const before = ancestors(resources).get("croft:host:Service monitoring-watch.prometheus");
  expect([...before!]).toEqual(
    expect.arrayContaining([
      "croft:host:Packages watch",
      "croft:mesh:MeshRoutes mesh-watch",
      // Broken by: a start without the certificate, after which Prometheus leaves the cluster out.
      "croft:host:File monitoring-kubernetes-watch",
    ]),
  );
});

const shown = { ...site, monitoring: { ...monitoring, grafana: true } };
const grafanaOf = (password?: string) =>
  record(() => {
    const secrets = secretsOf({ grafanaPassword: password });
    return datacentreOf("small", { site: shown, artifacts: everyArtifact(), secrets }).outputs;
  });

test("Grafana comes from its own source, whose key is pinned, and comes with the site's dashboards", async () => {
  const recording = await grafanaOf("correct horse");
  const parent = "croft:monitoring:Grafana monitoring-grafana";
  const children = recording.resources.filter((r) => r.parent === parent);
  expect(children.map((r) => `${r.type} ${r.name}`).sort()).toEqual([
    "croft:host:File monitoring-grafana",
    "croft:host:Files monitoring-grafana",
    "croft:host:Packages monitoring-grafana",
    "croft:host:Service monitoring-grafana",
    "croft:monitoring:PackageSource monitoring-grafana",
  ]);
  const file = recording.lookUp("croft:host:File", "monitoring-grafana");
  expect([file.secrets, file.inputs["mode"]]).toEqual([["content"], "0640"]);
  const service = recording.lookUp("croft:host:Service", "monitoring-grafana");
  expect(JSON.stringify(service.inputs)).not.toContain("correct horse");
  expect(recording.outputs["grafana"]).toBe("http://192.0.2.31:3000/");
});

test("without a password there is no Grafana", async () => {
  await expect(grafanaOf()).rejects.toThrow(
    /monitoring.grafana: there is no password .* run `npx croft secret set grafanaPassword`/,
  );
});
