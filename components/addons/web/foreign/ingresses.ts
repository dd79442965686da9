/**
 * The Ingresses that Traefik serves, and that the inventory does not have: those of the program's
 * own code, kubectl, operators and hooks. Pure.
 */
import type { Site } from "#inventory/site";
import {
  audienceAnnotation,
  routerAnnotation,
  traefik,
} from "#components/kubernetes/ingress-class";
import type { Metadata } from "#components/kubernetes/live/api/types";
import { at, ingressClassOf, listAt } from "#components/releases/charts/objects";
import { planWeb } from "../plan";
import { ingressName } from "../render";

export const middlewaresAnnotation = `${routerAnnotation}.middlewares`;
export const entryPointsAnnotation = `${routerAnnotation}.entrypoints`;
export const challengePath = "/.well-known/acme-challenge/";

/**
 * Like `home`, but under a name of its own, so that the policy can take back what it has added and
 * nothing else.
 */
export const defaultGuard = "private";

/** The middlewares that admit only the home network. */
export const guards = ["home@file", `${defaultGuard}@file`];

export type Ingress = Readonly<Record<string, unknown>> & { readonly metadata: Metadata };

/** What the inventory has, each as "NAMESPACE/NAME". */
export interface OwnIngresses {
  readonly pages: readonly string[];
  /** The releases whose Ingresses have passed the post-renderer. */
  readonly charts: readonly string[];
  /** Those of them with `ingressFrom: internet`. */
  readonly publicCharts: readonly string[];
}

export interface ForeignIngress {
  readonly namespace: string;
  readonly name: string;
  /** "*" stands for all. */
  readonly hosts: readonly string[];
  readonly middlewares: readonly string[];
  /** With "unchosen", it is open to everybody, although it does not say so. */
  readonly audience: "home" | "internet" | "unchosen";
}

export function ownIngressesOf(site: Site): OwnIngresses {
  const charts = site.releases.filter(({ chart }) => chart !== undefined);
  const keysOf = (releases: typeof charts) =>
    releases.map(({ namespace, name }) => `${namespace}/${name}`).sort();
  return {
    pages: planWeb(site)!
      .pages.map((app) => `${app.namespace}/${ingressName(app)}`)
      .flatMap((key) => [key, `${key}-exempt`])
      .sort(),
    charts: keysOf(charts),
    publicCharts: keysOf(charts.filter(({ ingressFrom }) => ingressFrom === "internet")),
  };
}

/**
 * Without those that only answer ACME challenges, which have to be public. cert-manager's
 * `edit-in-place` adds its path to an Ingress with others, which stays private, so HTTP-01 fails.
 */
export function foreignIngresses(all: readonly Ingress[], own: OwnIngresses): ForeignIngress[] {
  return all.flatMap((ingress) => {
    const { name, namespace = "", annotations = {} } = ingress.metadata;
    const release = ["namespace", "name"]
      .map((part) => annotations[`meta.helm.sh/release-${part}`])
      .join("/");
    const isOwn =
      namespace === traefik ||
      own.pages.includes(`${namespace}/${name}`) ||
      own.charts.includes(release);
    const rules = listAt(ingress, "spec.rules");
    const isChallenge =
      !at(ingress, "spec.defaultBackend") &&
      rules
        .flatMap((rule) => listAt(rule, "http.paths"))
        .every(({ path }) => String(path).startsWith(challengePath));
    if (ingressClassOf(ingress) !== traefik || isOwn || isChallenge) return [];
    const middlewares = (annotations[middlewaresAnnotation] ?? "")
      .split(",")
      .map((text) => text.trim())
      .filter(Boolean);
    const unguarded = annotations[audienceAnnotation] === "internet" ? "internet" : "unchosen";
    return {
      namespace,
      name,
      hosts: rules.length === 0 ? ["*"] : rules.map(({ host }) => String(host ?? "*")),
      middlewares,
      audience: middlewares.some((middleware) => guards.includes(middleware)) ? "home" : unguarded,
    };
  });
}

const annotate = ({ namespace, name }: ForeignIngress, annotations: string) =>
  `\`npx croft kubectl -- -n ${namespace} annotate --overwrite ingress ${name} ${annotations}\``;

export const openingCommand = (ingress: ForeignIngress) =>
  annotate(ingress, `${audienceAnnotation}=internet`);

export function choiceAdvice(ingress: ForeignIngress): string {
  const middlewares = ["home@file", ...ingress.middlewares].join(",");
  const closing = annotate(
    ingress,
    `${middlewaresAnnotation}=${middlewares} ${entryPointsAnnotation}=https`,
  );
  return (
    `To make it private, run ${closing}. To keep it public, run ${openingCommand(ingress)}. ` +
    "Add the same to the code or manifest that it comes from."
  );
}
