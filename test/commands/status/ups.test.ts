/**
 * The variables' names are from NUT's docs/nut-names.txt. test/lab/operation/ups has the answers of
 * a real upsc.
 */
import { expect, test } from "vitest";
import { siteOf, stackDocument } from "../../support/stacks";
import { answer, type Answers, report } from "./answers";

const reporting = (status: string, more = "battery.charge: 97\nbattery.runtime: 1500\n") => ({
  ups: answer({ variables: `Init SSL without certificate database\n${more}ups.status: ${status}` }),
});

function judged(changes: Record<string, Answers>, ups: object = { host: "gate" }) {
  const { layers, attention } = report(changes, siteOf({ ...stackDocument("lab"), ups }));
  const ours = attention.filter(({ subject, problem }) => /\bups\b/i.test(`${subject} ${problem}`));
  return [layers["ups"]!.summary, ...ours.map(({ subject, problem }) => `${subject}: ${problem}`)];
}

const time = "a shutdown takes up to 255 s";

test.each([
  ["OL CHRG", "on mains power", []],
  ["OB CAL", "on mains power", []],
  ["OB DISCHRG", "on battery", ["ups: mains power has failed"]],
  ["FSD OL", "on mains power", ["ups: the site is shutting down"]],
  ["OL RB", "on mains power", ["ups: its battery is worn out"]],
])("a UPS that reports %s", (status, source, problems) =>
  expect(judged({ all: reporting(status) })).toEqual([
    `${source}, 97% charged, runtime 25 minutes; ${time}`,
    ...problems,
  ]),
);

test.each([
  [{ host: "gate" }, 375, "`shutdownAfter` and the shutdown need"],
  [{ server: "ups@nas" }, 255, "the shutdown needs"],
])("the runtime of %j must be %d s", (ups, needed, what) => {
  const at = (runtime: number) =>
    judged({ all: reporting("OL", `battery.runtime: ${runtime}\n`) }, ups).slice(1);
  expect([at(needed), at(needed - 1)]).toEqual([
    [],
    [`ups: its runtime of ${needed - 1} s is shorter than the ${needed} s that ${what}`],
  ]);
});

test("a simple UPS reports neither charge nor runtime", () =>
  expect(judged({ all: reporting("OL", "") })).toEqual([
    `on mains power, charge unknown, runtime unknown; ${time}`,
  ]));

test("a host that would not notice an outage is named", () =>
  expect(
    judged({
      all: reporting("OL"),
      node1: { ups: answer({ error: "Init SSL\nError: Access denied" }) },
      node2: {
        ups: answer({ ...reporting("OL").ups.facts, inactive: "croft-ups-monitor.service\n" }),
      },
    }).slice(1),
  ).toEqual([
    "node1: cannot read the UPS ups@10.66.0.10, and would not notice a power outage: Access denied",
    "node2: croft-ups-monitor.service does not run",
  ]));
