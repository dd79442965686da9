/** The CRDs of charts on a real API server. test/plugins/chart-preview has one under the engine. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { factsOf } from "../../components/releases/charts/facts";
import { kind } from "../../components/releases/kinds/release-crds/kind";
import type { ReleaseCrdsInputs } from "../../components/releases/kinds/release-crds/resource";
import { FakeSession } from "../components/kubernetes/fake-session";
import { crd } from "../support/charts";
import { has } from "../support/prerequisites";
import { ControlPlane } from "./support/control-plane";

type Crd = ReturnType<typeof crd>;
const collection = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const pathOf = (name: string) => `${collection}/${name.toLowerCase()}s.example.test`;

describe.runIf(has("controlPlane"))("a CRD", () => {
  let plane: ControlPlane;
  beforeAll(async () => void (plane = await ControlPlane.start()));
  afterAll(() => plane?.stop());
  const session = new FakeSession({});

  function declared(
    definition: Crd,
    version: string,
    release = "operator",
    others: string[] = [],
  ): ReleaseCrdsInputs {
    const file = join(plane.folder, `${release}-${version}.json`);
    writeFileSync(file, JSON.stringify([definition]));
    return {
      ...{ release, file, kubeconfig: plane.kubeconfig(), chart: { name: release, version } },
      definitions: factsOf([], [], [definition]).crds,
      sharedWith: { [definition.metadata.name]: others },
    };
  }

  const stateOf = async (inputs: ReleaseCrdsInputs) =>
    Object.values((await kind.read(session, inputs))!.inputs.definitions)[0];

  /** Also asserts that the next preview is empty. @returns the warnings */
  async function apply(inputs: ReleaseCrdsInputs): Promise<string> {
    expect(await kind.refuse!(session, inputs)).toEqual([]);
    const warnings = await kind.warn!(session, inputs);
    await kind.create(session, inputs);
    expect(await kind.read(session, inputs)).toEqual({ inputs });
    return warnings.join();
  }

  async function fieldsOf(name: string): Promise<string[]> {
    const { spec } = (await plane.request("GET", pathOf(name))) as Crd;
    return Object.keys(spec.versions[0]!.schema.openAPIV3Schema.properties.spec.properties);
  }

  test("is upgraded, but neither downgraded nor deleted", async () => {
    const old = declared(crd("Apple", ["a", "b"]), "1.9.0");
    await apply(old);
    await apply(declared(crd("Apple", ["a", "x"]), "1.10.0-rc.1"));
    expect(await apply(declared(crd("Apple", ["a", "c"]), "1.10.0"))).toBe("");
    expect(await apply(old)).toContain("it is from the newer version 1.10.0");
    expect(await apply(declared(crd("Apple", ["a"]), "1.9.1"))).toContain("newer version 1.10.0");
    await kind.delete(session, old);
    expect(await fieldsOf("Apple")).toEqual(["a", "c"]);
  });

  test("is drift if it is edited or deleted", async () => {
    const inputs = declared(crd("Pear", ["a", "b"]), "1.0.0");
    await apply(inputs);
    await plane.request("PATCH", pathOf("Pear"), crd("Pear", ["a"]));
    expect(await stateOf(inputs)).toBe("edited");
    await apply(inputs);
    expect(await fieldsOf("Pear")).toEqual(["a", "b"]);
    await plane.request("DELETE", pathOf("Pear"));
    await expect.poll(() => stateOf(inputs), { timeout: 30_000 }).toBe("missing");
    await apply(inputs);
  });

  test("of unknown origin is replaced only if it loses no field", async () => {
    await plane.request("POST", collection, crd("Plum", ["a", "b"]));
    expect(await apply(declared(crd("Plum", ["a"]), "1.0.0"))).toContain("it has v1.spec.b");
    expect(await apply(declared(crd("Plum", ["a", "c"]), "2.0.0"))).toContain("it has v1.spec.b");
    expect(await apply(declared(crd("Plum", ["a", "b", "c"]), "3.0.0"))).toBe("");
    expect(await fieldsOf("Plum")).toEqual(["a", "b", "c"]);
  });

  test("is left to the release that owns it, for as long as that one declares it", async () => {
    await apply(declared(crd("Fig", ["a"]), "1.0.0", "first", ["second"]));
    expect(await apply(declared(crd("Fig", ["a", "b"]), "2.0.0", "second", ["first"]))).toContain(
      "the release first owns it",
    );
    expect(await fieldsOf("Fig")).toEqual(["a"]);
    await apply(declared(crd("Fig", ["a", "b"]), "2.0.0", "second"));
    await plane.request("PATCH", pathOf("Fig"), {
      metadata: { annotations: { "meta.helm.sh/release-name": "templated" } },
    });
    expect(await apply(declared(crd("Fig", ["a", "b", "c"]), "3.0.0", "second"))).toContain(
      "templated owns it",
    );
    expect(await fieldsOf("Fig")).toEqual(["a", "b"]);
  });

  test("that two releases apply at once gets one owner", async () => {
    const [first, two] = [
      declared(crd("Lime", ["a"]), "1.0.0", "one", ["two"]),
      declared(crd("Lime", ["b"]), "1.0.0", "two", ["one"]),
    ];
    await Promise.all([apply(first), apply(two)]);
    expect([await apply(first), await apply(two)].filter(Boolean)).toHaveLength(1);
  });

  test("that drops a stored version is refused in the preview", async () => {
    await apply(declared(crd("Date", ["a"], "v1beta1"), "1.0.0"));
    expect(String(await kind.refuse!(session, declared(crd("Date", ["a"]), "2.0.0")))).toContain(
      "Migrate its stored objects first",
    );
  });
});
