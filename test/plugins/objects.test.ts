import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { kubernetesStandIn } from "../../lab/plugins/kubernetes/provider";
import { SECRET_SIGNATURE, SIGNATURE_KEY } from "../../provider/grpc/sentinels";
import type { Properties } from "../../provider/grpc/wire";
import { StandInClient } from "./support/client";
import { ControlPlane } from "./support/control-plane";
import { has } from "../support/prerequisites";

const [MAP, SECRET, NAMESPACE, DEPLOYMENT] = [
  "kubernetes:core/v1:ConfigMap",
  "kubernetes:core/v1:Secret",
  "kubernetes:core/v1:Namespace",
  "kubernetes:apps/v1:Deployment",
];
const DEFINITION = "kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition";

describe.runIf(has("controlPlane"))("objects on a control plane", () => {
  let plane: ControlPlane;
  let client: StandInClient;

  beforeAll(async () => {
    plane = await ControlPlane.start();
    client = await StandInClient.start(kubernetesStandIn());
    await client.configure({ kubeconfig: plane.kubeconfig() });
  });

  afterAll(async () => {
    await client?.stop();
    await plane?.stop();
  });

  async function checked(
    type: string,
    news: Properties,
    olds: Properties = {},
  ): Promise<Properties> {
    const { inputs, failures } = await client.check(type, news, olds);
    expect(failures).toEqual([]);
    return inputs;
  }

  function kubectl(verb: "GET" | "PATCH", path: string, body?: unknown): Promise<Properties> {
    return plane.request(verb, path, body);
  }

  test("a ConfigMap: create, no changes, drift, update or replace, delete", async () => {
    const inputs = await checked(MAP, {
      metadata: { name: "m", labels: { a: "1", b: "2" } },
      data: { k: "v" },
    });
    const { id, outputs } = await client.create(MAP, inputs);
    expect(id).toBe("default/m");
    expect(outputs["metadata"]).toMatchObject({ namespace: "default", labels: { a: "1" } });
    expect(outputs).not.toHaveProperty("metadata.managedFields");
    await expect(client.create(MAP, inputs)).rejects.toThrow('configmaps "m" already exists');
    const diff = async (olds: Properties, news: Properties, oldInputs = inputs) =>
      client.diff(MAP, { olds, oldInputs, news });
    expect((await diff(outputs, inputs)).paths).toEqual([]);

    const path = "/api/v1/namespaces/default/configmaps/m";
    await kubectl("PATCH", path, {
      data: { k: "tampered" },
      metadata: { labels: { foreign: "x" } },
    });
    const live = await client.read(MAP, id, inputs, outputs);
    expect(live.inputs).toMatchObject({ data: { k: "tampered" } });
    expect(live.inputs).not.toHaveProperty("metadata.labels.foreign");
    const replacement = await diff(live.outputs, inputs, live.inputs);
    expect([replacement.paths, replacement.replaces]).toEqual([["data.k"], ["data"]]);

    const fewer = await checked(
      MAP,
      { metadata: { name: "m", labels: { a: "3" } }, data: { k: "tampered" } },
      inputs,
    );
    const inPlace = await diff(live.outputs, fewer, live.inputs);
    expect([inPlace.paths.sort(), inPlace.replaces]).toEqual([
      ["metadata.labels.a", "metadata.labels.b"],
      [],
    ]);
    const forced = {
      ...fewer,
      metadata: {
        ...(fewer["metadata"] as object),
        annotations: { "pulumi.com/patchForce": "true" },
      },
    };
    const states = { id, olds: live.outputs, oldInputs: live.inputs, news: forced };
    await expect(
      client.update(MAP, { ...states, news: { ...fewer, data: { k: "ours" } } }),
    ).rejects.toThrow(/conflict.*pulumi.com\/patchForce/s);
    const updated = await client.update(MAP, states);
    expect(updated["metadata"]).toMatchObject({ labels: { a: "3", foreign: "x" } });
    expect(updated).not.toHaveProperty("metadata.labels.b");

    await client.delete(MAP, id, forced, updated);
    await client.delete(MAP, id, forced, updated);
    expect((await client.read(MAP, id, forced, updated)).id).toBe("");
  });

  test("an object that the original plugin has created can be updated", async () => {
    const manifest = {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "theirs", labels: { a: "1", b: "2" } },
    };
    const path = "/api/v1/namespaces/default/configmaps";
    const live = await plane.request("POST", `${path}?fieldManager=pulumi-kubernetes`, manifest);
    const news = { ...manifest, metadata: { name: "theirs", labels: { a: "3" } } };
    const olds = { ...live, __fieldManager: "pulumi-kubernetes-12345678" };
    const updated = await client.update(MAP, {
      id: "default/theirs",
      olds,
      oldInputs: manifest,
      news,
    });
    expect(updated["metadata"]).toMatchObject({ labels: { a: "3" } });
    expect(updated).not.toHaveProperty("metadata.labels.b");
  });

  // The expectations are those of `Creation`, `ssaUpdate` and `patchForce` in the original's
  // provider/pkg/await/await.go.
  describe.each([
    { upsertExistingObjects: false, enablePatchForce: false },
    { upsertExistingObjects: true, enablePatchForce: false },
    { upsertExistingObjects: false, enablePatchForce: true },
    { upsertExistingObjects: true, enablePatchForce: true },
  ])("with %j", (settings) => {
    const { upsertExistingObjects: upsert, enablePatchForce: force } = settings;
    const maps = "/api/v1/namespaces/default/configmaps";
    const map = (name: string, data: object) => ({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: `${name}-${upsert}-${force}` },
      data,
    });
    const pathOf = ({ metadata }: ReturnType<typeof map>) => `${maps}/${metadata.name}`;
    const outcome = (work: Promise<unknown>) =>
      work.then(
        () => "done",
        ({ message }: Error) => /already exists|conflict/.exec(message)?.[0] ?? message,
      );
    let own: StandInClient;
    beforeAll(async () => {
      own = await StandInClient.start(kubernetesStandIn());
      await own.configure({ kubeconfig: plane.kubeconfig(), ...settings });
    });
    afterAll(() => own?.stop());

    test("only an upsert adopts an object that exists, and the preview passes either way", async () => {
      const same = map("same", { k: "ours" });
      await plane.request("POST", `${maps}?fieldManager=editor`, same);
      expect(await outcome(own.create(MAP, same, true))).toBe("done");
      expect(await outcome(own.create(MAP, same))).toBe(upsert ? "done" : "already exists");
    });

    test("adopting an object with another value also needs force", async () => {
      const declared = map("other", { k: "ours" });
      await plane.request("POST", `${maps}?fieldManager=editor`, map("other", { k: "theirs" }));
      expect(await outcome(own.create(MAP, declared, true))).toBe("done");
      const refusal = upsert ? "conflict" : "already exists";
      expect(await outcome(own.create(MAP, declared))).toBe(upsert && force ? "done" : refusal);
      const { data } = await kubectl("GET", pathOf(declared));
      expect(data).toEqual({ k: upsert && force ? "ours" : "theirs" });
    });

    async function editedBy(manager: string) {
      const news = map(manager, { k: "ours" });
      const { id, outputs } = await own.create(MAP, news);
      const edit = { data: { k: "theirs", added: "theirs" } };
      await kubectl("PATCH", `${pathOf(news)}?fieldManager=${manager}`, edit);
      return { id, olds: outputs, oldInputs: news, news };
    }

    test("only force puts back a field that another tool has edited, and its own fields stay", async () => {
      const states = await editedBy("editor");
      expect(await outcome(own.update(MAP, states))).toBe(force ? "done" : "conflict");
      const { data } = await kubectl("GET", pathOf(states.news));
      expect(data).toEqual({ k: force ? "ours" : "theirs", added: "theirs" });
    });

    test("the preview shows that conflict, unless the object was created by a POST and never updated", async () => {
      const states = await editedBy("previewed");
      const expected = upsert && !force ? "conflict" : "done";
      expect(await outcome(own.update(MAP, states, true))).toBe(expected);
    });

    test("whatever kubectl has edited or added is undone", async () => {
      const states = await editedBy("kubectl-edit");
      await own.update(MAP, states);
      expect((await kubectl("GET", pathOf(states.news)))["data"]).toEqual({ k: "ours" });
    });
  });

  test("a Secret's content is secret in every field", async () => {
    const inputs = await checked(SECRET, {
      metadata: { name: "s" },
      stringData: { word: "sesame" },
    });
    const { id, raw, outputs } = await client.create(SECRET, inputs);
    expect(raw["data"]).toMatchObject({ [SIGNATURE_KEY]: SECRET_SIGNATURE });
    expect(raw["__inputs"]).toMatchObject({ [SIGNATURE_KEY]: SECRET_SIGNATURE });
    const live = await client.read(SECRET, id, inputs, outputs);
    const again = await client.diff(SECRET, {
      olds: live.outputs,
      oldInputs: live.inputs,
      news: inputs,
    });
    expect(again.paths).toEqual([]);
    const other = { ...inputs, stringData: { word: "other" } };
    const diff = await client.diff(SECRET, {
      olds: live.outputs,
      oldInputs: live.inputs,
      news: other,
    });
    expect(diff.replaces).toEqual(["data"]);
  });

  test("a namespace is deleted, and a generated name is marked as such", async () => {
    const inputs = await checked(NAMESPACE, {});
    expect(inputs["metadata"]).toEqual({
      name: "subject-07070707",
      annotations: { "pulumi.com/autonamed": "true" },
    });
    const { id, outputs } = await client.create(NAMESPACE, inputs);
    expect(id).toBe("subject-07070707");
    await client.delete(NAMESPACE, id, inputs, outputs);
    expect((await client.read(NAMESPACE, id, inputs, outputs)).id).toBe("");
  });

  const deployment = (replicas: number, extra: Properties = {}): Properties => ({
    metadata: { name: "d", annotations: { "pulumi.com/timeoutSeconds": "4" } },
    spec: {
      replicas,
      selector: { matchLabels: { app: "d" } },
      template: {
        metadata: { labels: { app: "d" } },
        spec: {
          containers: [
            {
              name: "c",
              image: "x.invalid/x:1",
              resources: { requests: { cpu: "1000m" } },
              ...extra,
            },
          ],
        },
      },
    },
  });

  test("a Deployment: waits for its pods, and equal quantities are no change", async () => {
    const inputs = await checked(DEPLOYMENT, deployment(0));
    const preview = await client.create(DEPLOYMENT, inputs, true);
    expect(preview.outputs).toMatchObject({ spec: { strategy: { type: "RollingUpdate" } } });
    const { id, outputs } = await client.create(DEPLOYMENT, inputs);
    const quiet = await client.diff(DEPLOYMENT, { olds: outputs, oldInputs: inputs, news: inputs });
    expect(quiet.paths).toEqual([]);

    const more = await checked(DEPLOYMENT, deployment(1), inputs);
    const states = { id, olds: outputs, oldInputs: inputs, news: more };
    await expect(client.update(DEPLOYMENT, states)).rejects.toThrow(
      "after 4 s still waiting for 0 of 1 pods to be ready",
    );
    const other = {
      ...more,
      spec: { ...(more["spec"] as object), selector: { matchLabels: { app: "e" } } },
    };
    const replacement = await client.diff(DEPLOYMENT, {
      olds: outputs,
      oldInputs: inputs,
      news: other,
    });
    expect(replacement.replaces).toEqual(["spec"]);

    const wrong = deployment(0, { image: 7 });
    await expect(client.create(DEPLOYMENT, await checked(DEPLOYMENT, wrong), true)).rejects.toThrow(
      /image/,
    );
    await client.delete(DEPLOYMENT, id, inputs, outputs);
  });

  test("a custom resource is gone with its definition", async () => {
    const preserve = { type: "object", x_kubernetes_preserve_unknown_fields: true };
    const definition = await checked(DEFINITION, {
      metadata: { name: "huts.croft.example" },
      spec: {
        group: "croft.example",
        scope: "Namespaced",
        names: { plural: "huts", singular: "hut", kind: "Hut" },
        versions: [
          { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: preserve } },
        ],
      },
    });
    const made = await client.create(DEFINITION, definition);
    const same = { olds: made.outputs, oldInputs: definition, news: definition };
    expect((await client.diff(DEFINITION, same)).paths).toEqual([]);
    const HUT = "kubernetes:croft.example/v1:Hut";
    const hut = await checked(HUT, { metadata: { name: "h" }, spec: { roof: "thatch" } });
    const { id, outputs } = await client.create(HUT, hut);
    expect(outputs["spec"]).toEqual({ roof: "thatch" });
    await client.delete(HUT, id, hut, outputs);
    await client.delete(DEFINITION, made.id, definition, made.outputs);
    // Its kind is gone, and so is the object.
    expect((await client.read(HUT, id, hut, outputs)).id).toBe("");
  });
});
