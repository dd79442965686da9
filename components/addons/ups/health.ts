import { shellScripts } from "#provider/shell-file";
import {
  askedFor,
  hasTimedOut,
  type Problem,
  repairAdvice,
  type Topic,
  unknown,
} from "../../common/health-topic";
import { duration } from "../../common/units";
import { rows, words } from "#provider/text";
import { units } from "./places";
import { planUps, type UpsPlan } from "./plan";

const text = shellScripts(__dirname, "health.sh")("report_ups");

/** Each host on the UPS asks for itself, since one that cannot would run until the power is cut. */
export const upsTopic: Topic = {
  questions(site, { name }) {
    const plan = planUps(site);
    if (!plan?.hosts.some((host) => host.name === name)) return {};
    const needed = [
      ...(plan.own?.host === name ? [units.driver, units.server] : []),
      ...(plan.watcher?.name === name ? [units.watch] : []),
      units.monitor,
      units.writing,
    ];
    return { ups: { text, vars: { ups: plan.address, units: needed.join(" ") } } };
  },

  evaluate(survey) {
    const plan = planUps(survey.site)!;
    const asked = askedFor(survey, "ups");
    if (asked.length === 0) return unknown;
    const ofHosts = asked.flatMap(({ facts, ...probe }): Problem[] => [
      ...rows(facts["inactive"]).map((unit) => ({
        subject: probe.host.name,
        problem: `${unit} does not run`,
        advice: repairAdvice(survey),
      })),
      ...("variables" in facts
        ? []
        : [
            {
              subject: probe.host.name,
              timeouts: [probe].filter(hasTimedOut),
              ...unreadable(plan, facts["error"]),
            },
          ]),
    ]);
    const answer = asked.find(({ facts }) => "variables" in facts)?.facts["variables"];
    if (answer === undefined) return { summary: "no answer from the UPS", problems: ofHosts };
    const { summary, problems } = judgeBattery(plan, answer);
    return { summary, problems: [...problems, ...ofHosts] };
  },
};

function unreadable({ address, own }: UpsPlan, output = "") {
  const reason = /^Error: (.*)/m.exec(output)?.[1] ?? "no answer";
  return {
    problem: `cannot read the UPS ${address}, and would not notice a power outage: ${reason}`,
    advice: own
      ? `Check the UPS's cable. \`journalctl -u ${units.driver}\` on ${own.host} says more.`
      : "Check `ups.server`, and that this server runs and admits the host.",
  };
}

/**
 * @param answer the output of upsc
 * @see NUT's docs/nut-names.txt, and "Status data" in docs/new-drivers.txt
 */
function judgeBattery({ own, neededSeconds, shutdownSeconds }: UpsPlan, answer: string) {
  const variable = (name: string) =>
    rows(answer)
      .find((row) => row.startsWith(`${name}: `))
      ?.slice(name.length + 2);
  const status = words(variable("ups.status") ?? "");
  const charge = variable("battery.charge");
  const runtime = Number(variable("battery.runtime"));
  const onBattery = status.includes("OB") && !status.includes("CAL");
  const problems: Problem[] = [];
  const report = (problem: string, advice: string) =>
    problems.push({ subject: "ups", problem, advice });
  if (status.includes("FSD"))
    report("the site is shutting down", "It starts again when the UPS has mains power.");
  else if (onBattery)
    report("mains power has failed", "If the outage lasts, the hosts shut down by themselves.");
  else if (runtime < neededSeconds)
    report(
      `its runtime of ${runtime} s is shorter than the ${neededSeconds} s that ` +
        (own ? "`shutdownAfter` and the shutdown need" : "the shutdown needs"),
      `Unless it is still charging, ${own ? "lower `ups.shutdownAfter`, " : ""}take load off it or replace its battery.`,
    );
  if (status.includes("RB")) report("its battery is worn out", "Replace the battery.");
  const state = [
    onBattery ? "on battery" : "on mains power",
    charge === undefined ? "charge unknown" : `${Math.round(Number(charge))}% charged`,
    Number.isNaN(runtime) ? "runtime unknown" : `runtime ${duration(runtime)}`,
  ];
  return { summary: `${state.join(", ")}; a shutdown takes up to ${shutdownSeconds} s`, problems };
}
