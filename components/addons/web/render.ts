import { parseAddress } from "#inventory/network";
import {
  audienceAnnotation,
  entryPointsOf,
  routerAnnotation,
  traefik,
  tunnelEntryPoint,
} from "../../kubernetes/ingress-class";
import { shortHash } from "../../releases/containers/containers";
import type { Authentication } from "./access-schema";
import type { CertifiedApp, Route, WebAppPlan, WebPlan } from "./plan";
import { exemptPattern, middlewaresOf } from "./render-access";

export { routerAnnotation, traefik };

export const labels = { "app.kubernetes.io/name": traefik };
/** Ports inside its pods, where it runs as an unprivileged user. */
const ports = { http: 8000, https: 8443, health: 8080 };

/** The ConfigMap with what Traefik reads from files, and where the pods mount it. */
export const outsideRoutes = { name: "outside", mountPath: "/outside" };

/** The Secret with the login's middlewares, which is mounted in the same folder. */
export const loginFile = "login";

/**
 * An Ingress that names no entry point gets the default ones, so only those that name the tunnel's
 * are served there. It trusts no forwarding header.
 */
const tunnelArgs = [
  "--entrypoints.http.asdefault=true",
  "--entrypoints.https.asdefault=true",
  ...[
    `address=:${tunnelEntryPoint.port}`,
    "http.tls=true",
    "transport.respondingtimeouts.readtimeout=12h",
  ].map((option) => `--entrypoints.${tunnelEntryPoint.name}.${option}`),
];

/**
 * Traefik on every worker, at the worker's own ports 80 and 443.
 *
 * @param image full reference, with its digest
 * @see doc.traefik.io, "Install Configuration", "CLI"
 */
export function renderTraefik(plan: WebPlan, image: string) {
  const { front, balancers, acme, outside, authentication } = plan;
  const configMap = { name: outsideRoutes.name };
  const files = authentication
    ? { projected: { sources: [{ configMap }, { secret: { name: loginFile } }] } }
    : { configMap };
  return {
    // Pulumi would wait for the pod of a node that is off. The Ingresses wait for a working Traefik
    // instead.
    metadata: {
      name: traefik,
      namespace: traefik,
      annotations: { "pulumi.com/skipAwait": "true" },
    },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          nodeSelector: { "node-role.kubernetes.io/worker": "" },
          priorityClassName: "system-node-critical",
          serviceAccountName: traefik,
          securityContext: {
            runAsNonRoot: true,
            runAsUser: 65532,
            runAsGroup: 65532,
            seccompProfile: { type: "RuntimeDefault" },
          },
          volumes: [{ name: outsideRoutes.name, ...files }],
          containers: [
            {
              name: "traefik",
              image,
              args: [
                // Otherwise it contacts its vendor's server once a day.
                "--global.checknewversion=false",
                "--ping=true",
                "--providers.kubernetesingress=true",
                `--providers.kubernetesingress.ingressclass=${traefik}`,
                `--providers.kubernetesingress.ingressendpoint.${parseAddress(front) ? "ip" : "hostname"}=${front}`,
                // A web app whose pods are down returns 503 and not 404.
                "--providers.kubernetesingress.allowemptyservices=true",
                `--providers.file.directory=${outsideRoutes.mountPath}`,
                `--entrypoints.http.address=:${ports.http}`,
                "--entrypoints.http.http.redirections.entrypoint.to=:443",
                // HTTP-01 challenges arrive over plain HTTP.
                ...(acme === undefined ? [] : ["--entrypoints.http.allowacmebypass=true"]),
                `--entrypoints.https.address=:${ports.https}`,
                "--entrypoints.https.http.tls=true",
                // Applies to an entire request. The default of a minute cuts off the upload of a
                // video.
                "--entrypoints.https.transport.respondingtimeouts.readtimeout=12h",
                ...(outside.hasTunnel ? tunnelArgs : []),
                ...(balancers.length === 0
                  ? []
                  : [`--entrypoints.https.proxyprotocol.trustedips=${balancers.join(",")}`]),
              ],
              // Ports of the host and not of a Service: kube-proxy would put its own address in
              // place of the client's.
              ports: [
                { name: "http", containerPort: ports.http, hostPort: 80 },
                { name: "https", containerPort: ports.https, hostPort: 443 },
              ],
              readinessProbe: { httpGet: { path: "/ping", port: ports.health } },
              securityContext: {
                allowPrivilegeEscalation: false,
                readOnlyRootFilesystem: true,
                capabilities: { drop: ["ALL"] },
              },
              volumeMounts: [outsideRoutes],
              // Go does not see the limit, and would let garbage grow beyond it.
              env: [{ name: "GOMEMLIMIT", value: "400MiB" }],
              resources: { requests: { cpu: "50m", memory: "64Mi" }, limits: { memory: "512Mi" } },
            },
          ],
        },
      },
    },
  };
}

const read = ["get", "list", "watch"];

/**
 * What Traefik reads of the cluster. It needs the Secrets of all namespaces, since a certificate is
 * in the namespace of its Ingress.
 */
export const rules = [
  { apiGroups: [""], resources: ["nodes", "secrets", "services"], verbs: read },
  { apiGroups: ["discovery.k8s.io"], resources: ["endpointslices"], verbs: read },
  { apiGroups: ["networking.k8s.io"], resources: ["ingressclasses", "ingresses"], verbs: read },
  { apiGroups: ["networking.k8s.io"], resources: ["ingresses/status"], verbs: ["update"] },
];

