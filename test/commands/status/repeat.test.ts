/** One timeout is no alarm, and two are. A real mount stalls in test/lab/operation/status. */
import { describe, expect, test } from "vitest";
import { repeatTimeouts } from "#commands/status/command";
import { reportOf } from "#commands/status/report";
import {
  answer,
  type Answers,
  fullSite,
  page,
  problems,
  response,
  surveyOf,
  WEB_APP,
} from "./answers";

type Changes = Record<string, Answers>;

/** @param second undefined if no host can be reached by then */
async function look(first: Changes, second?: Changes, site = fullSite) {
  const asked: string[] = [];
  const survey = await repeatTimeouts(
    surveyOf(first, site),
    async (hosts, questionsOf, seconds) => {
      for (const host of hosts)
        asked.push(`${host.name}: ${Object.keys(questionsOf(host)).join()} in ${seconds} s`);
      return { answered: second ? surveyOf(second, site).answered : [] };
    },
  );
  return { asked, problems: problems(reportOf(survey)) };
}

const exit = (code: number, stderr = "") => answer({}, { code, stderr });
const unanswered = { code: "000", exit: 28, "ended at": 10 };

describe.each<[string, Changes]>([
  ["storage: Ceph does not answer", { all: { ceph: exit(124) } }],
  [
    "storage: Ceph does not answer: the monitors do not answer",
    { all: { ceph: exit(4, "the monitors do not answer") } },
  ],
  ["storage: /srv/home does not answer on node2", { node2: { "/srv/home": exit(137) } }],
  ["cluster: its API does not answer on node1", { node1: { cluster: exit(124), api: exit(28) } }],
  ["cluster: its API server is not ready on node1", { node1: { api: exit(28) } }],
  ["cluster: etcd is not healthy on node1", { node1: { etcd: exit(28) } }],
  ["mesh: node2 is cut off from gate, node1, node3", { node2: { mesh: answer({ reached: "" }) } }],
  ["alerts: no answer from Prometheus on gate", { gate: { Prometheus: exit(28) } }],
  ["gate: timed out reporting: disks", { gate: { disks: undefined } }],
  [`${WEB_APP}: no answer through gate`, { gate: { "web apps": page(80, unanswered) } }],
])("%s", (problem, late) => {
  test("is not reported after one timeout", async () =>
    expect((await look(late, {})).problems).toEqual([]));
  test("is reported after two", async () =>
    expect((await look(late, late)).problems).toEqual([problem]));
  test("is reported if its host is gone by then", async () =>
    expect((await look(late)).problems).toEqual([problem]));
});

test("only timeouts that would be reported are repeated, with more time", async () => {
  const first = {
    node1: { ceph: exit(124), updates: undefined, etcd: exit(7) },
    node2: { etcd: exit(28) },
  };
  expect(await look(first, {})).toEqual({
    asked: ["node2: etcd in 20 s"],
    problems: ["cluster: etcd is not healthy on node1"],
  });
});

test("two web apps that time out once each are not reported", async () => {
  const [files] = fullSite.web!.pages!;
  const site = {
    ...fullSite,
    web: { ...fullSite.web!, pages: [files!, { ...files!, name: "wiki" }] },
  };
  const wiki = WEB_APP.replace("files", "wiki");
  const round = (late: string, quick: string) => ({
    gate: { "web apps": answer({ [late]: response(unanswered), [quick]: response({}) }) },
  });
  expect(await look(round(wiki, WEB_APP), round(WEB_APP, wiki), site)).toEqual({
    asked: ["gate: web apps in 20 s"],
    problems: [],
  });
});
