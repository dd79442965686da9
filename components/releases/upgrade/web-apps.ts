import type { HostAccess } from "../../../provider/access";
import { pollUntil } from "../../../provider/poll";
import { bracketed } from "../../../provider/text";
import { type Cluster, upgradeScript } from "./cluster";
import type { WebAppBackend } from "./inputs";

export const urlOf = ({ hostname, path }: WebAppBackend) =>
  `https://${hostname}${path === "/" ? "" : path}`;

/** The status of a web app's response, or 0 if there is none. */
export interface Response {
  readonly url: string;
  readonly status: number;
}

/** A login, or an application that has nothing at its path, is an answer. */
export const isAnswer = ({ status }: Response) => status > 0 && status < 500;

export const describeResponse = ({ url, status }: Response) =>
  `${url} gives ${status === 0 ? "no answer" : isAnswer({ url, status }) ? `status ${status}` : `error ${status}`}`;

/**
 * Asks the backends themselves: the reverse proxy may answer with a login of its own. Every worker asks, since a network
 * policy lets only the pod's own node through.
 */
export function askWebApps(
  cluster: Cluster,
  workers: readonly HostAccess[],
  namespace: string,
  apps: readonly WebAppBackend[],
): Promise<Response[]> {
  const statusOf = async ({ hostname, path, service, port }: WebAppBackend) => {
    const address = await addressOf(cluster, namespace, service);
    if (address === undefined) return 0;
    const vars = { hostname, url: `http://${bracketed(address)}:${port}${path}` };
    const script = { text: upgradeScript("ask_web_app"), vars };
    const ask = (access: HostAccess) =>
      cluster.session.probe(access, script).then(
        ({ stdout }) => Number(stdout) || 0,
        () => 0,
      );
    const present = workers.filter(({ offline }) => offline !== true);
    return Math.max(0, ...(await Promise.all(present.map(ask))));
  };
  return Promise.all(apps.map(async (app) => ({ url: urlOf(app), status: await statusOf(app) })));
}

/** The Service's own address, or that of a pod behind a headless one. */
async function addressOf({ get }: Cluster, namespace: string, service: string) {
  const read = (path: string) => get(path, "application/json");
  const found = (await read(`/api/v1/namespaces/${namespace}/services/${service}`)) as
    { spec: { clusterIP?: string } } | undefined;
  if (found?.spec.clusterIP !== "None") return found?.spec.clusterIP;
  const selector = encodeURIComponent(`kubernetes.io/service-name=${service}`);
  const slices = (await read(
    `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices?labelSelector=${selector}`,
  )) as { items: readonly { endpoints?: readonly { addresses: readonly string[] }[] | null }[] };
  return slices.items.flatMap(({ endpoints }) => endpoints ?? [])[0]?.addresses[0];
}

/** An application may convert its data, or reconnect to its database, after its pod has become ready. */
export const answerSeconds = 90;

/** Asks until all web apps answer. @returns their last responses */
export async function awaitWebApps(
  ...[cluster, ...rest]: Parameters<typeof askWebApps>
): Promise<Response[]> {
  let responses: Response[] = [];
  const check = async () => {
    responses = await askWebApps(cluster, ...rest);
    const failing = responses.find((one) => !isAnswer(one));
    if (failing !== undefined) cluster.session.progress(`waiting: ${describeResponse(failing)}`);
    return failing === undefined;
  };
  await pollUntil(cluster.session, answerSeconds, check, 3);
  return responses;
}
