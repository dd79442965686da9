import { inMesh } from "#components/common/metrics-ports";
import {
  isAnswer,
  parseTranscript,
  type Transcript,
} from "#components/releases/readiness/web-apps";
import { shellScripts } from "#provider/shell-file";
import { exposedPorts, entryHostsOf } from "../../ports/exposed-ports";
import { probePathOf, type Route, urlOf, runningRoutes } from "../plan";
import { type Host, type Site, webEntryHosts } from "#inventory/site";
import { command } from "#inventory/suggest";
import { bracketed, rows, words } from "#provider/text";
import { isReady } from "#components/kubernetes/live/pods/pod";
import { clusterObjects, listing } from "#components/kubernetes/health/objects";
import {
  askedFor,
  namesOf,
  type Problem,
  repairAdvice,
  type Survey,
  TIMEOUT_SECONDS,
  type Topic,
  unknown,
} from "#components/common/health-topic";
import { counted } from "#components/common/units";
import { isDeclaredStopped } from "#components/releases/containers/containers";

const text = shellScripts(__dirname, "web-apps.sh")("report_web_apps");
const QUESTION = "web apps";
const INGRESSES = "ingresses";
const ingresses = listing(INGRESSES, "ingresses -A", "{.metadata.namespace} {.spec.rules[*].host}");

/**
 * All requests of a host end together. One that had less time than this for its response proves
 * nothing.
 */
const FAIR_SECONDS = TIMEOUT_SECONDS / 2;
/** curl's exit code. */
const TIMED_OUT = "28";

interface WebApp {
  readonly name: string;
  /** The hosts that clients connect to. */
  readonly entries: readonly Host[];
  readonly url: (entry: Host) => string;
  /** The URL of a server outside the cluster. @default absent: in the cluster */
  readonly upstream?: string | undefined;
  /**
   * Whether a status may come from a middleware, before the application was asked.
   * @default absent: none does
   */
  readonly isRefusal?: (code: number) => boolean;
  /** @default absent: it is served on a port */
  readonly route?: Route;
  /** @default absent: it is none's */
  readonly release?: string | undefined;
}

const probeUrlOf = (route: Route) => urlOf({ ...route, path: probePathOf(route) });

/**
 * A service for forward authentication refuses with any status, such as a redirect to its own page.
 */
function refusalsOf({ from, login }: Route) {
  const asksForLogin = login !== undefined && login.except === undefined;
  return (code: number) => (asksForLogin && code >= 300) || (from === "home" && code === 403);
}

function webAppsOf(site: Site): WebApp[] {
  const named = runningRoutes(site).map((route): WebApp => ({
    name: urlOf(route),
    entries: webEntryHosts(site),
    url: () => probeUrlOf(route),
    upstream: route.url,
    isRefusal: refusalsOf(route),
    route,
    release: route.release,
  }));
  const plain = site.releases
    .flatMap((release) =>
      exposedPorts(release.name, release).filter(
        ({ service }) => !isDeclaredStopped(release, service),
      ),
    )
    .filter(({ port }) => port === 80)
    .map((exposed): WebApp => ({
      name: `web app of ${exposed.release}`,
      release: exposed.release,
      entries: entryHostsOf(site.hosts, exposed),
      url: ({ address }) => `http://${bracketed(address)}/`,
    }));
  return [...named, ...plain];
}

/** One from each host that was asked for any web app. */
export function responsesTo(survey: Survey, route: Route): Transcript[] {
  const url = probeUrlOf(route);
  return askedFor(survey, QUESTION).map(({ facts }) => parseTranscript(facts[url]));
}

/**
 * Whether the cluster has no Ingress for a route, as before the first start of its release. False
 * if that is unknown.
 */
export function lacksIngress(survey: Survey, { host, url, release }: Route): boolean {
  const [listed] = askedFor(survey, INGRESSES).flatMap(({ facts }) => facts["ingresses"] ?? []);
  const namespace = survey.site.releases.find(({ name }) => name === release)?.namespace;
  const hasHost = (row: string) => {
    const [its, ...hosts] = words(row);
    return its === (namespace ?? its) && hosts.includes(host);
  };
  return url === undefined && listed !== undefined && !rows(listed).some(hasHost);
}

/** Traefik answers 404 itself for a route that it lacks, and for one without a ready pod. */
function isUnrouted(survey: Survey, route: Route): boolean {
  if (lacksIngress(survey, route)) return true;
  const release = survey.site.releases.find(({ name }) => name === route.release);
  if (release === undefined) return false;
  const container = release.programs?.find(({ name }) => name === route.service);
  const prefix = container === undefined ? "" : `${container.pod}-`;
  const pods = clusterObjects(survey)?.filter(
    ({ kind, namespace, namePrefix }) =>
      kind === "Pod" && namespace === release.namespace && namePrefix.startsWith(prefix),
  );
  return pods !== undefined && !pods.some(isReady);
}

