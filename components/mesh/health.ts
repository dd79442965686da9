import { shellScripts } from "../../provider/shell-file";
import { meshInterfaces } from "./live/names";
import { rows } from "../../provider/text";
import { askedFor, namesOf, repairAdvice, type Topic, unknown } from "../common/health-topic";
import { counted } from "../common/units";

const text = shellScripts(__dirname, "health.sh")("report_mesh");

/** Whether packets get from each host to each other, by whatever carrier or relay. */
export const meshTopic: Topic = {
  questions(site, host) {
    const others = site.hosts.filter((other) => other !== host && other.state === "present");
    const peers = others.map(({ meshAddress }) => meshAddress).join(" ");
    const interfaces = Object.values(meshInterfaces).join(" ");
    return { mesh: { text, vars: { peers, interfaces } } };
  },

  evaluate(survey) {
    const members = askedFor(survey, "mesh")
      .filter(({ answer }) => answer)
      .map(({ host, facts }) => ({ host, reached: new Set(rows(facts["reached"])) }));
    if (members.length === 0) return unknown;
    const missedBy = (member: (typeof members)[number], among: typeof members) =>
      among.filter(
        (other) =>
          other !== member &&
          !(
            member.reached.has(other.host.meshAddress) && other.reached.has(member.host.meshAddress)
          ),
      );
    // A broken link is reported once, at the end that has more of them.
    const broken = members
      .map((member) => ({ member, count: missedBy(member, members).length }))
      .sort((a, b) => b.count - a.count)
      .map(({ member }) => member)
      .map((member, at, all) => ({ host: member.host, missed: missedBy(member, all.slice(at)) }))
      .filter(({ missed }) => missed.length > 0);
    const { hosts, mesh } = survey.site;
    return {
      summary: `${mesh.carriers.join(" and ")}, ${members.length - broken.length} of ${counted(hosts.length, "host")} connected`,
      problems: broken.map(({ host, missed }) => ({
        subject: "mesh",
        severity: "degraded",
        problem: `${host.name} is cut off from ${namesOf(missed)}`,
        // A lost packet and a late one look the same.
        timeouts: [host, ...missed.map((peer) => peer.host)].map((end) => ({
          host: end,
          question: "mesh",
        })),
        advice: repairAdvice(survey),
      })),
    };
  },
};
