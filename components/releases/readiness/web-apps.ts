import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { pollUntil } from "#provider/poll";
import { shellScripts } from "#provider/shell-file";
import { bracketed, rows } from "#provider/text";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import type { EndpointSlice } from "../../kubernetes/live/api/types";
import type { UpgradePlan, WebAppBackend } from "../upgrade/inputs";

const text = shellScripts(__dirname, "web-apps.sh")("request_backend");

/** What `request` of web-apps.sh prints, by name. It is empty for a request that was not made. */
export type Transcript = Readonly<Record<string, string>>;

export function parseTranscript(fact: string | undefined): Transcript {
  return Object.fromEntries(rows(fact).map((row) => row.split(/: (.*)/, 2) as [string, string]));
}

export const urlOf = ({ hostname, path }: WebAppBackend) =>
  `https://${hostname}${path === "/" ? "" : path}`;

/** The status of a web app's response, or 0 if there is none. */
export interface Response {
  readonly url: string;
  readonly status: number;
}

/** A login, or an application that has nothing at its path, is an answer. */
export const isAnswer = ({ status }: Pick<Response, "status">) => status > 0 && status < 500;

export const describeResponse = ({ url, status }: Response) =>
  `${url} gives ${status === 0 ? "no answer" : isAnswer({ status }) ? `status ${status}` : `error ${status}`}`;

/** Where a request goes, and the nodes whose pods may get it. */
interface Backend {
  readonly address: string | undefined;
  readonly nodes: readonly (string | undefined)[];
}

/** By Service, a new pod. For a moment, the Service itself may still lead to the old one. */
export type NewPods = Readonly<Record<string, Backend>>;

/**
 * Asks the backends themselves: the reverse proxy may answer with a login of its own. The pods' own
 * nodes ask, since a network policy drops the requests of others.
 * @throws UnreachableError for such a node, which says nothing about the web app
 */
export function askWebApps(
  reader: Reader,
  api: KubernetesApi,
  workers: readonly HostAccess[],
  namespace: string,
  apps: readonly WebAppBackend[],
  newPods: NewPods = {},
): Promise<Response[]> {
  const statusOf = async ({ hostname, path, service, port }: WebAppBackend) => {
    const { address, nodes } = newPods[service] ?? (await backendOf(api, namespace, service));
    if (address === undefined) return 0;
    const vars = { hostname, url: `http://${bracketed(address)}:${port}${path}`, remaining: "10" };
    const ask = async (access: HostAccess) => {
      const { stdout } = await reader.probe(access, { text, vars });
      return Number(parseTranscript(stdout)["code"]) || 0;
    };
    const near = workers.filter(({ host, offline }) => offline !== true && nodes.includes(host));
    return Math.max(0, ...(await Promise.all(near.map(ask))));
  };
  return Promise.all(apps.map(async (app) => ({ url: urlOf(app), status: await statusOf(app) })));
}

/** The Service's own address, or that of a pod behind a headless one. */
async function backendOf(api: KubernetesApi, namespace: string, service: string): Promise<Backend> {
  const selector = encodeURIComponent(`kubernetes.io/service-name=${service}`);
  const [found, slices] = await Promise.all([
    api.get<{ spec: { clusterIP?: string } }>(
      `/api/v1/namespaces/${namespace}/services/${service}`,
    ),
    api.list<EndpointSlice>(
      `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices?labelSelector=${selector}`,
    ),
  ]);
  const clusterIP = found?.spec.clusterIP;
  const endpoints = slices.flatMap(({ endpoints }) => endpoints ?? []);
  return {
    address: clusterIP === "None" ? endpoints[0]?.addresses[0] : clusterIP,
    nodes: endpoints.map(({ nodeName }) => nodeName),
  };
}

/**
 * An application may convert its data, or reconnect to its database, after its pod has become
 * ready.
 */
const answerSeconds = 90;

/** Asks until all web apps answer. @returns their last responses */
export async function awaitWebApps(
  session: Session,
  api: KubernetesApi,
  workers: readonly HostAccess[],
  namespace: string,
  apps: readonly WebAppBackend[],
  newPods: NewPods = {},
  passes: (response: Response) => boolean = isAnswer,
): Promise<Response[]> {
  let responses: Response[] = [];
  const check = async () => {
    responses = await askWebApps(session, api, workers, namespace, apps, newPods);
    const failing = responses.find((response) => !passes(response));
    if (failing !== undefined) session.progress(`waiting: ${describeResponse(failing)}`);
    return failing === undefined;
  };
  await pollUntil(session, answerSeconds, check, 3);
  return responses;
}

/**
 * Waits for the web apps of a release that has changed.
 * @param answered the URLs that are known to have answered before
 * @returns a clause about those that do not answer now; undefined if all do
 */
export async function failingWebApps(
  session: Session,
  api: KubernetesApi,
  { namespace, upgrade }: { readonly namespace: string; readonly upgrade: UpgradePlan },
  answered: readonly string[],
  newPods: NewPods,
): Promise<string | undefined> {
  const apps = upgrade.webApps.filter(({ isUnchecked }) => !isUnchecked);
  const maySayNothing = apps
    .filter((app) => app.isOfIngress && !answered.includes(urlOf(app)))
    .map(urlOf);
  const passes = (response: Response) =>
    isAnswer(response) || (response.status === 0 && maySayNothing.includes(response.url));
  const responses = await awaitWebApps(
    session,
    api,
    upgrade.workers,
    namespace,
    apps,
    newPods,
    passes,
  );
  const failing = responses.filter((response) => !passes(response));
  if (failing.length === 0) return undefined;
  return `${failing.map(describeResponse).join(", and ")} after ${answerSeconds} s`;
}
