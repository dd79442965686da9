/**
 * What was added to the containers of a release from images, with Croft's own chart, Helm and a
 * real API server. No pod runs.
 */
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { HttpsApi } from "../../components/kubernetes/live/api/https";
import { credentialsOf } from "../../components/kubernetes/live/api/kubeconfig";
import { renderContextOf } from "../../components/releases/artifacts";
import { kind } from "../../components/releases/kinds/release-objects/kind";
import { renderContainers } from "../../components/releases/render";
import { imagesOf } from "../../components/releases/upgrade/versions";
import { FakeSession } from "../components/kubernetes/fake-session";
import { everyArtifact } from "../support/artifacts";
import { chartInventory } from "../support/charts";
import { has } from "../support/prerequisites";
import { siteOf } from "../support/stacks";
import { at, ReleaseSite } from "./support/release-site";

const image = "mariadb:11.8";
const cronJob = "/apis/batch/v1/namespaces/web/cronjobs/tidy";
const inPod = "Deployment web/hi spec.template.spec";
const command = ["sleep", "infinity"];
const addedCommand = '["sleep","infinity"], not released';
const pod = (spec: object) => ({ spec: { template: { spec } } });
const container = (fields: object) => pod({ containers: [{ name: "hi", ...fields }] });

function declared(fields: object = {}) {
  const programs = {
    hi: {
      image,
      ports: [80],
      environment: { A: "1", EMPTY: "" },
      files: { "/etc/motd": "hi" },
      ...fields,
    },
    migrate: { image, runBefore: "hi" },
    tidy: { image, schedule: "@daily" },
  };
  const site = siteOf(chartInventory({ hi: { namespace: "web", programs } }));
  const values = renderContainers(
    site.releases[0]!.programs!,
    renderContextOf(site, everyArtifact(site)),
  );
  return { values, versions: imagesOf(values) };
}

describe.runIf(has("controlPlane"))("the containers of a release from images", () => {
  let site: ReleaseSite;
  let api: HttpsApi;
  const first = declared();

  beforeAll(async () => {
    site = await ReleaseSite.start();
    api = new HttpsApi(credentialsOf(site.inputs.kubeconfig));
  });
  afterEach(() => site.uninstall());
  afterAll(async () => {
    api?.close();
    await site?.stop();
  });

  function helm({ values } = first, ...flags: string[]) {
    const given = Object.entries(values).map(
      ([key, value]) => `--set-json=${key}=${JSON.stringify(value)}`,
    );
    site.helm(
      "upgrade",
      "--install",
      "--create-namespace",
      "hi",
      "charts/programs",
      ...given,
      ...flags,
    );
  }

  /** The request of `kubectl patch`. */
  const patch = (body: object, path = at.deployment) =>
    api.request({
      method: "PATCH",
      path: `${path}?fieldManager=kubectl-patch`,
      type: "application/strategic-merge-patch+json",
      body,
    });
  const specOf = async (path = at.deployment) => (await site.plane.request("GET", path))["spec"];
  const update = (next = first) =>
    kind.update(new FakeSession({}), { ...site.inputs, ...first }, { ...site.inputs, ...next }, [
      "differences",
    ]);

  // Broken by: comparing with the manifest, which lacks the API's defaults and its form of a
  // quantity.
  test("what Helm has installed or patched is no drift", async () => {
    const more = declared({
      healthcheck: { path: "/health" },
      liveness: "2m",
      memoryRequest: "1024Mi",
      cpu: 1,
      user: 1000,
      environment: { A: "", B: "2" },
      tmpfs: { "/tmp": "8Mi" },
    });
    for (const revision of [first, more, first]) {
      helm(revision);
      expect(await site.seen(revision)).toEqual({});
    }
  });

  test("additions to containers are shown without the values of variables and reverted, and all others stay", async () => {
    helm();
    const annotations = { "kubectl.kubernetes.io/restartedAt": "today" };
    await patch({ spec: { minReadySeconds: 5, template: { metadata: { annotations } } } });
    await patch(
      pod({
        containers: [{ name: "debug", image, command }],
        volumes: [{ name: "scratch", emptyDir: {} }],
      }),
    );
    expect(await site.seen(first)).toEqual({});
    const before = [await specOf(), await specOf(cronJob)];

    await patch(
      container({
        command,
        env: [{ name: "TOKEN", value: "sesame" }],
        resources: { limits: { cpu: "1" } },
        volumeMounts: [{ name: "scratch", mountPath: "/scratch" }],
      }),
    );
    await patch(pod({ initContainers: [{ name: "migrate", command }] }));
    await patch({ spec: { replicas: 0 } });
    await patch(
      { spec: { jobTemplate: pod({ containers: [{ name: "tidy", command }] }) } },
      cronJob,
    );
    const edited = await specOf();
    expect(await site.seen(first)).toEqual({
      "Deployment web/hi spec.replicas": "0, released as 1",
      [`${inPod}.containers[hi].command`]: addedCommand,
      [`${inPod}.containers[hi].env[TOKEN]`]: '{"name":"TOKEN"}, not released',
      [`${inPod}.containers[hi].resources.limits.cpu`]: '"1", not released',
      [`${inPod}.containers[hi].volumeMounts[scratch]`]:
        '{"name":"scratch","mountPath":"/scratch"}, not released',
      [`${inPod}.initContainers[migrate].command`]: addedCommand,
      "CronJob web/tidy spec.jobTemplate.spec.template.spec.containers[tidy].command": addedCommand,
    });
    expect(await specOf()).toEqual(edited);

    await update();
    expect([await specOf(), await specOf(cronJob)]).toEqual(before);
    expect(await site.seen(first)).toEqual({});
  });

  // Broken by: leaving the workloads of an upgrade to Helm, whose patch keeps added fields.
  test("an upgrade reverts an addition too, and does not start the old version", async () => {
    helm();
    await patch(container({ image: "mariadb:12.0" }));
    await patch({ spec: { replicas: 0 } });
    const before = await specOf();
    await patch(container({ command }));
    const next = declared({ image: "mariadb:12.1" });
    await update(next);
    expect(await specOf()).toEqual(before);
    helm(next);
    expect(await site.seen(next)).toEqual({});
  });

  test.each([
    ["installation", 1],
    ["upgrade", 2],
  ])("an addition after a failed %s is shown and reverted", async (_, revision) => {
    if (revision > 1) helm();
    expect(() => helm(first, "--wait", "--timeout=1s")).toThrow(/deadline/);
    const before = await specOf();
    await patch(container({ command }));
    expect(await site.seen(first)).toEqual({
      revision: expect.stringContaining(`${revision} failed`) as string,
      [`${inPod}.containers[hi].command`]: addedCommand,
    });
    await update();
    expect(await specOf()).toEqual(before);
  });
});
