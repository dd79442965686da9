/**
 * CoreDNS's configuration: kubeadm's own, or the inventory's. What CoreDNS makes of it is tested in
 * the lab.
 */
import { expect, test } from "vitest";
import type { HostAccess } from "#provider/access";
import type { Answer } from "#provider/kind";
import { kind } from "#components/kubernetes/kinds/kubernetes-cluster/kind";
import type { ClusterInputs } from "#components/kubernetes/kinds/kubernetes-cluster/resource";
import { inputs, member, serving } from "./cluster-inputs";
import { FakeSession } from "./fake-session";
import { type Addon, addon, complete, list, nameOf, recordOf } from "./kubeadm-addons";

const corefile = (text: string) => addon("ConfigMap", "coredns", { data: { Corefile: text } });
const rest = complete.filter((addon) => nameOf(addon) !== "ConfigMap/coredns");
const declared = (text: string): ClusterInputs => ({ ...inputs(), corefile: text });

/** A cluster whose Corefile was created as "." and is this one now. */
const found = async (text?: string) =>
  list([...rest, ...(text === undefined ? [] : [corefile(text)]), await recordOf(complete)]);

async function live(text: string | undefined, wanted: string) {
  const session = new FakeSession({ a: { ...member, found: await found(text) } });
  const { addons, corefile } = (await kind.read(session, declared(wanted)))!.inputs;
  return { addons, corefile };
}

/**
 * What was done, in order: a phase of kubeadm, a removal, a record, or a Corefile that was written.
 */
const doneBy = (session: FakeSession): string[] =>
  session.ran.map(({ script, stdin }) => {
    const [, name, json] = /^(\S+) (.*)\n$/.exec(stdin) ?? [];
    if (script.vars?.["faulty"] !== undefined) return script.vars["faulty"];
    if (name === undefined) return stdin === "" ? "removed" : "noted";
    const object = JSON.parse(json!) as Addon & { readonly data: { readonly Corefile: string } };
    return `${name} ${object.data.Corefile}`;
  });

async function done(text: string | undefined, olds: string, news: string): Promise<string[]> {
  const session = new FakeSession({ a: { ...serving, found: await found(text) } });
  await kind.update(session, declared(olds), declared(news), ["corefile"]);
  return doneBy(session);
}

test.each([
  ["kubeadm's own", ".", "", { addons: "in place", corefile: "" }],
  [
    "kubeadm's own, edited",
    "evil",
    "",
    { addons: 'edited: ConfigMap/coredns data.Corefile: "evil", created as "."', corefile: "" },
  ],
  ["the inventory's", "mine", "mine", { addons: "in place", corefile: "mine" }],
  ["the inventory's, edited", "evil", "mine", { addons: "in place", corefile: "evil" }],
  [
    "the inventory's, deleted",
    undefined,
    "mine",
    { addons: "missing: ConfigMap/coredns", corefile: "mine" },
  ],
])("a Corefile is shown: %s", async (_, text, wanted, expected) =>
  expect(await live(text, wanted)).toEqual(expected),
);

test.each([
  ["kubeadm's own, edited", "evil", "", "", ["ConfigMap/coredns ."]],
  ["the inventory's, edited", "evil", "evil", "mine", ["ConfigMap/coredns mine"]],
  ["declared from now on", ".", "", "mine", ["ConfigMap/coredns mine"]],
  // Broken by: restoring the record, since an upgrade records whatever is declared.
  ["no longer declared", "mine", "mine", "", ["removed", "ConfigMap/coredns ."]],
  ["deleted", undefined, "", "", ["addon coredns", "noted"]],
])("a Corefile is repaired: %s", async (_, text, olds, news, expected) =>
  expect(await done(text, olds, news)).toEqual(expected),
);

/** Has a Corefile once kubeadm has created one. */
class Making extends FakeSession {
  override async probe(host: HostAccess): Promise<Answer> {
    const answer = await super.probe(host);
    const made = this.ran.some(({ script }) => script.vars?.["faulty"] !== undefined);
    return { ...answer, facts: { ...answer.facts, found: await found(made ? "." : undefined) } };
  }
}

test("a deleted Corefile is created by kubeadm, and then replaced by the inventory's", async () => {
  const session = new Making({ a: serving });
  await kind.update(session, declared("mine"), declared("mine"), ["addons"]);
  expect(doneBy(session)).toEqual(["addon coredns", "noted", "ConfigMap/coredns mine"]);
});
