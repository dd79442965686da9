import { setTimeout as sleep } from "node:timers/promises";
import { refuseUnkeptOnHosts } from "../../components/data/recovery/unkept";
import { changeNode } from "../../components/kubernetes/live/node/drain";
import { siteStopSeconds } from "../../components/kubernetes/plan";
import { checkHealth, type HealthProblem } from "../../components/site/health/check";
import { downtimeRisks, peersOf } from "../../components/site/health/downtime";
import { isPresent } from "../../components/site/health/duties";
import { ceph } from "../../components/storage/live/commands";
import { planStorage } from "../../components/storage/plan";
import { type Host, withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import type { Lock } from "./lock";
import { hostScript, linesOf, packagesScript } from "./scripts";
import { parseSurvey, type Survey, wantedOf } from "./survey";

/** All that a run does to the world. */
export interface Steps {
  /** Makes sure that no other run is at work. */
  lock(): Promise<void>;
  survey(host: Host, security: boolean): Promise<Survey>;
  /**
   * @param leaving a host that is about to go down; the reasons against that are blocking problems
   * too
   */
  problems(leaving?: Host): Promise<readonly HealthProblem[]>;
  /** @throws UsageError if its pods have data outside their volumes */
  refuseUnkept(host: Host): Promise<void>;
  download(survey: Survey): Promise<unknown>;
  /** Notes on the host that its turn has begun, and what was degraded then. */
  begin(host: Host, degraded: readonly string[]): Promise<unknown>;
  end(host: Host): Promise<unknown>;
  changeNode(host: Host, what: "drain" | "admit"): Promise<unknown>;
  /** Whether Ceph is to leave the host's data where they are while it is away. */
  holdData(host: Host, hold: boolean): Promise<unknown>;
  /** @returns packaged configuration files that were not put in place, and reasons for a restart */
  install(survey: Survey): Promise<{ readonly kept: string[]; readonly restart: string[] }>;
  restart(host: Host): Promise<unknown>;
  hasRestarted(host: Host): Promise<boolean>;
  pause(seconds: number): Promise<void>;
  /** On a clock that only goes forward. */
  seconds(): number;
}

/** A year's updates, on a memory card. */
const APT_SECONDS = 3 * 60 * 60;

/** The steps on real hosts. */
export function stepsOn(
  stack: string,
  context: CommandContext & SiteContext,
  lock: Pick<Lock, "take" | "release">,
): Steps {
  const { site, session } = context;
  const onHost = (host: Host, name: string, vars = {}) =>
    session.run(accessOf(host), { text: hostScript(name), vars });
  const withApt = async (host: Host, name: string, vars: Record<string, string>) => {
    const script = { text: packagesScript(name), vars };
    return (await session.run(accessOf(host), script, { timeoutSeconds: APT_SECONDS })).facts;
  };
  return {
    lock: () => lock.take(),
    survey: async (host, security) =>
      parseSurvey(
        host,
        await withApt(host, "survey_updates", { only: security ? "security" : "" }),
      ),
    async problems(leaving) {
      const problems = await checkHealth(stack, site, context.env);
      // A host that is down is a problem already, and asking it would take minutes.
      if (leaving === undefined || problems.some(({ topic }) => topic === "hosts")) return problems;
      const risks = await downtimeRisks(session, [leaving.name], peersOf(site, [leaving])).catch(
        ({ message }: Error) => [message],
      );
      return [
        ...problems,
        ...risks.map((text): HealthProblem => ({ topic: "hosts", severity: "blocking", text })),
      ];
    },
    refuseUnkept: (host) => refuseUnkeptOnHosts([host], context),
    download: (survey) => withApt(survey.host, "download_updates", { wanted: wantedOf(survey) }),
    begin: (host, degraded) => onHost(host, "write_note", { degraded: degraded.join("\n") }),
    end: (host) => onHost(host, "remove_note"),
    changeNode: ({ name }, what) =>
      changeNode(session, withRole(site, "control-plane").map(accessOf), what, name),
    holdData({ name }, hold) {
      const prefix = hold ? "osd set-group" : "osd unset-group";
      const command = { prefix, flags: "noout", who: [name] };
      const names = planStorage(site)!.administrators;
      const members = site.hosts.filter((host) => isPresent(host) && names.includes(host.name));
      return ceph(session, members.map(accessOf), [{ to: "mon", command }]);
    },
    async install(survey) {
      const facts = await withApt(survey.host, "install_updates", { wanted: wantedOf(survey) });
      return { kept: linesOf(facts["kept"]), restart: linesOf(facts["restart"]) };
    },
    async restart(host) {
      const goesAway = ({ name, jump }: Host): boolean =>
        name === host.name || (jump !== undefined && goesAway(jump));
      await onHost(host, "begin_restart", {
        stop_script: hostScript("stop_daemons"),
        stop_seconds: String(siteStopSeconds(site)),
      });
      await lock.release(site.hosts.filter(goesAway).map(({ name }) => name));
    },
    hasRestarted,
    pause: (seconds) => sleep(seconds * 1000),
    seconds: () => performance.now() / 1000,
  };
}

/** Over a new connection: the session would wait long for a host that it has known. */
async function hasRestarted(host: Host): Promise<boolean> {
  const pool = new Pool();
  try {
    const script = { text: hostScript("has_restarted") };
    return (await new Probes(pool).ask(accessOf(host), script, false)).code === 0;
  } catch {
    return false;
  } finally {
    await pool.close();
  }
}
