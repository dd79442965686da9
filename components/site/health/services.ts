import { type Host, isNode, type Site } from "#inventory/site";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { counted } from "../../common/units";
import { nodeConstants } from "../../kubernetes/live/shell";
import { platformUnitsOf } from "./duties";
import {
  askedFor,
  type Problem,
  repairAdvice,
  type Topic,
  unknown,
} from "../../common/health-topic";

/**
 * Exists from the moment at which `croft patch` begins to reboot a host. The reboot removes it,
 * since it empties /run.
 */
export const rebootScript = "/run/croft-restart.sh";

const text = shellScripts(__dirname, "services.sh", {
  ...nodeConstants,
  REBOOT_SCRIPT: rebootScript,
})("report_services");

const unitsOn = (site: Site, host: Host) => ({ units: platformUnitsOf(site, host).join(" ") });

/** The systemd services of the platform, and the other enabled services of each host. */
export const servicesTopic: Topic = {
  questions: (site, host) => ({ services: { text, vars: unitsOn(site, host) } }),

  evaluate(survey) {
    const asked = askedFor(survey, "services").filter(({ answer }) => answer);
    if (asked.length === 0) return unknown;
    const all = asked.flatMap(({ host }) => platformUnitsOf(survey.site, host)).length;
    const inactive = asked.flatMap(({ facts }) => rows(facts["inactive"])).length;
    const problems = asked.flatMap(({ host, facts }): Problem[] => {
      const base = { subject: host.name, advice: repairAdvice(survey) };
      const stopped = (unit: string) => ({ ...base, problem: `${unit} does not run` });
      const passing = [
        ...(facts["rebooting"] ? ["is about to reboot"] : []),
        ...(isNode(host) && !facts["pod_network"] ? ["the pod network is not up"] : []),
      ];
      return [
        ...rows(facts["inactive"]).map((unit): Problem => ({
          ...stopped(unit),
          severity: "blocking",
        })),
        ...passing.map((problem): Problem => ({
          ...base,
          problem,
          severity: "blocking",
          unlisted: true,
        })),
        // These are the owner's. Many machines have one that fails at every boot and that nobody
        // misses.
        ...rows(facts["failed"]).map((unit): Problem => ({
          ...stopped(unit),
          severity: "degraded",
          unlisted: true,
        })),
      ];
    });
    return {
      summary: `${all - inactive} of ${counted(all, "platform service")} running`,
      problems,
    };
  },
};
