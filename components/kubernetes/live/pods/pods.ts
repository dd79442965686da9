import type { HostAccess } from "../../../../provider/access";
import type { Answer, Reader } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { firstThenOthers } from "../../../../provider/silence";
import { rows } from "../../../../provider/text";
import { provisionerName } from "../../provisioner-name";
import { type Pod, troubleOf } from "./pod";
import { nodeConstants } from "../shell";

/** How many unready pods are described: the others mostly have the same problem. */
const told = 3;

const script = shellScripts(__dirname, "../objects.sh", { ...nodeConstants, DESCRIBED: told });
const look = { text: script("look_at_pods") };

/** The facts of the first control plane whose API answers; none if no one's does. */
export async function factsOfPods(
  reader: Reader,
  members: readonly HostAccess[],
): Promise<Answer["facts"]> {
  const said = await firstThenOthers(
    members,
    async (access) => (await reader.probe(access, look).catch(() => undefined))?.facts ?? {},
    ({ unready }) => unready !== undefined,
  );
  return said.find(({ unready }) => unready !== undefined) ?? {};
}

/** Pods that should run and do not, and why: one sentence for each of the first, and the number of the others. */
export async function unreadyPods(
  reader: Reader,
  members: readonly HostAccess[],
): Promise<string[]> {
  const facts = await factsOfPods(reader, members);
  const names = rows(facts["unready"]);
  const words = names.slice(0, told).map((name) => `pod ${name} ${wordsOf(facts, name)}`);
  const others = names.length - told;
  return others > 0 ? [...words, `${others} other pods are not ready either`] : words;
}

/** Classes that are the default beside the declared one: claims go to the newest of them, and may wait there for ever. */
export async function rivalClasses(
  reader: Reader,
  members: readonly HostAccess[],
): Promise<string[]> {
  const lines = rows((await factsOfPods(reader, members))["storage"]).map((row) => row.split(" "));
  const named = (word: string, having?: string) =>
    lines.flatMap(([first, name, last]) =>
      first === word && last === (having ?? last) ? [name!] : [],
    );
  const [own] = named("default", provisionerName);
  if (own === undefined) return [];
  return named("default")
    .filter((name) => name !== own)
    .map((rival) => {
      const claims = named("waiting", rival).join(", ");
      return (
        `the StorageClass ${rival} is the default beside ${own}${claims && `, and gives no volume to the claim ${claims}`}; ` +
        `"kubectl annotate storageclass ${rival} storageclass.kubernetes.io/is-default-class-" makes ${own} the only default` +
        (claims && ", and a claim that waits then has to be made anew")
      );
    });
}

function wordsOf(facts: Answer["facts"], name: string): string {
  const json = facts[`pod:${name}`];
  // Gone, or replaced, since the list was made.
  if (!json) return "is not ready";
  const pod = JSON.parse(json) as Pod & { readonly spec: { readonly nodeName?: string } };
  const said = facts[`said:${name}`] ?? "";
  const node = pod.spec.nodeName;
  const trouble = troubleOf(pod);
  return [
    node === undefined ? "does not run" : `on ${node} does not run`,
    trouble,
    ...(said === "" || trouble.includes(": ") ? [] : [said]),
    // The pod's resolver is a copy of its node's.
    ...(/plugin\/loop: Loop/.test(said)
      ? [`/etc/resolv.conf of ${node} names no DNS server but the node itself`]
      : []),
  ].join(": ");
}
