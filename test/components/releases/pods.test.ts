/**
 * Limits, start order and the settings of a whole pod. That they take effect is shown in
 * test/lab/applications/container-fields.test.ts.
 */
import { describe, expect, test } from "vitest";
import { everyArtifact } from "../../support/artifacts";
import { has } from "../../support/prerequisites";
import { siteOf, stackDocument } from "../../support/stacks";
import { pod, renderedChart } from "../support/rendered-chart";

const image = "mariadb:11.8";
const siteWith = (wiki: object) => siteOf({ ...stackDocument("lab"), releases: { wiki } });
const rendered = (wiki: object) => renderedChart(siteWith(wiki));
const spec = "spec.template.spec";

describe.runIf(has("helm"))("the chart", () => {
  test.each([
    [{}, { requests: { memory: "16Mi" }, limits: { memory: "1Gi" } }],
    [{ memoryRequest: "512Mi" }, { requests: { memory: "512Mi" }, limits: { memory: "1Gi" } }],
    [{ memory: "unlimited" }, { requests: { memory: "16Mi" } }],
    [
      { memory: "unlimited", cpu: 1.5 },
      { requests: { memory: "16Mi", cpu: "10m" }, limits: { cpu: "1500m" } },
    ],
    [
      { memory: "2Gi", cpu: "2000m" },
      { requests: { memory: "16Mi", cpu: "10m" }, limits: { memory: "2Gi", cpu: "2" } },
    ],
  ])("%j are the resources %j", (fields, resources) =>
    expect(rendered({ image, ...fields })["Deployment wiki"]).toHaveProperty(
      `${spec}.containers.0.resources`,
      resources,
    ),
  );

  test.each([
    ["post", "hostname"],
    ["post.example.org", "hostnameOverride"],
  ])("the hostname %s is the pod's %s", (hostname, field) =>
    expect(rendered({ image, hostname })["Deployment wiki"]).toMatchObject(
      pod({ [field]: hostname }),
    ),
  );

  test("`healthcheck: none` leaves no probe", () =>
    expect(JSON.stringify(rendered({ image, ports: [80], healthcheck: "none" }))).not.toContain(
      "Probe",
    ));

  test("the sysctls of a pod's containers are set together, and only that step is privileged", () => {
    const { "Deployment vpn": deployment } = rendered({
      programs: {
        app: { image, network: "vpn", sysctls: { "kernel.sem": "250 32000 32 128" } },
        vpn: { image, sysctls: { "net.ipv4.ip_forward": 0 } },
      },
    });
    const args = ["kernel.sem", "250 32000 32 128", "net.ipv4.ip_forward", "0"];
    expect(deployment).toMatchObject(
      pod({ initContainers: [{ args, securityContext: { privileged: true } }] }),
    );
    expect(JSON.stringify(deployment).match(/privileged/g)).toHaveLength(1);
  });

  test("an init container runs in its main container's pod, and has no Service", () => {
    const objects = rendered({
      programs: { app: { image, ports: [80] }, migrate: { image, runBefore: "app" } },
    });
    expect(Object.keys(objects)).toEqual(["Service app", "Deployment app"]);
    expect(objects["Deployment app"]).toMatchObject(
      pod({ initContainers: [{ name: "migrate" }], containers: [{ name: "app" }] }),
    );
  });

  test("a sidecar starts after its own init containers, and before those of the others", () => {
    const objects = rendered({
      programs: {
        app: { image, network: "vpn" },
        fetch: { image, runBefore: "app" },
        keys: { image, runBefore: "vpn" },
        vpn: { image, sidecar: true, ports: [80], healthcheck: ["tunnel"] },
      },
    });
    const vpn = {
      name: "vpn",
      restartPolicy: "Always",
      startupProbe: { exec: { command: ["tunnel"] } },
    };
    expect(objects["Deployment vpn"]).toMatchObject(
      pod({
        initContainers: [{ name: "keys" }, vpn, { name: "fetch" }],
        containers: [{ name: "app" }],
      }),
    );
    expect(objects["Service vpn"]).toHaveProperty("spec.ports.0.port", 80);
  });

  // Broken by: waiting for its port, which the container that has not started yet may be serving.
  test("a sidecar without a health check waits for that of its image, and never for a port", () => {
    const site = siteWith({
      programs: { app: { image, network: "vpn" }, vpn: { image, sidecar: true, ports: [80] } },
    });
    const sources = everyArtifact(site);
    const lock = sources.lock.map((row) => ({ ...row, volumes: [], healthcheck: ["own"] }));
    const probe = `${spec}.initContainers.0.startupProbe`;
    expect(renderedChart(site)["Deployment vpn"]).not.toHaveProperty(probe);
    expect(renderedChart(site, {}, { ...sources, lock })["Deployment vpn"]).toHaveProperty(
      `${probe}.exec.command`,
      ["own"],
    );
  });
});
