/**
 * Which requests count as "down". Real requests are made in test/commands/status/survey.test.ts.
 */
import { expect, test } from "vitest";
import { reportOf } from "#commands/status/report";
import { healthProblems } from "#components/site/health/check";
import type { Site } from "#inventory/site";
import {
  answer,
  fullSite,
  inDays,
  problems,
  response,
  surveyOf,
  WEB_APP,
} from "#test/commands/status/answers";

const backend = { service: "shop", port: 80 };
const pages = [
  { name: "shop", ...backend },
  { name: "shop", path: "/api", ...backend },
];
const site: Site = {
  ...fullSite,
  releases: [{ name: "shop", namespace: "shop", chart: "charts/visits", values: {}, pages }],
};
const [SHOP, API] = ["https://shop.home.internal/", "https://shop.home.internal/api"];
const surveyWith = (facts: Record<string, string>) =>
  surveyOf({ all: { "web apps": answer(facts) } }, site);
const others = { [SHOP]: response({}), [WEB_APP]: response({}) };
const timeout = (sent: number, ended: number) =>
  response({ code: "000", exit: 28, "bytes sent": sent && 80, "sent at": sent, "ended at": ended });

test.each([
  ["was never made", {}],
  ["was sent shortly before the timeout", { [API]: timeout(5.5, 10) }],
  ["got no connection from a proxy that serves others", { [API]: timeout(0, 10) }],
])("a web app is unknown if its request %s", (_, facts) => {
  const survey = surveyWith({ ...others, ...facts });
  const report = reportOf(survey);
  expect(report.layers["pages"]).toEqual({
    state: "unknown",
    summary: "2 of 3 web apps answering, 1 not checked in time",
  });
  expect(report.attention).toEqual([]);
  // Broken by: letting `patch` go on to the next host, or `power on` report that all web apps
  // answer.
  expect(healthProblems(survey)).toEqual([
    { topic: "pages", severity: "degraded", text: `${API}: not checked in time` },
  ]);
});

test("a web app is down if it had five seconds to answer, also while others are unknown", () => {
  const report = reportOf(surveyWith({ [SHOP]: response({}), [API]: timeout(5, 10) }));
  expect(problems(report)).toEqual([`${API}: no answer through gate`]);
  expect(report.layers["pages"]).toEqual({
    state: "attention",
    summary: "1 of 3 web apps answering, 1 not checked in time",
  });
});

test("a proxy that accepts no connection at all is not taken for a busy one", () =>
  expect(problems(reportOf(surveyWith({ [SHOP]: timeout(0, 10), [API]: timeout(0, 2) })))).toEqual([
    `${SHOP}: no answer through gate`,
  ]));

test("the certificate of a name with several paths is reported once", () => {
  const ending = response({ "expire date": inDays(9) });
  expect(problems(reportOf(surveyWith({ ...others, [SHOP]: ending, [API]: ending })))).toEqual([
    `${SHOP}: the certificate expires in 9 days`,
  ]);
});
