/**
 * What the preview says about a chart. Each test continues where the one before has ended. No pod
 * runs here.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { chartYaml, crd, deployment } from "../support/charts";
import { has } from "../support/prerequisites";
import { ChartSite, stackSecret } from "./support/chart-site";

const templates = `
{{- if .Values.leak }}{{ fail (printf "%s is too weak" .Values.token) }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata: { name: wiki }
data: {{ toJson .Values.settings }}
---
apiVersion: v1
kind: Secret
metadata: { name: wiki }
data:
  token: {{ .Values.token | b64enc }}
  kept: {{ dig "data" "kept" (randAlphaNum 20 | b64enc) (lookup "v1" "Secret" "wiki" "wiki") }}
  forgotten: {{ randAlphaNum 20 | b64enc }}
{{- with .Values.size }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: pages }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: {{ . }} } } }
{{- end }}
`;

const map = "/api/v1/namespaces/wiki/configmaps/wiki";

describe.runIf(has("engine", "controlPlane"))("a chart", { timeout: 300_000 }, () => {
  let site: ChartSite;
  const wiki = (values: object = {}) => ({
    chart: "wiki",
    secrets: { token: "given" },
    values: { token: "$(secret:token)", ...values },
  });
  const previewWith = (values: object) => (site.declare({ wiki: wiki(values) }), site.preview());

  beforeAll(async () => {
    site = await ChartSite.start();
    site.write("wiki", {
      ...chartYaml("wiki"),
      "values.yaml": { size: "1Gi", settings: { colour: "blue", font: "serif" } },
      "values.schema.json": JSON.stringify({ properties: { size: { type: "string" } } }),
      "templates/all.yaml": templates,
    });
    const spec = {
      capacity: { storage: "1Gi" },
      accessModes: ["ReadWriteOnce"],
      hostPath: { path: "/unused" },
    };
    await site.plane.request("POST", "/api/v1/persistentvolumes", {
      metadata: { name: "one" },
      spec,
    });
  });
  afterAll(() => site?.plane.stop());

  test("with bad values fails its first preview", async () => {
    const { code, output } = await previewWith({ size: 1 });
    expect(output).toMatch(/error: .*its chart cannot be rendered: values don't meet/);
    expect(code).not.toBe(0);
  });

  test("is not rendered while it is unchanged", async () => {
    site.declare({ wiki: wiki() });
    await site.project.up();
    const before = site.helmCalls();
    expect(await site.project.preview()).toEqual([]);
    expect(site.helmCalls()).toBe(before);
    expect(before + site.project.stateText()).not.toContain(stackSecret);
  });

  // Broken by: rendering without the cluster, in which `kept` would change too.
  test("has its changed objects named, with a claim that would be deleted and a password that would be lost", async () => {
    const { code, output } = await previewWith({
      size: "",
      settings: { colour: "$(secret:token)" },
    });
    expect(output.match(/wiki: [-+~] .*/g), output).toEqual([
      "wiki: ~ Secret wiki: data.forgotten",
      "wiki: ~ ConfigMap wiki: data.colour",
      "wiki: - PersistentVolumeClaim pages",
    ]);
    expect(output).toContain("the claim pages will be deleted");
    expect(output).toContain("will generate a new forgotten of Secret wiki");
    expect(output).not.toContain(stackSecret);
    expect(code).toBe(0);
  });

  test.each([
    [{ leak: true }, /error: .*cannot be rendered: .*\[masked\] is too weak/],
    [
      { size: "2Gi" },
      /error: .*the API refuses PersistentVolumeClaim pages: .*\n\s*Keep the former value/,
    ],
    [
      { settings: { colour: 5, font: "$(secret:token)" } },
      /error: .*the API refuses ConfigMap wiki: .*cannot unmarshal number/,
    ],
  ])("fails the preview with %j", async (values, message) => {
    const { code, output } = await previewWith(values);
    expect(output).toMatch(message);
    expect(output).not.toContain(stackSecret);
    expect(code).not.toBe(0);
  });

  test("loses a default by null", async () => {
    site.declare({ wiki: wiki({ settings: { colour: "red" } }) });
    await site.project.up();
    site.declare({ wiki: wiki({ settings: { colour: "red", font: null } }) });
    await site.project.up();
    expect((await site.plane.request("GET", map))["data"]).toEqual({ colour: "red" });
    const before = site.helmCalls();
    expect(await site.project.preview()).toEqual([]);
    expect(site.helmCalls()).toBe(before);
  });

  // Broken by: letting Helm patch from the last revision that has succeeded.
  test("loses the fields that a failed upgrade has added", async () => {
    const declare = (spec: object, pod: object = {}) => {
      const metadata = { name: "after", annotations: { "helm.sh/hook": "post-upgrade" } };
      site.write("failing", {
        ...chartYaml("failing"),
        "templates/web.yaml": deployment("web", "x.invalid/web:1", spec, pod),
        "templates/hook.yaml": { apiVersion: "v1", kind: "ConfigMap", metadata },
      });
      site.declare({ failing: { chart: "failing", timeout: "8s" } });
    };
    declare({ replicas: 0 });
    await site.project.up();
    declare({ replicas: 1 }, { hostname: "mistake" });
    await expect(site.project.up()).rejects.toThrow("deadline");
    declare({ replicas: 0 });
    expect(await site.project.up()).toContain("spec.template.spec.hostname");
    expect(
      await site.plane.request("GET", "/apis/apps/v1/namespaces/failing/deployments/web"),
    ).not.toHaveProperty("spec.template.spec.hostname");
  });

  test("with an object of an unknown kind is refused, until the run brings its CRD", async () => {
    const apple = { apiVersion: "example.test/v1", kind: "Apple", metadata: { name: "red" } };
    site.write("fruit", { "apple.yaml": apple });
    site.declare({ fruit: { chart: "fruit" } });
    const { code, output } = await site.preview();
    expect(output).toMatch(
      /Apple red cannot be created[^]*name a release that has its CRD in `after`/,
    );
    expect(code).not.toBe(0);

    site.write("orchard", { ...chartYaml("orchard"), "crds/apple.yaml": crd("Apple", []) });
    site.declare({ fruit: { chart: "fruit", after: ["orchard"] }, orchard: { chart: "orchard" } });
    expect(await site.preview()).toMatchObject({ code: 0 });
    await site.project.up();
  });

  test("of plain manifests is installed as it is written, after a webhook has come up, and repaired", async () => {
    const labels = { guarded: "true" };
    site.write("plain", {
      "a/thing.yml": {
        apiVersion: "example.test/v1",
        kind: "Thing",
        metadata: { name: "one" },
        spec: { text: "{{ .Values }}" },
      },
      "crd.yaml": crd("Thing", ["text"]),
      "map.json": JSON.stringify({
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { name: "guarded", labels },
      }),
      "namespace.yaml": { apiVersion: "v1", kind: "Namespace", metadata: { name: "plain" } },
      "web.yaml": deployment("web", "x.invalid/web:1", { replicas: 0 }),
    });
    const hooks = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    const webhook = {
      ...{ name: "starting.example.test", sideEffects: "None", admissionReviewVersions: ["v1"] },
      clientConfig: { service: { namespace: "default", name: "absent" } },
      objectSelector: { matchLabels: labels },
      rules: [
        {
          apiGroups: [""],
          apiVersions: ["v1"],
          operations: ["CREATE", "UPDATE"],
          resources: ["configmaps"],
        },
      ],
    };
    /** The webhook fails until the run has done something else. */
    const upWithWebhook = async (path: string, text: string) => {
      await site.plane.request("POST", hooks, {
        metadata: { name: "starting" },
        webhooks: [webhook],
      });
      const run = site.project.up();
      await expect
        .poll(async () => JSON.stringify(await site.plane.request("GET", path)), {
          timeout: 120_000,
          interval: 500,
        })
        .toContain(text);
      await site.plane.request("DELETE", `${hooks}/starting`);
      return run;
    };
    site.declare({ plain: { chart: "plain", namespace: "plain" } });
    await upWithWebhook("/api/v1/namespaces/plain/secrets", '"status":"failed"');
    const thing = "/apis/example.test/v1/namespaces/plain/things/one";
    await site.plane.request("DELETE", thing);
    await upWithWebhook(thing, "{{ .Values }}");
    expect(await site.project.preview()).toEqual([]);
  });
});
