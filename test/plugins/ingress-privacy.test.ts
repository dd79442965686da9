/**
 * The admission policies for Ingresses, on a real API server. test/lab/web/foreign-ingress has
 * Traefik.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { renderPrivacyPolicy } from "../../components/addons/web/foreign/render-policy";
import { kind } from "../../components/addons/web/kinds/foreign-ingresses/kind";
import type { Session } from "../../provider/kind";
import { has } from "../support/prerequisites";
import { ControlPlane } from "./support/control-plane";

const ingresses = "/apis/networking.k8s.io/v1/namespaces/default/ingresses";
const middlewares = "traefik.ingress.kubernetes.io/router.middlewares";
const entryPoints = "traefik.ingress.kubernetes.io/router.entrypoints";
const isPublic = { "croft.internal/from": "internet" };
const ofChart = {
  "meta.helm.sh/release-name": "blog",
  "meta.helm.sh/release-namespace": "default",
};
const session = { signal: new AbortController().signal } as Session;

function ingressOf(annotations?: object, path = "/", ingressClassName = "croft-web") {
  const backend = { service: { name: "app", port: { number: 80 } } };
  const rules = [{ http: { paths: [{ path, pathType: "Prefix", backend }] } }];
  return { metadata: { name: "own", annotations }, spec: { ingressClassName, rules } };
}

describe.runIf(has("controlPlane"))(
  "an Ingress outside the inventory",
  { timeout: 120_000 },
  () => {
    let plane: ControlPlane;
    beforeAll(async () => void (plane = await ControlPlane.start()));
    afterAll(() => plane.stop());

    const inputs = () => ({
      kubeconfig: plane.kubeconfig(),
      publicCharts: ["default/blog"],
      own: { pages: [], charts: ["default/blog"] },
    });
    const pathOf = (object: { kind: string }) =>
      `/apis/admissionregistration.k8s.io/v1/${object.kind.toLowerCase().replace(/y$/, "ie")}s`;
    async function enforce(version: string): Promise<void> {
      for (const object of renderPrivacyPolicy(version, ["default/blog"]))
        expect(await plane.request("POST", pathOf(object), object)).toMatchObject({
          kind: object.kind,
        });
      await kind.create(session, inputs());
    }
    async function admitted(ingress: object): Promise<unknown> {
      const answer = await plane.request("POST", `${ingresses}?dryRun=All`, ingress);
      return answer["message"] ?? (answer["metadata"] as { annotations?: object }).annotations;
    }

    test("from before the policy is refused until it has chosen", async () => {
      const refusals = () => kind.refuse!(session, inputs());
      for (const [annotations, count] of [
        [{}, 1],
        [{ [middlewares]: "home@file" }, 0],
        [isPublic, 0],
        [ofChart, 0],
      ] as const) {
        await plane.request("POST", ingresses, ingressOf(annotations));
        expect(await refusals()).toHaveLength(count);
        await plane.request("DELETE", `${ingresses}/own`);
      }
    });

    test("is private unless it says otherwise, answers only challenges, or is not Traefik's", async () => {
      await enforce("v1.36.8");
      const guarded = (names: string) => ({ [middlewares]: names, [entryPoints]: "https" });
      expect(await admitted(ingressOf())).toEqual(guarded("private@file"));
      expect(
        await admitted(ingressOf({ [middlewares]: "login@file", [entryPoints]: "tunnel" })),
      ).toEqual(guarded("private@file,login@file"));
      expect(await admitted(ingressOf(guarded("home@file,login@file")))).toEqual(
        guarded("home@file,login@file"),
      );
      expect(await admitted(ingressOf(isPublic))).toEqual(isPublic);
      expect(await admitted(ingressOf(ofChart))).toEqual(ofChart);
      expect(
        await admitted(ingressOf(undefined, "/.well-known/acme-challenge/token")),
      ).toBeUndefined();
      expect(await admitted(ingressOf(undefined, "/", "nginx"))).toBeUndefined();
    });

    test("loses only the policy's own guard when it becomes public", async () => {
      const opened = (names: string) => admitted(ingressOf({ ...isPublic, [middlewares]: names }));
      expect(await opened("private@file")).toEqual(isPublic);
      expect(await opened("private@file,login@file")).toEqual({
        ...isPublic,
        [middlewares]: "login@file",
      });
      expect(await opened("home@file")).toEqual({ ...isPublic, [middlewares]: "home@file" });
    });

    test("is refused on Kubernetes 1.35, until it has the annotations that the refusal names", async () => {
      for (const object of renderPrivacyPolicy("v1.36.8", []))
        await plane.request("DELETE", `${pathOf(object)}/${object.metadata.name}`);
      await expect.poll(() => admitted(ingressOf()), { timeout: 30_000 }).toBeUndefined();
      await enforce("v1.35.4");
      const refusal = String(await admitted(ingressOf()));
      const [guard, entry, opening] = [...refusal.matchAll(/"([^" ]+): ([^"]+)"/g)].map(
        ([, key, value]) => ({ [key!]: value }),
      );
      for (const annotations of [{ ...guard, ...entry }, opening])
        expect(await admitted(ingressOf(annotations))).toEqual(annotations);
    });
  },
);
