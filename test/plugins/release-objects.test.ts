/**
 * What a preview sees of a release's objects, and what an update restores, on a real API server and
 * with records that Helm itself has written. Not proved here: what controllers of running pods
 * write meanwhile; the lab's tests do that.
 */
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { kind } from "../../components/releases/kinds/release-objects/kind";
import { FakeSession } from "../components/kubernetes/fake-session";
import { at, ReleaseSite } from "./support/release-site";
import { has } from "../support/prerequisites";

/** The fields of a Deployment that the cases edit. */
interface Deployment {
  readonly spec: {
    readonly selector: { matchLabels: object };
    readonly template: {
      readonly metadata: { labels: object };
      readonly spec: {
        readonly containers: readonly { env: readonly { name: string; value?: string }[] }[];
      };
    };
  };
}

describe.runIf(has("controlPlane"))("the objects of a release", () => {
  let site: ReleaseSite;

  beforeAll(async () => {
    site = await ReleaseSite.start();
    site.install();
  });

  afterAll(() => site?.stop());

  const deployment = async () =>
    (await site.plane.request("GET", at.deployment)) as unknown as Deployment;
  const containerOf = async () => (await deployment()).spec.template.spec.containers[0]!;
  const web = (fields: object) => ({
    spec: { template: { spec: { containers: [{ name: "web", ...fields }] } } },
  });

  // Broken by: comparing texts instead of what the API makes of them: it writes cpu 1000m as "1",
  // and adds a protocol to ports.
  test("untouched: no differences", async () => expect(await site.seen()).toEqual({}));

  test("fields beside the released ones are not differences", async () => {
    await site.edit(at.deployment, {
      metadata: { annotations: { note: "mine" } },
      spec: { paused: true },
    });
    await site.edit(at.map, { data: { other: "mine" } });
    const container = await containerOf();
    container.env = [{ name: "ZERO", value: "0" }, ...container.env, { name: "ADDED", value: "x" }];
    await site.edit(at.deployment, web(container));
    expect(await site.seen()).toEqual({});
  });

  test.each<[string, () => Promise<unknown>, Record<string, string>]>([
    [
      "scaled to zero",
      () => site.edit(at.deployment, { spec: { replicas: 0 } }),
      { "Deployment web/hi spec.replicas": "0, released as 2" },
    ],
    [
      "another image",
      async () => {
        const container = await containerOf();
        await site.edit(at.deployment, web({ ...container, image: "evil" }));
      },
      {
        "Deployment web/hi spec.template.spec.containers[web].image":
          '"evil", released as "x.invalid/web:1"',
      },
    ],
    [
      "an environment variable of a container",
      async () => {
        const container = await containerOf();
        const env = container.env.map((variable) =>
          variable.name === "TWO" ? { name: "TWO" } : variable,
        );
        await site.edit(at.deployment, web({ ...container, env }));
      },
      {
        "Deployment web/hi spec.template.spec.containers[web].env[TWO].value":
          'absent, released as "2"',
      },
    ],
    [
      "a container's port number, which is its key in the list",
      async () => {
        const container = await containerOf();
        await site.edit(
          at.deployment,
          web({ ...container, ports: [{ name: "http", containerPort: 9 }] }),
        );
      },
      {
        "Deployment web/hi spec.template.spec.containers[web].ports[http].containerPort":
          "9, released as 8080",
        // Additions beside the released fields are removed too: the API cannot tell them from the
        // edited one.
        "Deployment web/hi spec.template.spec.containers[web].env[ZERO]":
          '{"name":"ZERO","value":"0"}, not released',
        "Deployment web/hi spec.template.spec.containers[web].env[ADDED]":
          '{"name":"ADDED","value":"x"}, not released',
      },
    ],
    [
      "a service's port",
      () =>
        site.edit(at.service, { spec: { ports: [{ name: "http", port: 81, nodePort: 30080 }] } }),
      {
        "Service web/hi spec.ports[http].port": "81, released as 80",
        "Service web/hi spec.ports[http].targetPort": '81, released as "http"',
      },
    ],
    [
      "a service's node port and selector",
      () =>
        site.edit(at.service, {
          spec: {
            selector: { app: "evil" },
            ports: [{ name: "http", port: 80, targetPort: "http", nodePort: 30099 }],
          },
        }),
      {
        "Service web/hi spec.ports[http].nodePort": "30099, released as 30080",
        "Service web/hi spec.selector.app": '"evil", released as "x"',
      },
    ],
    [
      "an annotation of Helm's",
      () => site.edit(at.map, { metadata: { annotations: { "meta.helm.sh/release-name": null } } }),
      {
        'ConfigMap web/hi metadata.annotations["meta.helm.sh/release-name"]':
          'absent, released as "hi"',
      },
    ],
    ["a deployment deleted", () => site.remove(at.deployment), { "Deployment web/hi": "missing" }],
    [
      "a service deleted, an ingress's host edited",
      async () => {
        await site.remove(at.service);
        await site.edit(at.ingress, { spec: { rules: [{ host: "evil.internal" }] } });
      },
      {
        "Service web/hi": "missing",
        "Ingress web/hi spec.rules[0].host": '"evil.internal", released as "web.internal"',
        "Ingress web/hi spec.rules[0].http": expect.stringMatching(
          /^absent, released as \{"paths/,
        ) as string,
      },
    ],
    [
      "an edited Secret, whose content is not shown",
      () => site.edit(at.secret, { stringData: { password: "evil" } }),
      { "Secret web/hi data.password": "differs from what was released" },
    ],
    [
      "a ConfigMap that is being deleted, with somebody's finalizer",
      async () => {
        await site.edit(at.map, { metadata: { finalizers: ["example.org/slow"] } });
        await site.remove(at.map);
        setTimeout(() => void site.edit(at.map, { metadata: { finalizers: null } }), 6000);
      },
      { "ConfigMap web/hi": "being deleted" },
    ],
    [
      "a Deployment with fields that the API does not know",
      () => site.edit(at.odd, { spec: { replicas: 1 } }),
      { "Deployment web/odd spec.replicas": "1, released as 0" },
    ],
    ["such a Deployment deleted", () => site.remove(at.odd), { "Deployment web/odd": "missing" }],
  ])("%s: shown, restored, gone", async (_, tamper, expected) => {
    await tamper();
    expect(await site.seen()).toEqual(expected);
    expect(await site.mended()).toEqual({});
  });

  test("a missing Job is no difference", async () => {
    await site.remove(`${at.job}?propagationPolicy=Background`);
    expect(await site.seen()).toEqual({});
  });

  test("an object recreated with other immutable fields is shown, and the update refuses", async () => {
    const { spec } = await deployment();
    await site.remove(at.deployment);
    spec.selector.matchLabels = { app: "evil" };
    spec.template.metadata.labels = { app: "evil" };
    const deployments = at.deployment.replace(/\/hi$/, "");
    await site.plane.request("POST", deployments, { metadata: { name: "hi" }, spec });
    const found = (await site.seen()) as Record<string, string>;
    expect(found).toEqual({
      "Deployment web/hi": expect.stringMatching(/^cannot be changed in place: .*spec\.selector/),
    });
    expect(
      await kind.refuse!(new FakeSession({}), site.inputs, { ...site.inputs, differences: found }),
    ).toEqual([expect.stringMatching(/^Deployment web\/hi cannot be changed in place: /)]);
    await site.remove(at.deployment);
    expect(await site.mended()).toEqual({});
  });

  /** Names of the Deployment's pods, which are never scheduled. */
  async function pods(): Promise<string[]> {
    const { items } = (await site.plane.request("GET", at.pods)) as unknown as {
      items: { metadata: { name: string; deletionTimestamp?: string } }[];
    };
    const names = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    return names.map(({ metadata }) => metadata.name).filter((name) => name.startsWith("hi-"));
  }
  /** Pods older than anything created next: the API's times are whole seconds. */
  async function oldPods(): Promise<string[]> {
    await expect.poll(pods, { timeout: 20_000 }).toHaveLength(2);
    await pause(1100);
    return pods();
  }

  // Broken by: taking an account for the old one because it has the same name. The API refuses the
  // tokens of the old one's pods.
  test("a ServiceAccount recreated by hand shows the pods that are older than it, and they are replaced", async () => {
    const old = await oldPods();
    await site.remove(at.account);
    await site.plane.request("POST", at.account.replace("/hi", ""), { metadata: { name: "hi" } });
    const description = ((await site.seen()) as Record<string, string>)[
      "ServiceAccount web/hi pods"
    ];
    expect(
      description
        ?.replace(/: older than this account$/, "")
        .split(", ")
        .sort(),
    ).toEqual(old.sort());
    expect(await site.mended()).toEqual({});
    await expect.poll(pods, { timeout: 20_000 }).toHaveLength(2);
    expect((await pods()).filter((name) => old.includes(name))).toEqual([]);
  });

  test("a missing ServiceAccount is restored, and its pods are replaced", async () => {
    const old = await oldPods();
    await site.remove(at.account);
    expect(await site.seen()).toEqual({ "ServiceAccount web/hi": "missing" });
    expect(await site.mended()).toEqual({});
    expect((await pods()).filter((name) => old.includes(name))).toEqual([]);
  });

  // Broken by: a field manager other than Helm's, or restoring an object without Helm's labels and
  // annotations.
  test("Helm can upgrade restored objects, and its newest record is the one that counts", async () => {
    site.upgrade("--set", "tag=2");
    expect(await site.seen({ values: { tag: 2 } })).toEqual({});
    site.upgrade("--set", "tag=1");
    expect(await site.seen({ values: { tag: 1 } })).toEqual({});
  });
});
