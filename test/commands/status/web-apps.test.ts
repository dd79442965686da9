/** Whose 404 it is, and the advice for a web app of a release. */
import { expect, test } from "vitest";
import { failingReleases, reportOf } from "#commands/status/report";
import type { Examination } from "#components/common/health-topic";
import { siteOf, stackDocument } from "../../support/stacks";
import { answer, inDays, node, objects, pod, podOf, response, surveyOf } from "./answers";

const url = "https://wiki.home.internal/";
const site = siteOf({
  ...stackDocument("lab"),
  web: { domain: "home.internal", certificates: "own" },
  releases: { wiki: { image: "wiki:1", page: { name: "wiki", port: 80 } } },
});
const routed = "wiki wiki.home.internal";
const [readyPod, unreadyPod] = [podOf("wiki", "wiki"), podOf("wiki", "wiki", { conditions: [] })];

function surveyed(code: number, ingresses: string, ownPod: string, subject = "CN=wiki") {
  const all = {
    "web apps": answer({ [url]: response({ code, subject, "expire date": inDays(80) }) }),
    ingresses: answer({ ingresses }),
    cluster: objects(node("node3"), ownPod, pod("other", 0, "Succeeded")),
  };
  return surveyOf({ all }, site);
}

function attention(survey: ReturnType<typeof surveyed>, examination?: Examination) {
  const examinations = new Map(examination && [["wiki", examination]]);
  return reportOf({ ...survey, examinations }).attention.filter(({ subject }) =>
    subject.startsWith("https:"),
  );
}

test.each<[string, string, string, number]>([
  ["the application's", routed, readyPod, 0],
  ["Traefik's, without a route", "other wiki.home.internal", readyPod, 1],
  ["Traefik's, without a ready pod", routed, unreadyPod, 1],
])("a 404 that is %s", (_, ingresses, ownPod, count) =>
  expect(attention(surveyed(404, ingresses, ownPod))).toHaveLength(count),
);

test("a release that has never started has its cause, and no certificate to renew", () => {
  const survey = surveyed(404, "", unreadyPod, "CN=TRAEFIK DEFAULT CERT");
  const diagnosis = {
    pod: "p",
    container: "wiki",
    condition: "crashed",
    cause: "wiki exited with 3",
    log: [],
    advice: "See `command`.",
  } as const;
  expect(failingReleases(survey)).toEqual(["wiki"]);
  expect(attention(survey, { diagnoses: [diagnosis], logs: [] })).toEqual([
    {
      subject: url,
      problem: "error 404 through gate",
      advice: "wiki is not ready: wiki exited with 3. See `command`.",
    },
  ]);
});

test("a server error of ready pods leads to their log, and one without pods to the preview", () => {
  const survey = surveyed(503, routed, readyPod);
  expect(attention(survey, { diagnoses: [], logs: ["refused"] })).toMatchObject([
    { advice: expect.stringContaining("`npx croft logs wiki --stack home`"), log: ["refused"] },
  ]);
  expect(attention(survey, { diagnoses: [], logs: undefined })).toMatchObject([
    { advice: expect.stringContaining("`npx croft preview --stack home`") },
  ]);
});