/** No web app outside the cluster has a dot in its name. */
export const startPageId = `${traefik}.start`;

/**
 * The start page, the web apps outside the cluster and the hosts of charts' Ingresses, whose
 * certificates are in Traefik's namespace.
 */
export function outsideApps({
  outside,
  startPage,
  ofCharts = [],
  certified,
}: WebPlan): CertifiedApp[] {
  const taken = [...certified, ...outside.pages].map(({ host }) => host);
  const hosts = new Set(
    ofCharts.flatMap(({ host, isNamed }) => (isNamed && !taken.includes(host) ? host : [])),
  );
  const all = [
    ...outside.pages,
    ...(startPage ? [{ ...startPage, name: startPageId }] : []),
    // No other id has two dots.
    ...[...hosts].sort().map((host) => ({ name: `chart.host.${host.split(".")[0]}`, host })),
  ];
  return all.map(({ name, host }) => ({ id: name, namespace: traefik, host }));
}

/**
 * The Secret in Traefik's namespace with the wildcard certificate, on a site with a DNS provider.
 */
export const wildcardName = "wildcard";

/**
 * Name of a web app's Ingress, and of the Secret with its certificate from the site's CA. The chart
 * may have an Ingress with the release's own name.
 */
export function ingressName({ id }: CertifiedApp | WebAppPlan): string {
  return `${id.replace(/\/.*/, (path) => `.${shortHash(path)}`)}-page`;
}

/**
 * Name of the Secret with a web app's ACME certificate. It differs from `ingressName`, since the
 * Secret from the site's CA is deleted only after this one is created.
 */
export function certificateName({ id }: CertifiedApp): string {
  return `${id}-certificate`;
}

/**
 * The paths of an Ingress for a route. Traefik compares a prefix by characters, so "/api" would
 * match /apis too.
 */
export function ingressPaths<Backend>({ path }: Route, backend: Backend) {
  return [
    ...(path === undefined ? [] : [{ path, pathType: "Exact", backend }]),
    { path: `${path ?? ""}/`, pathType: "Prefix", backend },
  ];
}

const backendOf = ({ service, port }: WebAppPlan) => ({
  service: { name: service, port: { number: port } },
});

/** Without it, the admission policy would make a public route private. */
const audienceOf = ({ from }: Route) => from === "internet" && { [audienceAnnotation]: from };

/** Traefik disables a router whose middleware it lacks, so a web app is never served without. */
export function routerAnnotations(
  entryPoints: readonly string[],
  middlewares: readonly string[],
  priority: number,
) {
  return {
    [`${routerAnnotation}.priority`]: String(priority),
    [`${routerAnnotation}.entrypoints`]: entryPoints.join(","),
    ...(middlewares.length > 0 && {
      [`${routerAnnotation}.middlewares`]: middlewares.map((name) => `${name}@file`).join(","),
    }),
  };
}

/**
 * @param secretName where its certificate is; undefined if another Ingress names it, since Traefik
 * then finds it by the host name
 */
export function renderIngress(
  app: WebAppPlan,
  secretName: string | undefined,
  authentication?: Authentication,
) {
  const { namespace, host, path, throughTunnel } = app;
  const paths = ingressPaths(app, backendOf(app));
  const middlewares = [
    ...middlewaresOf(app, authentication),
    ...(app.id === startPageId ? ["uncached"] : []),
  ];
  // The rule for the exact path is shorter than that for "/", so it cannot have the default
  // priority.
  const annotations = {
    ...((path !== undefined || middlewares.length > 0 || throughTunnel) &&
      routerAnnotations(entryPointsOf(throughTunnel), middlewares, app.priority)),
    ...audienceOf(app),
  };
  return {
    metadata: { name: ingressName(app), namespace, annotations },
    spec: {
      ingressClassName: traefik,
      rules: [{ host, http: { paths } }],
      tls: [{ hosts: [host], ...(secretName && { secretName }) }],
    },
  };
}

/**
 * The Ingress for the paths of a web app that need no login. It ranks just above the app's own, and
 * below every route with a longer path.
 */
export function renderExemptIngress(app: WebAppPlan, authentication: Authentication | undefined) {
  const { namespace, host, login } = app;
  const annotations = {
    ...routerAnnotations(
      entryPointsOf(app.throughTunnel),
      middlewaresOf(app, authentication, true),
      app.priority + 1,
    ),
    [`${routerAnnotation}.pathmatcher`]: "PathRegexp",
    ...audienceOf(app),
  };
  // Kubernetes demands a slash at the beginning, which is here repeated zero times.
  const path = `/{0}${exemptPattern(login!.except!)}`;
  const paths = [{ path, pathType: "ImplementationSpecific", backend: backendOf(app) }];
  return {
    metadata: { name: `${ingressName(app)}-exempt`, namespace, annotations },
    spec: { ingressClassName: traefik, rules: [{ host, http: { paths } }] },
  };
}

/**
 * An Ingress without a backend. Traefik loads only the certificates that some Ingress of their
 * namespace names, and then uses them for all routes.
 * @param secrets names of Secrets in Traefik's namespace, by the hostname of their certificate
 */
export function renderKeyring(secrets: Readonly<Record<string, string>>) {
  return {
    metadata: { name: "keyring", namespace: traefik },
    spec: {
      ingressClassName: traefik,
      rules: Object.keys(secrets).map((host) => ({ host })),
      tls: Object.entries(secrets).map(([host, secretName]) => ({ hosts: [host], secretName })),
    },
  };
}