/** What to do about a web app that does not answer. @param code its status; 0 if there was none */
function explain(
  { upstream, release }: WebApp,
  code: number,
  survey: Survey,
): Pick<Problem, "advice" | "log"> {
  if (upstream) return { advice: `See whether ${upstream} answers.` };
  const { diagnoses: [found] = [], logs } = survey.examinations?.get(release ?? "") ?? {};
  if (found !== undefined)
    return { advice: `${release} is not ready: ${found.cause}. ${found.advice ?? ""}`.trim() };
  if (logs === undefined || code < 500) return { advice: repairAdvice(survey) };
  return {
    advice: `Its pods are ready, so look for a wrong setting in releases.${release}. \`${command("logs", `${release} --stack ${survey.stack}`)}\` has the whole log.`,
    log: logs,
  };
}

const wasSent = (response: Transcript) => Number(response["bytes sent"]) > 0;

/** @param proxyWorks whether the host could send any of its requests */
function stateOf(response: Transcript, proxyWorks: boolean): "up" | "down" | "unknown" {
  const code = Number(response["code"]);
  if (code > 0) return isAnswer({ status: code }) ? "up" : "down";
  if (response["exit"] === undefined) return "unknown";
  if (response["exit"] !== TIMED_OUT) return "down";
  // A reverse proxy that accepts only some connections in time is busy, which says nothing about
  // the application.
  if (!wasSent(response) && proxyWorks) return "unknown";
  const start = wasSent(response) ? Number(response["sent at"]) : 0;
  return Number(response["ended at"]) - start >= FAIR_SECONDS ? "down" : "unknown";
}

/**
 * Each host that clients connect to sends the requests itself, so the workstation needs nothing but
 * SSH.
 */
export const webAppsTopic: Topic = {
  questions(site, host) {
    const urls = webAppsOf(site)
      .filter(({ entries }) => entries.includes(host))
      .map(({ url }) => url(host));
    const vars = { urls: urls.join(" "), route: `:443:${inMesh(host, 443)}` };
    const listsRoutes = host.roles.includes("control-plane") && runningRoutes(site).length > 0;
    return {
      ...(urls.length > 0 && { [QUESTION]: { text, vars } }),
      ...(listsRoutes && { [INGRESSES]: ingresses }),
    };
  },

  evaluate(survey) {
    const asked = askedFor(survey, QUESTION).map(({ host, facts }) => ({
      host,
      facts,
      proxyWorks: Object.values(facts).map(parseTranscript).some(wasSent),
    }));
    if (asked.length === 0) return unknown;
    const all = webAppsOf(survey.site).map((app) => {
      const probes = asked
        .filter(({ host }) => app.entries.includes(host))
        .map(({ host, facts, proxyWorks }) => {
          const fact = app.url(host);
          const response = parseTranscript(facts[fact]);
          const code = Number(response["code"]);
          const isProxysOwn = code === 404 && app.route && isUnrouted(survey, app.route);
          const state = isProxysOwn ? "down" : stateOf(response, proxyWorks);
          const timeouts =
            !code && response["exit"] === TIMED_OUT ? [{ host, question: QUESTION, fact }] : [];
          return {
            host,
            code,
            timeouts,
            state: state === "up" && app.isRefusal?.(code) ? "refused" : state,
          };
        });
      return { ...app, probes, failed: probes.filter(({ state }) => state === "down") };
    });
    const served = all.filter(({ probes }) => probes.some(({ state }) => state === "up"));
    const late = all.filter(({ probes }) => probes.every(({ state }) => state === "unknown"));
    const refused = all.filter(
      (app) => !served.includes(app) && app.probes.some(({ state }) => state === "refused"),
    );
    const rest = [
      refused.length > 0 ? `, ${refused.length} not checked without access` : "",
      late.length > 0 ? `, ${late.length} not checked in time` : "",
    ].join("");
    return {
      summary: `${served.length} of ${counted(all.length, "web app")} answering${rest}`,
      incomplete: late.length > 0,
      problems: [
        ...all
          .filter(({ failed }) => failed.length > 0)
          .map((app): Problem => {
            const { name, failed, release } = app;
            const { code } = failed[0]!;
            return {
              subject: name,
              severity: "degraded",
              key: `${name} does not answer`,
              timeouts: failed.flatMap(({ timeouts }) => timeouts),
              problem: `${code ? `error ${code}` : "no answer"} through ${namesOf(failed)}`,
              release,
              ...explain(app, code, survey),
            };
          }),
        // Maintenance waits for them. The key is their own, so that it does not excuse an app that
        // fails later.
        ...late.map(({ name }): Problem => ({
          subject: name,
          severity: "degraded",
          unlisted: true,
          problem: "not checked in time",
          advice: "Try again when the site is less busy.",
        })),
      ],
    };
  },
};
