/**
 * How kubectl is called, and what its refusals lead to. The scripts run in the real shell, with a
 * stand-in for kubectl.
 */
import { expect, test } from "vitest";
import { addon, complete, deployment, list, nameOf, recordOf } from "./kubeadm-addons";
import { addonsOfA, restoreAddonsOfA } from "./one-control-plane";
import { StandInHost } from "./stand-in-host";

const manifest = { "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.66.0.11\n" };
const joined = { ...manifest, "own/member": "digest" };

// Broken by: querying through the name of all balancers, of which the first may be dead. If
// `timeout` starts kubectl, it skips the shell function that adds the control plane's own server.
test("a control plane queries its own API server for the addons", async () => {
  const kubectl = `case "$*" in "--server https://10.66.0.11:6443 "*get*) cat $host/found ;; *) exit 1 ;; esac`;
  const found = list(complete.slice(1));
  const host = new StandInHost({ kubectl }, { ...joined, found });
  expect(await addonsOfA(host)).toMatch(/^missing: ServiceAccount\/coredns; /);
});

// Messages of API server 1.36. Broken by: taking a refusal for an API that does not answer, which
// other resources report.
test("an administrator without permissions is shown, and a system:masters user restores them", async () => {
  const message =
    'Error from server (Forbidden): serviceaccounts "coredns" is forbidden: User "kubernetes-admin" cannot get resource';
  const kubectl = `
case "$*" in
  *get*) [ ! -e $host/bound ] || exec cat $host/found; echo '${message}' >&2; exit 1 ;;
  *apply*) cat >$host/applied ;;
  *create*) cp "$KUBECONFIG" $host/bound ;;
esac
echo "$*" >>$host/asked`;
  const kubeadm = `echo "$*"`;
  const found = list([...complete, await recordOf(complete)]);
  const host = new StandInHost({ kubectl, kubeadm, curl: "echo ok" }, { ...joined, found });
  expect(await addonsOfA(host)).toBe(
    "missing or edited: ClusterRoleBinding/kubeadm:cluster-admins or ClusterRole/cluster-admin",
  );
  await restoreAddonsOfA(host);
  expect(host.text("bound")).toContain("--org system:masters --validity-period 1h");
  expect(JSON.parse(host.text("applied")!)).toMatchObject({
    kind: "ClusterRole",
    metadata: { name: "cluster-admin" },
  });
  expect(host.text("asked")).toBe(
    "--server https://10.66.0.11:6443 apply --server-side --force-conflicts --field-manager=croft -f -\n" +
      "--server https://10.66.0.11:6443 delete clusterrolebinding kubeadm:cluster-admins --ignore-not-found\n" +
      "--server https://10.66.0.11:6443 create clusterrolebinding kubeadm:cluster-admins --clusterrole=cluster-admin " +
      "--group=kubeadm:cluster-admins\n",
  );
  expect(await addonsOfA(host)).toBe("in place");
});

/** A kubectl that refuses to `replace` one kind with this message, and records its calls. */
const refusing = (kind: string, message: string) => `
case "$*" in
  *" get "*) cat $host/found; exit ;;
  *"--force"*) force=" --force" ;;
  *) force= ;;
esac
for file; do :; done
name=$(sed 's/.*"kind":"\\([^"]*\\)".*/\\1/' "$file")
echo "$name$force" >>$host/asked
[ "$name$force" != ${kind} ] || { echo '${message}' >&2; exit 1; }`;

/** A host on whose cluster a Deployment and a Service were edited. */
async function editedHost(kind: string, message: string): Promise<StandInHost> {
  const service = addon("Service", "kube-dns", { spec: { clusterIP: "10.41.0.11" } });
  const changed = ["Deployment/coredns", "Service/kube-dns"];
  const rest = complete.filter((addon) => !changed.includes(nameOf(addon)));
  const found = list([...rest, deployment(0), service, await recordOf(complete)]);
  const commands = { kubectl: refusing(kind, message), curl: "echo ok" };
  return new StandInHost(commands, { ...joined, found });
}

// Messages of API server 1.36. Broken by: recreating everything because one object must be.
test.each([
  'The Deployment "coredns" is invalid: spec.selector: Invalid value: {"matchLabels":{}}: field is immutable',
  'The Service "kube-dns" is invalid: spec.clusterIPs[0]: Invalid value: ["10.41.0.10"]: may not change once set',
  'The RoleBinding "kube-proxy" is invalid: roleRef: Invalid value: {}: cannot change roleRef',
])("only an object with an immutable field is recreated: %s", async (message) => {
  const host = await editedHost("Deployment", message);
  await restoreAddonsOfA(host);
  expect(host.text("asked")).toBe("Deployment\nDeployment --force\nService\n");
});

test("a conflict with a controller is tried again, five times at most", async () => {
  const message = "Error from server (Conflict): the object has been modified";
  const host = await editedHost("Deployment", message);
  await expect(restoreAddonsOfA(host)).rejects.toThrow(message);
  expect(host.text("asked")).toBe("Deployment\n".repeat(5));
});

// Broken by: deleting an object after any refusal, or hiding the message.
test("after any other refusal nothing is deleted, and the message is passed on", async () => {
  const message = "Unable to connect to the server: net/http: TLS handshake timeout";
  const host = await editedHost("Deployment", message);
  await expect(restoreAddonsOfA(host)).rejects.toThrow(message);
  expect(host.text("asked")).toBe("Deployment\n");
});
