import { askedFor, type Survey, type Topic, unknown } from "#components/common/health-topic";
import { clusterScript } from "#components/kubernetes/health/objects";
import {
  authorityAdvice,
  certificateExpiries,
  renewalDays,
  urgentDays,
} from "#components/kubernetes/live/node/certificates";
import { isNode } from "#inventory/site";
import { DAY_SECONDS, duration } from "#components/common/units";
import { urlOf, webAppRoutes } from "../plan";
import { lacksIngress, responsesTo } from "./web-apps";

const questions = { certificates: { text: clusterScript("report_certificates") } };
/** `pulumi up` renews far earlier, but a site that is left alone needs nobody until then. */
const URGENT_SECONDS = urgentDays * DAY_SECONDS;

interface Certificate {
  readonly subject: string;
  readonly what: string;
  /** Seconds since 1970; undefined if there is none. */
  readonly end: number | undefined;
  /** With less than this left, it needs a person. */
  readonly dueSeconds: number;
  readonly advice: string;
}

/** Those in the nodes' files, and those that the web apps present. */
export const certificatesTopic: Topic = {
  questions: (_site, host) => (isNode(host) ? questions : {}),

  evaluate(survey) {
    const left = ({ end = 0 }: Certificate) => end - survey.now.getTime() / 1000;
    const standing = (certificate: Certificate) => {
      if (certificate.end === undefined) return "is missing";
      return left(certificate) < 0 ? "has expired" : `expires in ${duration(left(certificate))}`;
    };
    const all = [...ofNodes(survey), ...ofWebApps(survey)].sort((a, b) => left(a) - left(b));
    const [first] = all;
    if (first === undefined) return unknown;
    return {
      summary: `the first ${standing(first)} (${first.subject})`,
      problems: all
        .filter((certificate) => left(certificate) < certificate.dueSeconds)
        // A node has a dozen, which end together.
        .filter(
          (certificate, at, due) =>
            due.findIndex(({ subject }) => subject === certificate.subject) === at,
        )
        .map((certificate) => ({
          subject: certificate.subject,
          problem: `${certificate.what} ${standing(certificate)}`,
          advice: certificate.advice,
        })),
    };
  },
};

const renewal = ({ stack }: Survey) => `\`npx croft up --stack ${stack}\` renews it.`;

function ofNodes(survey: Survey): Certificate[] {
  return askedFor(survey, "certificates").flatMap(({ host, facts }) =>
    certificateExpiries(facts["certificates"] ?? "").map(({ name, end }) => ({
      subject: host.name,
      what: `the certificate ${name}`,
      end: end && end.getTime() / 1000,
      ...(/\bca$/.test(name)
        ? { dueSeconds: renewalDays * DAY_SECONDS, advice: authorityAdvice }
        : { dueSeconds: URGENT_SECONDS, advice: renewal(survey) }),
    })),
  );
}

function ofWebApps(survey: Survey): Certificate[] {
  const acme = survey.site.web?.acme;
  // A certificate comes with its route, whose absence is a problem of the web app.
  const routes = webAppRoutes(survey.site).filter((route) => !lacksIngress(survey, route));
  return routes.flatMap((route) =>
    responsesTo(survey, route).flatMap((response) => {
      const time = (name: string) => Date.parse(response[name] ?? "") / 1000;
      const end = time("expire date");
      if (Number.isNaN(end)) return [];
      return {
        // All paths of a host name have the same certificate.
        subject: urlOf({ host: route.host }),
        what: "the certificate",
        end: response["subject"]?.includes("TRAEFIK DEFAULT CERT") ? undefined : end,
        // The control planes renew it when a third is left, so at a quarter they have failed to.
        dueSeconds: acme ? (end - time("start date")) / 4 : URGENT_SECONDS,
        advice: acme
          ? "`journalctl -u croft-certificates` on the control planes says why."
          : renewal(survey),
      };
    }),
  );
}
