import type { HostAccess } from "#provider/access";
import type { Answer, Reader, Script } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import { rows } from "#provider/text";
import { provisionerName } from "../../provisioner-name";
import { nodeConstants } from "../shell";
import {
  type ClusterObject,
  listClusterObjects,
  parseClusterObjects,
  unreadyAmong,
} from "./cluster-objects";
import { isFailing, maxListedPods, troubleOf } from "./pod";

const script = shellScripts(__dirname, "../objects.sh", nodeConstants);
const READ_PODS = { text: script("read_pods") };
const DESCRIBE_PODS = script("describe_pods");

const API_TIMEOUT_SECONDS = 15;

/** The answer of the first control plane that returns a certain fact; undefined if none does. */
async function firstWith(
  fact: string,
  reader: Reader,
  members: readonly HostAccess[],
  probe: Script,
) {
  const hasFact = ({ facts }: Pick<Answer, "facts">) => fact in facts;
  const answers = await firstThenOthers(
    members,
    async (access) => ({ access, facts: await factsFrom(reader, access, probe) }),
    hasFact,
  );
  return answers.find(hasFact);
}

async function factsFrom(
  reader: Reader,
  access: HostAccess,
  probe: Script,
): Promise<Answer["facts"]> {
  return (await reader.probe(access, probe).catch(() => undefined))?.facts ?? {};
}

/** The facts of `read_pods` from the first control plane whose API answers; none if no API does. */
export async function factsOfPods(
  reader: Reader,
  members: readonly HostAccess[],
): Promise<Answer["facts"]> {
  return (await firstWith("storage", reader, members, READ_PODS))?.facts ?? {};
}

/**
 * The failing pods and their causes: one sentence for each of the first, and the number of the
 * others.
 */
export async function unreadyPods(
  reader: Reader,
  members: readonly HostAccess[],
): Promise<string[]> {
  const answer = await firstWith(
    "objects",
    reader,
    members,
    listClusterObjects(API_TIMEOUT_SECONDS),
  );
  if (answer === undefined) return [];
  const failing = unreadyAmong(parseClusterObjects(answer.facts["objects"]!))
    .filter((pod) => isFailing(pod, new Date()))
    .sort((left, right) => (nameOf(left) < nameOf(right) ? -1 : 1));
  if (failing.length === 0) return [];
  const listed = failing.slice(0, maxListedPods);
  const vars = { pods: listed.map(nameOf).join("\n") };
  const facts = await factsFrom(reader, answer.access, { text: DESCRIBE_PODS, vars });
  const sentences = listed.map((pod) => describePod(pod, facts[`output:${nameOf(pod)}`]));
  const others = failing.length - listed.length;
  return others > 0 ? [...sentences, `${others} other pods are not ready either`] : sentences;
}

const nameOf = ({ namespace, metadata }: ClusterObject) => `${namespace}/${metadata.name}`;

/**
 * Classes that are the default beside the declared one: claims go to the newest of them, and may
 * wait there for ever.
 */
export async function rivalClasses(
  reader: Reader,
  members: readonly HostAccess[],
): Promise<string[]> {
  const lines = rows((await factsOfPods(reader, members))["storage"]).map((row) => row.split(" "));
  const named = (label: string, having?: string) =>
    lines.flatMap(([first, name, last]) =>
      first === label && last === (having ?? last) ? [name!] : [],
    );
  const [own] = named("default", provisionerName);
  if (own === undefined) return [];
  return named("default")
    .filter((name) => name !== own)
    .map((rival) => {
      const claims = named("waiting", rival).join(", ");
      return (
        `the StorageClass ${rival} is the default beside ${own}${claims && `, and gives no volume to the claim ${claims}`}; ` +
        `"npx croft kubectl -- annotate storageclass ${rival} storageclass.kubernetes.io/is-default-class-" makes ${own} the only default` +
        (claims && ", and a claim that waits then has to be recreated")
      );
    });
}

/** @param output its latest event or last log lines */
function describePod(pod: ClusterObject, output = ""): string {
  const { node } = pod;
  const trouble = troubleOf(pod);
  return [
    `pod ${nameOf(pod)}${node && ` on ${node}`} does not run`,
    trouble,
    ...(output === "" || trouble.includes(": ") ? [] : [output]),
    // The pod's resolver is a copy of its node's.
    ...(/plugin\/loop: Loop/.test(output)
      ? [`/etc/resolv.conf of ${node} names no DNS server but the node itself`]
      : []),
  ].join(": ");
}
