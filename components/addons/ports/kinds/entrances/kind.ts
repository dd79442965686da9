import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { NoClusterError, SshApi } from "#components/kubernetes/live/api/ssh";
import type { EndpointSlice } from "#components/kubernetes/live/api/types";
import type { Kind, Reader, Session } from "#provider/kind";
import { pollUntil } from "#provider/poll";
import { firstThenOthers, SilentError } from "#provider/silence";
import { closingsOf, openingsOf } from "../../plan";
import type { EntrancesInputs } from "./resource";
import {
  differences,
  createdFor,
  obstacles,
  ownerLabel,
  placementObstacles,
  renderServices,
  type Service,
} from "./services";

/** Long, because MetalLB may be new too, with its image still being pulled. */
const addressSeconds = 600;

export const kind: Kind<EntrancesInputs> = {
  type: "croft:ports:Entrances",
  onChange: {
    members: "silent",
    release: "replace",
    namespace: "replace",
    entrances: "update",
    follows: "update",
    state: "update",
  },

  id: ({ namespace, release }) => `${namespace}/${release}`,

  internal: ["follows"],

  describe({ op, inputs: { release, entrances }, live, paths }) {
    const subject = { release };
    const verb = { create: "open", update: "update", delete: "close" }[op];
    const before = openingsOf(live?.entrances ?? {});
    const opened = openingsOf(entrances).filter((opening) => !before.includes(opening));
    const [wereClosed, areClosed] = [
      closingsOf(live?.entrances ?? entrances),
      closingsOf(entrances),
    ];
    const closed = areClosed.filter((port) => !wereClosed.includes(port));
    const isAtAddress = Object.values(entrances).some((plan) => "address" in plan);
    if (isAtAddress) opened.push(...wereClosed.filter((port) => !areClosed.includes(port)));
    const onlyFollows = op === "update" && paths.every((path) => path === "follows");
    return [
      {
        subject,
        verb,
        object: `the ports of ${release}`,
        isMinor: opened.length > 0 || onlyFollows,
      },
      ...opened.map((object) => ({ subject, verb: "open", object, effect: "exposes" as const })),
      ...closed.map((port) => ({
        subject,
        verb: "close",
        object: `${port}, which leads around the login`,
      })),
    ];
  },

  async read(reader, declared) {
    const { live, placed } = await observe(reader, declared);
    if (createdFor(declared.release, live).length === 0) return undefined;
    const state = [...differences(declared, live), ...placementObstacles(declared, placed)];
    return { inputs: { ...declared, state: state.join("; ") || "open" } };
  },

  create: open,

  update: (session, _, news) => open(session, news),

  async delete(session, inputs) {
    const names = createdFor(inputs.release, (await observe(session, inputs)).live);
    if (names.length > 0)
      await remove(await SshApi.through(session, inputs.members), inputs.namespace, names);
  },
};

const servicesPath = (namespace: string) => `/api/v1/namespaces/${namespace}/services`;

/**
 * All Services of the namespace, and where it matters, the nodes of their pods.
 * @throws SilentError if no API answers
 */
async function observe(reader: Reader, { members, namespace, entrances }: EntrancesInputs) {
  const isPlaced = Object.values(entrances).some((service) => "away" in service);
  const slices = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
  const ask = async (api: KubernetesApi) => {
    const [live, placed] = await Promise.all([
      api.list<Service>(servicesPath(namespace)),
      isPlaced ? api.list<EndpointSlice>(slices) : [],
    ]);
    return { live, placed };
  };
  const results = await firstThenOthers(
    members,
    (access) => ask(new SshApi(reader, access)).catch((error: Error) => error),
    (result) => "live" in result,
  );
  const answer = results.find((result) => "live" in result);
  if (answer !== undefined) return answer;
  if (results.every((result) => result instanceof NoClusterError)) return { live: [], placed: [] };
  throw new SilentError("the cluster's API does not answer");
}

async function remove(api: KubernetesApi, namespace: string, names: readonly string[]) {
  for (const name of names) await api.delete(`${servicesPath(namespace)}/${name}`);
}

async function open(session: Session, inputs: EntrancesInputs): Promise<void> {
  const { release, namespace, entrances } = inputs;
  const api = await SshApi.through(session, inputs.members);
  const { live, placed } = await observe(session, inputs);
  const impossible = [
    ...obstacles(inputs, live),
    ...placementObstacles(inputs, placed),
    ...(await addressConflicts(api, inputs)),
  ];
  if (impossible.length > 0) throw new Error(impossible.join("\n"));
  // Services that are no longer declared are deleted first, since they may occupy a port at the
  // address.
  const former = createdFor(release, live).filter((name) => !(name in entrances));
  await remove(api, namespace, former);
  for (const { status, ...service } of renderServices(inputs, live)) {
    const { name } = service.metadata;
    const path = `${servicesPath(namespace)}/${name}`;
    // An apply would keep ports that somebody has added. The API ignores the status in both.
    if (live.some(({ metadata }) => metadata.name === name)) await api.replace(path, service);
    else await api.create(servicesPath(namespace), service);
    if (service.spec.loadBalancerClass !== undefined) await api.patch(`${path}/status`, { status });
  }
  let left = "";
  const done = await pollUntil(session, addressSeconds, async () => {
    left = await observe(session, inputs).then(
      (now) => differences(inputs, now.live).join("; "),
      (error: Error) => error.message,
    );
    if (left !== "") session.progress(`waiting: ${left}`);
    return left === "";
  });
  if (!done)
    throw new Error(
      `${left}; see \`npx croft kubectl -- -n ${namespace} get events\`, and the next preview for pods that do not run`,
    );
}

/**
 * MetalLB never takes an address away from a Service, so waiting for one that is in use would only
 * time out.
 */
async function addressConflicts(
  api: KubernetesApi,
  { release, entrances }: EntrancesInputs,
): Promise<string[]> {
  const address = Object.values(entrances).find((service) => "address" in service)?.address;
  if (address === undefined) return [];
  const selector = encodeURIComponent(`${ownerLabel}!=${release}`);
  return (await api.list<Service>(`/api/v1/services?labelSelector=${selector}`))
    .filter(({ status }) => status?.loadBalancer?.ingress?.[0]?.ip === address)
    .map(
      ({ metadata: { namespace, name } }) =>
        `releases.${release}.address: ${address} is still held by the Service ${namespace}/${name}; ` +
        "write another, or delete that Service and run again",
    );
}
