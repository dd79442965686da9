/**
 * What a drill starts. That its firewall works is shown in test/lab/upgrades/application-upgrades.
 */
import { expect, test } from "vitest";
import { planCopy, refusalOf } from "#commands/drill/plan";
import { renderCopy } from "#commands/drill/render";
import { renderContextOf } from "#components/releases/artifacts";
import { renderContainers } from "#components/releases/render";
import type { Site } from "#inventory/site";
import { renderedChart } from "../../components/support/rendered-chart";
import { everyArtifact } from "../../support/artifacts";
import { has } from "../../support/prerequisites";
import { smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

const image = "mariadb:11.8";
const siteWith = (wiki: object) => siteOf({ ...stackDocument("lab"), releases: { wiki } });

interface Spec {
  readonly initContainers: readonly { name: string }[];
  readonly containers: readonly { securityContext: object; volumeMounts: object[] }[];
  readonly volumes: readonly { name: string; hostPath?: object }[];
}

function objectsOf(site: Site, folders: string[] = []) {
  const around = renderContextOf(site, everyArtifact(site));
  const values = renderContainers(site.releases[0]!.programs!, around);
  const objects = renderCopy({
    ...{ release: "wiki", namespace: "drill--wiki", values, shell: around.shell },
    ...{ secrets: { password: "sesame" }, logins: undefined, folders },
  }) as { kind: string; metadata: { name: string }; spec: Spec; data?: object }[];
  return Object.fromEntries(
    objects.map((object) => [`${object.kind} ${object.metadata.name}`, object]),
  );
}

test("a copy does not request the memory of its original a second time", () => {
  const copyOf = (fields: object) =>
    objectsOf(siteOf({ ...stackDocument("lab"), releases: { wiki: { image: "a:1", ...fields } } }));
  expect(copyOf({ memoryRequest: "1Gi" })).toEqual(copyOf({}));
});

test("a copy has no device, host network, port, socket or writable `path`, and nothing starts before its firewall", () => {
  const volumes = {
    "/data": { size: "1Gi", local: true },
    "/new": "2Gi",
    "/uploads": { path: "/srv/uploads" },
    "/films": { path: "/srv/home/films", readOnly: true },
    "/docker.sock": { path: "/var/run/docker.sock", readOnly: true },
  };
  const site = siteWith({
    programs: {
      app: { image, host: "node2", network: "host", devices: ["/dev/dri"], ports: [8123], volumes },
      idle: { image, replicas: 0 },
    },
    expose: { service: "app", port: 8124, servicePort: 8123 },
  });
  const { copy, notes } = planCopy(site, site.releases[0]!, new Map([["app-data", "/srv/copy"]]));
  expect(notes).toEqual([
    "app runs without /var/run/docker.sock.",
    "app has an empty folder at /new, which is not restored.",
    "app has an empty folder at /uploads, which is not restored.",
    "app runs without its devices.",
    "app runs without the host's network.",
    "Not started: idle.",
  ]);
  const objects = objectsOf({ ...site, releases: [copy] }, ["/srv/copy"]);
  expect(Object.keys(objects)).toEqual([
    "Namespace drill--wiki",
    "ServiceAccount default",
    "Service app",
    "Pod app",
  ]);
  expect(JSON.stringify(objects)).not.toMatch(
    /hostNetwork|[hH]ostPort|nodePort|privileged|persistentVolumeClaim|\/srv\/uploads|croft-local/,
  );
  const { spec } = objects["Pod app"]!;
  expect(spec).toMatchObject({
    nodeSelector: { "kubernetes.io/hostname": "node2" },
    automountServiceAccountToken: false,
  });
  expect(spec.initContainers[0]!.name).toBe("isolate--pod");
  expect(spec.containers[0]!.securityContext).toEqual({ capabilities: { drop: ["NET_RAW"] } });
  expect(spec.containers[0]!.volumeMounts).toContainEqual({
    ...{ name: expect.any(String) as string, mountPath: "/films" },
    ...{ readOnly: true, recursiveReadOnly: "Enabled" },
  });
  expect(spec.volumes.map(({ hostPath }) => hostPath)).toContainEqual({
    path: "/srv/copy",
    type: "Directory",
  });
});

test("a chart, and a container that could remove its firewall, are refused", () => {
  const withCapabilities = (...add: string[]) =>
    refusalOf(siteWith({ image, capabilities: { add } }).releases[0]!);
  expect(refusalOf(smallSite().releases[0]!)).toMatch(/^page cannot be isolated, since a chart/);
  expect(withCapabilities("CHOWN", "NET_ADMIN")).toMatch(
    /^wiki cannot be isolated: wiki has NET_ADMIN in `capabilities.add`/,
  );
  expect(withCapabilities("CHOWN", "NET_RAW")).toBeUndefined();
});

// Broken by: a new field in the chart's template that the drill does not have.
test.runIf(has("helm"))("apart from its firewall, a pod is the one that the chart makes", () => {
  const site = siteWith({
    secrets: { password: "generated" },
    programs: {
      vpn: {
        ...{
          image,
          host: "node1",
          hostname: "vpn",
          sidecar: true,
          healthcheck: ["true"],
          cpu: 0.5,
          memory: "unlimited",
        },
        sysctls: { "net.ipv4.ip_forward": 0 },
      },
      app: {
        ...{
          image,
          network: "vpn",
          user: 1000,
          ports: [80],
          command: ["$(HOME)"],
          tmpfs: { "/cache": "8Mi" },
        },
        environment: { PLAIN: "a", EMPTY: "", PASSWORD: "$(secret:password)" },
        files: { "/etc/app": "word=$(secret:password)" },
        volumes: { "/data": { path: "/srv/copy" } },
      },
      migrate: { image, runBefore: "app" },
    },
  });
  const chart = renderedChart(site, { secrets: { password: "sesame" } });
  const objects = objectsOf(site);
  const { spec } = objects["Pod vpn"]!;
  expect({
    ...spec,
    initContainers: spec.initContainers.slice(1),
    volumes: spec.volumes.slice(1),
  }).toEqual({
    ...(chart["Deployment vpn"]!["spec"] as { template: { spec: object } }).template.spec,
    activeDeadlineSeconds: 10800,
    terminationGracePeriodSeconds: 1,
  });
  for (const name of ["Secret app-environment", "Secret app-files"])
    expect(objects[name]!.data).toEqual(chart[name]!["data"]);
});
