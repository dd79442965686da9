import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { postRender } from "#components/releases/charts/post-render";

test("only the images of containers are pinned, except in a Job, and all other text stays", () => {
  const manifest = (plain: string, block: string) => `kind: ConfigMap
data: { image: app:1, big: 9223372036854775807 }
---
kind: Job
spec: { template: { spec: { containers: [{ image: app:1 }] } } }
---
kind: List
items:
  - kind: CronJob
    spec:
      jobTemplate: { spec: { template: { spec: { initContainers: [{ image: ${plain} }, { image: other:1 }] } } } }
---
kind: Pod
spec:
  containers:
    - image: ${block}
      name: 0644 # a comment
`;
  expect(postRender(manifest("app:1", ">-\n        app:1"), { pins: { "app:1": "pinned" } })).toBe(
    manifest('"pinned"', '"pinned"'),
  );
});

const router = "traefik.ingress.kubernetes.io/router";
const ingresses = `# Source: a
kind: Ingress
metadata:
  annotations:
    kubernetes.io/ingress.class: nginx
    ${router}.entrypoints: web
    ${router}.middlewares: own@file
spec:
  rules: [] # none
---
kind: Ingress
spec: { ingressClassName: vpn }
`;

test.each([
  ["home", "home@file,own@file"],
  ["internet", "own@file"],
] as const)(
  "an Ingress for %s is Traefik's, unless it is for another controller of the site",
  (from, middlewares) => {
    const text = postRender(ingresses, { pins: {}, ingress: { from, otherClasses: ["vpn"] } });
    expect([...parseAllDocuments(text)].map((document) => document.toJS() as unknown)).toEqual([
      {
        kind: "Ingress",
        metadata: {
          annotations: {
            [`${router}.entrypoints`]: "https",
            [`${router}.middlewares`]: middlewares,
          },
        },
        spec: { rules: [], ingressClassName: "croft-web" },
      },
      { kind: "Ingress", spec: { ingressClassName: "vpn" } },
    ]);
  },
);
