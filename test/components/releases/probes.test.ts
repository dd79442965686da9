/**
 * The fields of probes. What the kubelet does with them is shown in
 * test/lab/applications/hung-applications.test.ts.
 */
import { expect, test } from "vitest";
import { renderContextOf } from "#components/releases/artifacts";
import { planContainers } from "#components/releases/containers/containers";
import { renderProbes } from "#components/releases/render/probes";
import type { ContainerConfig } from "#components/releases/schema/container";
import { everyArtifact } from "../../support/artifacts";
import { chartInventory } from "../../support/charts";
import { siteOf } from "../../support/stacks";

const site = siteOf(chartInventory({ app: { image: "a:1" } }));
const probesOf = (fields: ContainerConfig, pagePorts: number[] = []) =>
  renderProbes(
    planContainers(
      { app: { image: "a:1", ports: ["53/udp", 81], ...fields } },
      () => pagePorts,
    )[0]!,
    renderContextOf(site, everyArtifact(site)),
  );

test.each([
  [83, [82], 83],
  [undefined, [82], 82],
  [undefined, [], 81],
])(
  "an HTTP check with the port %s and the pages %j asks port %i, and restarts nothing",
  (written, pagePorts, port) =>
    expect(probesOf({ healthcheck: { path: "/up", port: written } }, pagePorts)).toEqual({
      readinessProbe: { httpGet: { path: "/up", port }, periodSeconds: 10, timeoutSeconds: 30 },
    }),
);

// Broken by: a startup probe that gives up, or a restart before the check has failed for the whole
// time.
test.each([
  ["30s", 2],
  ["45s", 3],
  ["2m", 5],
])(
  "`liveness: %s` takes %i failures, after a start of any length",
  (liveness, failureThreshold) => {
    const check = { exec: { command: ["ls"] }, timeoutSeconds: 30 };
    expect(probesOf({ healthcheck: ["ls"], liveness })).toEqual({
      readinessProbe: { ...check, periodSeconds: 10 },
      startupProbe: { ...check, periodSeconds: 10, failureThreshold: 2147483647 },
      livenessProbe: { ...check, periodSeconds: 30, failureThreshold },
    });
  },
);

test("a sidecar's pod waits for its HTTP check, and `liveness` does not change its start", () =>
  expect(
    probesOf({ sidecar: true, healthcheck: { path: "/up" }, liveness: "1m" })["startupProbe"],
  ).toEqual({
    httpGet: { path: "/up", port: 81 },
    periodSeconds: 2,
    timeoutSeconds: 30,
    failureThreshold: 150,
  }));
