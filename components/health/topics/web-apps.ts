import { inMesh } from "../../metrics-ports";
import { exposedPorts, entryHostsOf } from "../../ports/exposed-ports";
import { webAppHosts, planWeb } from "../../web/plan";
import { type Host, type Site, withRole } from "../../../inventory/site";
import { bracketed } from "../../../provider/text";
import { askedFor, namesOf, repairAdvice, healthScript, type Topic, unknown } from "../topic";
import { counted } from "../../units";

const text = healthScript("report_web_app");

interface WebApp {
  /** The name of its question too. */
  readonly name: string;
  /** The hosts that clients connect to. */
  readonly entries: readonly Host[];
  readonly vars: (entry: Host) => Readonly<Record<"url" | "route", string>>;
  /** The URL of a server outside the cluster. @default absent: in the cluster */
  readonly upstream?: string | undefined;
}

/** Name of the question for a web app of the `web` section. */
export const webAppQuestion = (host: string): string => `https://${host}/`;

function webAppsOf(site: Site): WebApp[] {
  const balancers = withRole(site, "load-balancer");
  const outside = planWeb(site)?.outside?.pages;
  const named = webAppHosts(site).map((host): WebApp => ({
    name: webAppQuestion(host),
    entries: balancers.length > 0 ? balancers : withRole(site, "worker"),
    vars: (entry) => ({ url: `https://${host}/`, route: `::${inMesh(entry, 443)}` }),
    upstream: outside?.find((one) => one.host === host)?.url,
  }));
  const plain = site.releases
    .flatMap((release) => exposedPorts(release.name, release))
    .filter(({ port }) => port === 80)
    .map((exposed): WebApp => ({
      name: `web app of ${exposed.release}`,
      entries: entryHostsOf(site.hosts, exposed),
      vars: ({ address }) => ({ url: `http://${bracketed(address)}/`, route: ":::" }),
    }));
  return [...named, ...plain];
}

/** A login, or an application that has nothing at "/", is an answer. */
const isAnswer = (code = "") => /^[1-4]\d\d$/.test(code);

/** Each host that clients connect to sends the request itself, so the workstation needs nothing but SSH. */
export const webApps: Topic = {
  questions: (site, host) =>
    Object.fromEntries(
      webAppsOf(site)
        .filter(({ entries }) => entries.includes(host))
        .map(({ name, vars }) => [name, { text, vars: vars(host) }]),
    ),

  judge(survey) {
    const all = webAppsOf(survey.site).map((app) => {
      const asked = askedFor(survey, app.name);
      return { ...app, asked, failed: asked.filter(({ facts }) => !isAnswer(facts["code"])) };
    });
    if (all.every(({ asked }) => asked.length === 0)) return unknown;
    const served = all.filter(({ asked, failed }) => failed.length < asked.length);
    return {
      summary: `${served.length} of ${counted(all.length, "web app")} answering`,
      problems: all
        .filter(({ failed }) => failed.length > 0)
        .map(({ name, failed, upstream }) => {
          const code = Number(failed[0]!.facts["code"]);
          return {
            subject: name,
            severity: "degraded",
            key: `${name} does not answer`,
            problem: `${code ? `error ${code}` : "no answer"} through ${namesOf(failed)}`,
            advice: upstream ? `See whether ${upstream} answers.` : repairAdvice(survey),
          };
        }),
    };
  },
};
