import { inMesh } from "../../../components/metrics-ports";
import { exposedPorts, frontsOf } from "../../../components/ports/exposed-ports";
import { pageHosts, planWeb } from "../../../components/web/plan";
import { type Host, type Site, withRole } from "../../../inventory/site";
import { bracketed } from "../../../provider/text";
import { askedFor, namesOf, repairAdvice, statusScript, type Topic, unknown } from "../topic";
import { counted } from "../../units";

const text = statusScript("report_web_app");

interface Page {
  /** Also that of its question. */
  readonly name: string;
  /** The hosts at which visitors come in. */
  readonly fronts: readonly Host[];
  readonly vars: (front: Host) => Readonly<Record<"url" | "route", string>>;
  /** Where its program answers. @default absent: in the cluster */
  readonly program?: string | undefined;
}

/** Name of the question for a page of the `web` section. */
export const pageQuestion = (host: string): string => `https://${host}/`;

function pagesOf(site: Site): Page[] {
  const balancers = withRole(site, "load-balancer");
  const outside = planWeb(site)?.outside?.pages;
  const named = pageHosts(site).map((host): Page => ({
    name: pageQuestion(host),
    fronts: balancers.length > 0 ? balancers : withRole(site, "worker"),
    vars: (front) => ({ url: `https://${host}/`, route: `::${inMesh(front, 443)}` }),
    program: outside?.find((one) => one.host === host)?.url,
  }));
  const plain = site.releases
    .flatMap((release) => exposedPorts(release.name, release))
    .filter(({ port }) => port === 80)
    .map((exposed): Page => ({
      name: `page of ${exposed.release}`,
      fronts: frontsOf(site.hosts, exposed),
      vars: ({ address }) => ({ url: `http://${bracketed(address)}/`, route: ":::" }),
    }));
  return [...named, ...plain];
}

/** A login, or an application that has nothing at "/", is an answer. */
const isAnswer = (code = "") => /^[1-4]\d\d$/.test(code);

/** Each front asks itself, so a workstation that reaches the site by SSH alone sees the same. */
export const pages: Topic = {
  questions: (site, host) =>
    Object.fromEntries(
      pagesOf(site)
        .filter(({ fronts }) => fronts.includes(host))
        .map(({ name, vars }) => [name, { text, vars: vars(host) }]),
    ),

  judge(survey) {
    const all = pagesOf(survey.site).map((page) => {
      const asked = askedFor(survey, page.name);
      return { ...page, asked, failed: asked.filter(({ facts }) => !isAnswer(facts["code"])) };
    });
    if (all.every(({ asked }) => asked.length === 0)) return unknown;
    const served = all.filter(({ asked, failed }) => failed.length < asked.length);
    return {
      summary: `${served.length} of ${counted(all.length, "page")} answering`,
      attention: all
        .filter(({ failed }) => failed.length > 0)
        .map(({ name, failed, program }) => {
          const code = Number(failed[0]!.facts["code"]);
          return {
            subject: name,
            problem: `${code ? `error ${code}` : "no answer"} through ${namesOf(failed)}`,
            advice: program ? `See whether ${program} answers.` : repairAdvice(survey),
          };
        }),
    };
  },
};
