/** How live objects are shown beside declared ones, from kubectl's output. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import type { Fields } from "#components/kubernetes/live/api/fields";
import { planCluster } from "#components/kubernetes/plan";
import { renderFlannel } from "#components/kubernetes/render-flannel";
import { liveObjects } from "#components/kubernetes/kinds/kubernetes-addon/difference";
import { kind } from "#components/kubernetes/kinds/kubernetes-addon/kind";
import { golden } from "../../support/golden";
import { smallSite } from "../../support/site";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

// The site on which the output was recorded, since its networks are in the texts.
const recorded = smallSite({
  mesh: {
    carriers: ["wireguard"],
    network: "10.66.0.0/24",
    port: 51820,
    tincPort: 655,
    linkMtu: 1500,
  },
  kubernetes: {
    version: "v1.36.2",
    parallelReleases: 2,
    containerd: "2.2.0",
    podNetwork: "10.244.0.0/16",
    serviceNetwork: "10.96.0.0/16",
    kubeletConfig: {},
    corefile: "",
  },
});
const declared = Object.fromEntries(
  renderFlannel(planCluster(recorded)!, "ghcr.io/flannel-io/flannel:v0.26.7"),
);
const found = golden("kubernetes/addon-live.json");

/** The recorded objects with their edits undone, and the deleted one, as a dry run returns them. */
const applied = JSON.parse(found.replaceAll("v0.26.6", "v0.26.7")) as { items: Fields[] };
const configMap = parse(declared["ConfigMap kube-flannel/kube-flannel-cfg"]!) as Fields;
applied.items = [
  ...applied.items.map((item) =>
    item["kind"] === "ConfigMap" ? { ...item, data: configMap["data"] } : item,
  ),
  parse(declared["ClusterRoleBinding flannel"]!) as Fields,
];
const live = () => liveObjects(declared, found, JSON.stringify(applied), {});

test("without a difference, the declared texts", () =>
  expect(liveObjects(declared, "", "", {})).toEqual(declared));

test("an account with older pods is shown with their names", () => {
  const account = "ServiceAccount kube-flannel/flannel";
  const shown = liveObjects(declared, "", "", { "kube-flannel/flannel": ["a", "b"] });
  expect(shown).toEqual({
    ...declared,
    [account]: `${declared[account]}# Older than this account: a, b\n`,
  });
});

// Broken by: comparing with the state's text as it is, after a run that ended between its read and
// the repair.
test("a comment that an earlier read has left in the state is no difference", () => {
  const first = liveObjects(declared, "", "", { "kube-flannel/flannel": ["a"] });
  expect(liveObjects(first, "", "", {})).toEqual(declared);
});

test("untouched objects are shown as declared, and a deleted one has no entry", () => {
  const names = Object.keys(declared).filter((name) => live()[name] === declared[name]);
  expect(names).toEqual([
    // A label beside the declared ones belongs to somebody else.
    "Namespace kube-flannel",
    "ClusterRole flannel",
    "ServiceAccount kube-flannel/flannel",
  ]);
  expect("ClusterRoleBinding flannel" in live()).toBe(false);
});

/** Lines that only the first text has. */
const without = (text: string, other: string) =>
  text.split("\n").filter((line) => !other.split("\n").includes(line));

test.each([
  ["DaemonSet kube-flannel/kube-flannel", "          image: ghcr.io/flannel-io/flannel:v0.26.6"],
  ["ConfigMap kube-flannel/kube-flannel-cfg", '  net-conf.json: "{}"'],
])("%s shows the edited line and no other", (name, line) =>
  expect(without(live()[name]!, declared[name]!)).toEqual([line]),
);

test("an addition that applying would remove is shown", () => {
  const name = "ServiceAccount kube-flannel/flannel";
  const account = parse(declared[name]!) as Fields;
  const edited = JSON.stringify({ ...account, automountServiceAccountToken: false });
  const shown = liveObjects(declared, edited, JSON.stringify(account), {})[name]!;
  expect(without(shown, declared[name]!)).toEqual([
    "# automountServiceAccountToken: false, not declared",
  ]);
});

// Broken by: applying at once. Nothing can be created in a terminating namespace, and its objects
// are deleted with it.
test("objects are applied once the namespace that somebody has deleted is gone, whatever else is terminating", async () => {
  const kubectl = `shift 2; case "$*" in
    "get namespaces"*) printf 'namespace/other\\nnamespace/kube-flannel\\n' ;;
    apply*) cat >/dev/null; echo apply >>"$host/said" ;;
    *) echo "$*" >>"$host/said" ;;
  esac`;
  const host = new StandInHost({ kubectl, curl: "echo ok" }, { "own/member": "digest" });
  const inputs = { cluster: "small", addon: "flannel", comparison: "compared" };
  const order = Object.keys(declared);
  await kind.create(host, { ...inputs, members: [access("a")], objects: declared, order });
  expect(host.text("said")?.split("\n")).toEqual([
    "wait --for=delete namespace/kube-flannel --timeout=120s",
    "apply",
    "",
  ]);
});

// Broken by: taking a ready API for a repaired control plane.
test("after an outage, objects are applied once a control plane's kubeconfig works again", async () => {
  const kubectl = `shift 2; [ "$1" = apply ] || exit 0
    cat >/dev/null
    [ -e "$host/said" ] || { echo unauthorized >"$host/said"; exit 1; }
    echo applied >>"$host/said"`;
  const host = new StandInHost({ kubectl, curl: "echo ok" }, { "own/member": "digest" });
  const inputs = { cluster: "small", addon: "flannel", comparison: "compared", objects: declared };
  const news = { ...inputs, members: [access("a")], order: Object.keys(declared) };
  const olds = { ...news, comparison: "unknown: a: Unauthorized" };
  await kind.update(host, olds, news, ["comparison"]);
  expect(host.text("said")).toBe("unauthorized\napplied\n");
});

// Broken by: a Namespace among the objects. Deleting the policies of a release would delete its
// volumes.
test("a namespace that is not among the objects is created if it is missing, and never deleted", async () => {
  const kubectl = `shift 2; case "$*" in
    "get namespaces"*) ;;
    "create namespace old") echo 'Error from server (AlreadyExists): namespaces "old" already exists' >&2; exit 1 ;;
    delete*) cat "$5" >"$host/deleted" ;;
    *) cat >/dev/null; echo "$1 $3" >>"$host/said" ;;
  esac`;
  const host = new StandInHost({ kubectl, curl: "echo ok" }, { "own/member": "digest" });
  const objects = { "NetworkPolicy old/a": "a\n", "NetworkPolicy new/b": "b\n" };
  const inputs = { cluster: "small", addon: "policies", comparison: "compared", objects };
  const all = { ...inputs, members: [access("a")], order: Object.keys(objects) };
  await kind.create(host, all);
  expect(host.text("said")).toBe("create new\napply --force-conflicts\n");
  await kind.delete(host, all);
  expect(host.text("deleted")).toBe("b\n---\na\n");
});
