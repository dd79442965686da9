/**
 * Which API server is asked about a release's objects, and what they are compared with, on a real
 * API server and with records that Helm itself has written: servers that do not answer or refuse,
 * missing definitions, and Helm at work.
 */
import { createServer, type AddressInfo } from "node:net";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { kind } from "../../components/releases/kinds/release-objects/kind";
import { lastDeployed, recordData } from "../../components/releases/live/record";
import { CannedApi } from "../components/kubernetes/canned-api";
import { FakeSession } from "../components/kubernetes/fake-session";
import { freePorts } from "../support/free-ports";
import { at, namespace, ReleaseSite } from "./support/release-site";
import { has } from "../support/prerequisites";

interface Deployment {
  readonly spec: {
    readonly template: { readonly spec: { readonly containers: readonly [{ image: string }] } };
  };
}

const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: lamps.example.org, creationTimestamp: null }
spec:
  group: example.org
  scope: Namespaced
  names: { kind: Lamp, plural: lamps }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
`;

describe.runIf(has("controlPlane"))("the API and the records of a release", () => {
  let site: ReleaseSite;

  beforeAll(async () => {
    site = await ReleaseSite.start();
  });

  afterAll(() => site?.stop());

  const onPort = (port: number) =>
    site.plane.kubeconfig().replace(`:${site.plane.port}`, `:${port}`);
  const refused = () => site.plane.kubeconfig().replace("secret-token", "wrong-token");
  const unusedPort = async () => (await freePorts(1))[0]!;

  test("a release is gone before it is installed, and then has no differences", async () => {
    expect(await site.seen()).toBe("gone");
    site.install();
    expect(await site.seen()).toEqual({});
  });

  // Broken by: leaving the description to Helm. No input would change, and no new revision be
  // created.
  test("somebody else's revision has to be replaced, until one of Croft's has done so", async () => {
    site.upgrade("--description", "Croft");
    expect(await site.described()).toBe("Croft");
    site.upgrade("--set", "tag=1,token=secret");
    expect(await site.seen()).toEqual({
      "values.tag": "undeclared",
      "values.token": "undeclared",
    });
    expect(await site.described()).toBe("Croft, instead of revision 3");
    site.upgrade("--reset-values", "--description", "Croft, instead of revision 3");
    expect(await site.seen()).toEqual({});
    expect(await site.described()).toBe("Croft, instead of revision 3");
  });

  // Broken by: reading the record as that of a release. Nothing would ever install it again.
  test("a release whose history was kept when it was uninstalled has to be made again", async () => {
    site.uninstall("--keep-history");
    const seen = (await site.seen()) as { revision: string };
    expect(seen).toEqual({ revision: expect.stringMatching(/^\d+ is uninstalled$/) as string });
    const description = `Croft, instead of revision ${parseInt(seen.revision, 10)}`;
    expect(await site.described()).toBe(description);
    expect(await site.mended()).toEqual({
      revision: expect.stringMatching(/^\d+ failed/) as string,
    });
    site.upgrade("--reset-values", "--description", description);
    expect(await site.seen()).toEqual({});
  });

  test("a missing CustomResourceDefinition is restored before its objects", async () => {
    site.template("definition", DEFINITION);
    site.upgrade();
    const lamp = "apiVersion: example.org/v1\nkind: Lamp\nmetadata: { name: hall }\non: yes\n";
    site.template("lamp", lamp);
    site.upgrade();
    expect(await site.seen()).toEqual({});
    const path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/lamps.example.org";
    await site.remove(path);
    await expect
      .poll(() => site.plane.request("GET", path), { timeout: 30_000 })
      .toMatchObject({ code: 404 });
    expect(await site.seen()).toMatchObject({
      "CustomResourceDefinition lamps.example.org": "missing",
    });
    expect(await site.mended()).toEqual({});
  });

  test("an API that does not answer is no difference of the objects, and another server is asked", async () => {
    const kubeconfig = onPort(await unusedPort());
    expect(await site.seen({ kubeconfig })).toMatch(
      /^unknown: https:\/\/127\.0\.0\.1:\d+: connect ECONNREFUSED/,
    );
    expect(await site.seen({ kubeconfig, otherServers: [site.plane.server] })).toEqual({});
  });

  test("refused credentials are no difference of the objects either", async () => {
    expect(await site.seen({ kubeconfig: refused() })).toBe("unknown: Unauthorized");
  });

  // Broken by: waiting for what time does not fix, or not at all.
  test("an update waits for an API that does not answer, but not for one that refuses", async () => {
    const session = new FakeSession({});
    session.cancel();
    const change = (kubeconfig: string) =>
      kind.update(session, site.inputs, { ...site.inputs, kubeconfig }, ["differences"]);
    await expect(change(onPort(await unusedPort()))).rejects.toBe(session.signal.reason);
    await expect(change(refused())).rejects.toThrow("Unauthorized");
  });

  test("a server that never answers is reported within seconds", async () => {
    const silent = createServer((socket) => socket.resume());
    await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
    const kubeconfig = onPort((silent.address() as AddressInfo).port);
    const begun = Date.now();
    expect(await site.seen({ kubeconfig })).toMatch(/^unknown: .*no answer within 10 s$/);
    expect(Date.now() - begun).toBeLessThan(20_000);
    await new Promise((resolve) => silent.close(resolve));
  });

  // Broken by: restoring the objects of the previous revision, since the next one has to change
  // them again.
  test("a failed revision is the only difference, until another replaces it", async () => {
    const hasty = ["--set", "tag=2", "--wait", "--timeout", "1s", "--description", "Croft"];
    expect(() => site.upgrade(...hasty)).toThrow();
    const failed = await site.seen();
    expect(failed).toEqual({
      revision: expect.stringMatching(
        /^\d+ failed(; pod (hi|once)-[a-z0-9-]+: is not scheduled yet){3}$/,
      ) as string,
    });
    const [revision] = /^\d+/.exec((failed as { revision: string }).revision)!;
    expect(await site.mended()).toEqual(failed);
    expect(await site.described()).toBe(`Croft, instead of revision ${revision}`);
    const { spec } = (await site.plane.request("GET", at.deployment)) as unknown as Deployment;
    expect(spec.template.spec.containers[0].image).toBe("x.invalid/web:2");
    site.upgrade("--reset-values", "--description", `Croft, instead of revision ${revision}`);
    expect(await site.seen()).toEqual({});
  });

  // Broken by: leaving the record of a killed Helm as it is, which blocks every later operation.
  test("an unfinished revision is the only difference, and becomes a failed one; without a record there is no release", async () => {
    await site.remove(at.service);
    expect(await site.seen()).toEqual({ "Service web/hi": "missing" });
    const api = new CannedApi(({ path }) => site.plane.request("GET", path));
    const deployed = await lastDeployed(api, namespace, "hi");
    const status = "pending-upgrade";
    await site.plane.request("POST", `/api/v1/namespaces/${namespace}/secrets`, {
      metadata: {
        name: "sh.helm.release.v1.hi.v99",
        labels: { owner: "helm", name: "hi", version: "99", status },
      },
      type: "helm.sh/release.v1",
      data: recordData({ ...deployed!, version: 99, info: { status } }),
    });
    expect(await site.seen()).toEqual({
      revision: "99 is pending-upgrade: Helm is still running, or was killed",
    });
    expect(await site.described()).toBe("Croft, instead of revision 99");
    expect(await site.mended()).toEqual({
      revision: expect.stringMatching(/^99 failed/) as string,
    });
    expect(await site.described()).toBe("Croft, instead of revision 99");
    expect(await site.plane.request("GET", at.service)).toHaveProperty("kind", "Service");
    site.upgrade("--description", "Croft");
    site.uninstall();
    expect(await site.seen()).toBe("gone");
  });

  // Broken by: leaving it to Helm, which can install nothing in a namespace that is being deleted.
  test("a deleted namespace is waited for", async () => {
    await site.remove(`/api/v1/namespaces/${namespace}`);
    expect(await site.mended()).toBe("gone");
    const { reason } = await site.plane.request("GET", `/api/v1/namespaces/${namespace}`);
    expect(reason).toBe("NotFound");
  });
});
