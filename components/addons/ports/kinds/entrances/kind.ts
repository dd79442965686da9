import type { HostAccess } from "#provider/access";
import type { Answer, Kind, Reader, Session } from "#provider/kind";
import { pollUntil } from "#provider/poll";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers, SilentError } from "#provider/silence";
import { rows } from "#provider/text";
import { readyControlPlane } from "#components/kubernetes/live/membership/members";
import { nodeConstants } from "#components/kubernetes/live/shell";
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

const script = shellScripts(__dirname, "kind.sh", { ...nodeConstants, OWNER_LABEL: ownerLabel });
const LIST = script("list_services");
const WRITE = script("write_service");
const REMOVE = script("remove_service");
const LIST_OTHERS = script("list_other_services");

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
      await remove(session, await readyControlPlane(session, inputs.members), inputs, names);
  },
};

/**
 * All Services of the namespace, and where it matters, the nodes of their pods.
 * @throws SilentError if no API answers
 */
async function observe(
  reader: Reader,
  { members, namespace, entrances }: EntrancesInputs,
): Promise<{ live: Service[]; placed: string[] }> {
  const placement = Object.values(entrances).some((service) => "away" in service) ? "yes" : "";
  const results = await firstThenOthers(
    members,
    async (access): Promise<Answer["facts"]> =>
      (
        await reader
          .probe(access, { text: LIST, vars: { namespace, placement } })
          .catch(() => undefined)
      )?.facts ?? {},
    ({ services }) => services !== undefined,
  );
  const { services: json, placed } = results.find(({ services }) => services !== undefined) ?? {};
  if (json !== undefined)
    return { live: (JSON.parse(json) as { items: Service[] }).items, placed: rows(placed) };
  if (results.every(({ outside }) => outside !== undefined)) return { live: [], placed: [] };
  throw new SilentError("the cluster's API does not answer");
}

async function remove(
  session: Session,
  through: HostAccess,
  { namespace }: EntrancesInputs,
  names: readonly string[],
): Promise<void> {
  for (const name of names) await session.run(through, { text: REMOVE, vars: { namespace, name } });
}

async function open(session: Session, inputs: EntrancesInputs): Promise<void> {
  const { release, namespace, entrances } = inputs;
  const through = await readyControlPlane(session, inputs.members);
  const { live, placed } = await observe(session, inputs);
  const impossible = [
    ...obstacles(inputs, live),
    ...placementObstacles(inputs, placed),
    ...(await addressConflicts(session, through, inputs)),
  ];
  if (impossible.length > 0) throw new Error(impossible.join("\n"));
  // Services that are no longer declared are deleted first, since they may occupy a port at the address.
  const former = createdFor(release, live).filter((name) => !(name in entrances));
  await remove(session, through, inputs, former);
  for (const { status, ...service } of renderServices(inputs, live)) {
    const { name } = service.metadata;
    const vars = {
      namespace,
      name,
      verb: live.some(({ metadata }) => metadata.name === name) ? "replace" : "create",
      service: JSON.stringify(service),
      status: service.spec.loadBalancerClass === undefined ? "" : JSON.stringify({ status }),
    };
    await session.run(through, { text: WRITE, vars });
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

/** MetalLB never takes an address away from a Service, so waiting for one that is in use would only time out. */
async function addressConflicts(
  reader: Reader,
  through: HostAccess,
  { release, entrances }: EntrancesInputs,
): Promise<string[]> {
  const address = Object.values(entrances).find((service) => "address" in service)?.address;
  if (address === undefined) return [];
  const { facts } = await reader.probe(through, { text: LIST_OTHERS, vars: { release } });
  return rows(facts["others"])
    .filter((row) => row.endsWith(` ${address}`))
    .map(
      (row) =>
        `releases.${release}.address: ${address} is still held by the Service ${row.split(" ")[0]}; ` +
        "write another, or delete that Service and run again",
    );
}
