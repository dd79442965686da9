import { expect, test } from "vitest";
import { kind } from "#components/kubernetes/kinds/control-plane/kind";
import { golden } from "../../support/golden";
import { FakeSession } from "./fake-session";
import { controlPlaneInputs, running } from "./node-inputs";

// Broken by: using the state, in which an unfinished run has left what was wrong then.
test("manifests that are unchanged again are as made, whatever the state says", async () => {
  const former = { ...controlPlaneInputs, manifests: "etcd.yaml was edited" };
  const live = await kind.read(new FakeSession(running("")), former);
  expect(live?.inputs.manifests).toBe("as made");
});

// Broken by: giving kubeadm the host's own copy, which may have been lost at the same time.
test("kubeconfigs are recreated with the declared configuration", async () => {
  const text = "apiVersion: v1\nclusters: []\n";
  const { node3 } = running("");
  const session = new FakeSession({ node3: { ...node3!, "scheduler.conf": text } });
  const news = { ...controlPlaneInputs, kubeconfigs: "as made" };
  const olds = { ...news, kubeconfigs: "scheduler.conf: is missing or broken" };
  await kind.update(session, olds, news, ["kubeconfigs"]).catch(() => undefined);
  const made = session.ran.find(({ script }) => script.vars?.["names"] === "scheduler.conf");
  const configuration = Buffer.from("configuration").toString("base64");
  expect(made?.stdin).toBe(`600 /run/croft-kubeadm.yaml ${configuration}\n\n`);
});

const lost = golden("kubernetes/node.json")
  .replaceAll('"True"', '"Unknown"')
  .replace("kubelet is posting ready status", "Kubelet stopped posting node status.");
const now = new Date().toISOString();

// Broken by: trusting that the Node object exists. A kubelet that uses another name is no member of
// the cluster.
test.each([
  ["not Ready: Kubelet stopped posting node status.", lost],
  ["in the cluster", lost.replaceAll("2026-11-21T03:37:12Z", now)],
])(
  "a node that is not Ready, for long or only just now, counts as %s",
  async (membership, node) => {
    const facts = { ...running("")["node3"]!, node: `${node}\n200` };
    const live = await kind.read(new FakeSession({ node3: facts }), controlPlaneInputs);
    expect(live?.inputs.membership).toBe(membership);
  },
);
