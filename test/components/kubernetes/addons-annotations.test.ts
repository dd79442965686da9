/** Annotations of kubeadm's addons: which are compared, and which belong to others. */
import { expect, test } from "vitest";
import { serving } from "./cluster-inputs";
import { FakeSession } from "./fake-session";
import { type Addon, addon, complete, deployment, list, nameOf, recordOf } from "./kubeadm-addons";
import { addonsOfA, restoreAddonsOfA } from "./one-control-plane";

/** kubeadm's Service has annotations with which Prometheus finds it. */
const annotated = (
  annotations: object,
  of = addon("Service", "kube-dns", { spec: {} }),
): Addon => ({
  ...of,
  metadata: { ...of.metadata, annotations },
});
const scraped = { "prometheus.io/port": "9153", "prometheus.io/scrape": "true" };
const lent = { "example.com/owner": "somebody" };

/** The API's list after an addon has changed from the first into the second. */
async function turned(made: Addon, now: Addon): Promise<string> {
  const rest = complete.filter((addon) => nameOf(addon) !== nameOf(made));
  return list([...rest, now, await recordOf([...rest, made])]);
}

const standingOf = async (found: string) => await addonsOfA(new FakeSession({ a: { found } }));

/** What kubectl gets to repair an object that differs. */
async function sentOf(found: string): Promise<Addon> {
  const session = new FakeSession({ a: { ...serving, found } });
  await restoreAddonsOfA(session);
  return JSON.parse(session.ran[0]!.stdin.replace(/^\S+ /, "")) as Addon;
}

test.each([
  [
    "changed",
    { ...scraped, "prometheus.io/port": "1" },
    '["prometheus.io/port"]: "1", created as "9153"',
  ],
  ["gone", { "prometheus.io/port": "9153" }, '["prometheus.io/scrape"]: absent, created as "true"'],
  ["all gone", {}, `: absent, created as ${JSON.stringify(scraped)}`],
])("annotations are compared with the created ones: %s", async (_, annotations, description) => {
  const found = await turned(annotated(scraped), annotated(annotations));
  const place = "edited: Service/kube-dns metadata.annotations";
  expect(await standingOf(found)).toBe(`${place}${description}`);
  expect((await sentOf(found)).metadata["annotations"]).toEqual(scraped);
});

// Broken by: taking somebody else's annotation for an edit, or dropping it when the object is
// restored.
test("other people's annotations are no difference, and survive a repair", async () => {
  const beside = annotated({ ...scraped, ...lent });
  expect(await standingOf(await turned(annotated(scraped), beside))).toBe("in place");
  const edited = { ...beside, spec: { ports: [] } };
  const sent = await sentOf(await turned(annotated(scraped), edited));
  expect(sent.metadata["annotations"]).toEqual({ ...scraped, ...lent });
  expect(sent["spec"]).toEqual({});
});

test.each([
  "deployment.kubernetes.io/revision",
  "deprecated.daemonset.template.generation",
  "kubectl.kubernetes.io/last-applied-configuration",
])("%s is written by others, and is no difference", async (annotation) => {
  const counted = (value: string) => annotated({ [annotation]: value }, deployment(2));
  expect(await standingOf(await turned(counted("1"), counted("2")))).toBe("in place");
  expect(await standingOf(await turned(counted("1"), deployment(2)))).toBe("in place");
});

// Broken by: showing every annotation on a site whose record was written before annotations were
// kept.
test("a record without annotations has none to compare, and a repair from it removes none", async () => {
  const old = addon("Service", "kube-dns", { spec: { clusterIP: "10.41.0.10" } });
  const now = annotated({ ...scraped, ...lent }, old);
  expect(await standingOf(await turned(old, now))).toBe("in place");
  const sent = await sentOf(await turned(old, { ...now, spec: { clusterIP: "10.41.0.11" } }));
  expect(sent.metadata["annotations"]).toEqual({ ...scraped, ...lent });
});
