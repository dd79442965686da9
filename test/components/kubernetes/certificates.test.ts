/**
 * When certificates are due, and in which order they are renewed. That kubeadm and the kubelet do
 * it is shown by the lab's tests.
 */
import { X509Certificate } from "node:crypto";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { kind as controlPlane } from "#components/kubernetes/kinds/control-plane/kind";
import { uploadConfiguration } from "#components/kubernetes/kinds/control-plane/configuring";
import { restoreAuthorities } from "#components/kubernetes/kinds/control-plane/repairing";
import { renewCertificates } from "#components/kubernetes/kinds/control-plane/renewing";
import { kind as worker } from "#components/kubernetes/kinds/worker/kind";
import {
  certificateExpiries,
  certificateStatus,
  dueCertificates,
  firstExpiry,
} from "#components/kubernetes/live/node/certificates";
import { renderBootstrap } from "#components/kubernetes/live/node/kubeconfig-files";
import { sha256 } from "#provider/text";
import { certifiedFor } from "../../support/certificate";
import { golden } from "../../support/golden";
import { onNode } from "../../support/scripts";
import { access, begun, FakeSession } from "./fake-session";
import {
  authority,
  controlPlaneInputs as inputs,
  member,
  nodeInputs,
  others,
  running,
} from "./node-inputs";
import { kubeconfigPhase } from "./stand-in-kubeadm";
import { StandInHost } from "./stand-in-host";
import { needs } from "../../support/prerequisites";

needs("openssl");

const end = Date.parse(new X509Certificate(authority).validTo);
const daysBefore = (days: number) => new Date(end - days * 86_400_000);
const all = certificateExpiries(`# a.conf\n${authority}# b.conf\n${authority}# c.crt\n`);

test("a missing or invalid certificate has no expiry", () =>
  expect(
    certificateExpiries("# a\n# b\n-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n"),
  ).toEqual([
    { name: "a", end: undefined, fault: "missing" },
    { name: "b", end: undefined, fault: "missing" },
  ]));

test.each([
  [451, "valid", []],
  [450, "valid", []],
  [449.9, `expires in 449 days (${firstExpiry(all)}): a.conf, b.conf`, ["a.conf", "b.conf"]],
  [0.5, `expires in 0 days (${firstExpiry(all)}): a.conf, b.conf`, ["a.conf", "b.conf"]],
  [-1, `expired (${firstExpiry(all)}): a.conf, b.conf`, ["a.conf", "b.conf"]],
])("%s days before expiry: %s", (days, standing, due) => {
  const ends = all.slice(0, 2);
  expect(certificateStatus(ends, daysBefore(days))).toBe(standing);
  expect(dueCertificates(ends, daysBefore(days))).toEqual(due);
});

// Broken by: one threshold for all. A kubelet's certificate lasts a year, so it would be due in
// every run.
test("a kubelet's certificate is due only once the kubelet has failed to renew it", () => {
  const ends = certificateExpiries(`# kubelet\n${authority}`);
  expect([30, 29.9].map((days) => dueCertificates(ends, daysBefore(days)))).toEqual([
    [],
    ["kubelet"],
  ]);
});

const withDaysLeft = (days: number) => {
  const servers = `# admin.conf\n${certifiedFor("kubernetes-admin", -1, days + 0.5).certificate}`;
  return new FakeSession({ node3: { ...running(others)["node3"], servers } });
};

// Broken by: a renewal that is refused for the quorum, and so fails the run that gives up a dead
// host.
test.each([
  [3, 0, 300, "expires in 300 days", 0],
  [1, 0, 300, "expires in 300 days", 0],
  [5, 1, 300, "expires in 300 days", 0],
  [3, 1, 300, "valid", 1],
  [3, 1, 29, "expires in 29 days", 1],
  [3, 1, 500, "valid", 0],
])(
  "%i control planes, %i offline, %i days left: %s, with %i warnings",
  async (count, offline, days, shown, warnings) => {
    const peers = Array.from({ length: count - 1 }, (_, n) => ({
      ...access(`peer${n}`),
      offline: n < offline,
    }));
    const live = await controlPlane.read(withDaysLeft(days), { ...inputs, peers });
    expect(live?.inputs.certificates.split(" (")[0]).toBe(shown);
    expect(live?.warnings).toEqual(
      Array(warnings).fill(expect.stringContaining("bring back peer0")),
    );
  },
);

test("a control plane that has joined with certificates for one year renews them at once", async () => {
  const session = withDaysLeft(365);
  const joining = controlPlane.create(session, inputs).catch(() => undefined);
  await expect.poll(() => session.ran[0]?.script.text).toContain("renewing certificates");
  session.cancel();
  await joining;
});

test("a missing certificate is reported, valid ones are not", () =>
  expect(certificateStatus(all, daysBefore(500))).toBe("missing: c.crt"));

/** Certificates and keys of a control plane, created by the real openssl. */
const pki = (orders: string) => `cd "$etc/pki"
openssl() { command openssl "$@" 2>/dev/null; }
for ca in ca other; do openssl req -x509 -newkey rsa:1024 -nodes -subj /CN=$ca -keyout $ca.key -out $ca.crt -days 900; done
issue() {
  openssl req -newkey rsa:1024 -nodes -subj /CN=$1 -keyout $1.key -out $1.csr
  openssl x509 -req -in $1.csr -CA $2.crt -CAkey $2.key -CAcreateserial -days 820 -out $1.crt
}
issue apiserver ca
${orders}
certificate apiserver.crt apiserver.crt | factf servers
factf ca <ca.crt`;

// Broken by: checking only the certificate. The server would fail at its next start.
test.each([
  ["as it was made", "", "valid"],
  ["without its key", "rm apiserver.key", "without its key: apiserver.crt"],
  [
    "with another certificate's key",
    "cp other.key apiserver.key",
    "without its key: apiserver.crt",
  ],
  ["with a damaged key", "sed -i 5d apiserver.key", "without its key: apiserver.crt"],
  ["signed by another CA", "issue apiserver other", "signed by another CA: apiserver.crt"],
  ["that is missing, while its key is there", "rm apiserver.crt", "missing: apiserver.crt"],
])("a server's certificate %s", async (_, orders, shown) => {
  const host = new StandInHost({}, { "etc/pki/none": "" });
  const text = onNode(pki(orders));
  const { facts } = await host.probe(access("a"), { text });
  expect(
    certificateStatus(certificateExpiries(facts["servers"]!, { "ca.crt": facts["ca"]! })),
  ).toBe(shown);
});

// Broken by: checking only who has signed it. A controller manager with the scheduler's would not
// be allowed to do its work.
test.each([
  ["scheduler.conf", "system:kube-scheduler", "valid"],
  [
    "controller-manager.conf",
    "system:kube-scheduler",
    "issued to system:kube-scheduler: controller-manager.conf",
  ],
  ["kubelet", "system:node:node3", "valid"],
  ["kubelet", "system:node:node2", "issued to system:node:node2: kubelet"],
])("the certificate of %s, issued to %s", async (name, user, shown) => {
  const host = new StandInHost({}, { "etc/pki/none": "" });
  const make = `openssl req -x509 -newkey rsa:1024 -nodes -subj "/O=some/CN=$user" -keyout /dev/null -days 900 2>/dev/null`;
  const { stdout } = await host.probe(access("a"), { text: make, vars: { user } });
  expect(certificateStatus(certificateExpiries(`# ${name}\n${stdout}`, {}, "node3"))).toBe(shown);
});

// Broken by: restarting a member that its peers could not connect to afterwards.
test("a peer's expired etcd certificates are renewed before this control plane restarts", async () => {
  const session = new FakeSession({ ...running(others), node1: {}, node2: { expired: "yes" } });
  await renewCertificates(session, inputs);
  expect(session.ran.map(({ host }) => host)).toEqual(["node2", "node3"]);
});

// Broken by: leaving a file without a certificate to kubeadm, which keeps it and then cannot renew
// it.
test("a control plane's certificates are renewed with its declared configuration, and its kubelet's if due", async () => {
  const servers = `# scheduler.conf\n# super-admin.conf\n${authority}# etcd/peer.crt\n`;
  const session = new FakeSession({
    node3: { ...running(others)["node3"], certificates: "# kubelet\n", servers },
  });
  await begun(session, controlPlane.update(session, inputs, inputs, ["certificates"]), 1);
  const [renewal] = session.ran;
  expect(renewal?.script.vars).toEqual({
    kubelet: "yes",
    useless: "kubelet scheduler.conf etcd/peer.crt",
  });
  expect(renewal?.stdin).toBe(
    `600 /run/croft-kubeadm.yaml ${Buffer.from("configuration").toString("base64")}\n\n`,
  );
});

// Broken by: starting the kubelet last. It restarts the pods that are stopped, and the run waits
// for that.
test("the kubelet and its manifests are repaired before any pod is stopped", async () => {
  const session = new FakeSession(running(others));
  const changed = ["certificates", "kubelet", "manifests"] as const;
  await begun(session, controlPlane.update(session, inputs, inputs, changed), 3);
  const marks = ["kubelet_unit\n", "restoring $name", "renewing certificates"];
  expect(session.ran.map(({ script }) => marks.find((mark) => script.text.includes(mark)))).toEqual(
    marks,
  );
});

test("the same order applies on a worker, for flannel", async () => {
  const session = new FakeSession({ node3: running(others)["node3"]! });
  const changed = ["kubelet", "network"] as const;
  await begun(session, worker.update(session, nodeInputs, nodeInputs, changed), 2);
  const marks = ["kubelet_unit\n", "restart_pod kube-flannel"];
  expect(session.ran.map(({ script }) => marks.find((mark) => script.text.includes(mark)))).toEqual(
    marks,
  );
});

// Broken by: restarting whenever a certificate is due, whatever the others' state.
test("nothing is renewed or changed while etcd would lose its quorum", async () => {
  const session = new FakeSession(running("https://10.66.0.11:2379\n"));
  await expect(controlPlane.update(session, inputs, inputs, ["certificates"])).rejects.toThrow(
    "node3 cannot be restarted now: etcd would lose its quorum: 2 of 3 members must stay healthy (node2 down); bring " +
      "those back first",
  );
  expect(session.ran).toEqual([]);
});

// Broken by: waiting until each pod serves. An API server without its etcd can only serve after
// that is repaired, later in the run.
test.each([
  ["did not serve before", "exit 1", "exit 1"],
  ["served before", "echo ok", "[ -e $host/again ] && echo ok || { touch $host/again; exit 1; }"],
])("a restart waits only for what worked: an API server that %s", async (_, before, after) => {
  const curl = `if [ -e $host/stopped ]; then ${after}; else ${before}; fi`;
  const crictl = `case "$*" in *ps*) echo id ;; *stop*) touch $host/stopped ;; esac`;
  const host = new StandInHost({ curl, crictl }, { "own/member": "digest" });
  const text = onNode("own_server\nrestart_pod kube-apiserver");
  await host.run(access("a"), { text });
  expect(host.text("again")).toBe(before === "exit 1" ? undefined : "");
});

// Broken by: first requiring an API or etcd that can only serve after the renewal.
test("expired certificates of a control plane are renewed whatever else is down", async () => {
  const session = new FakeSession({ node3: { member, token: "" } });
  await begun(session, controlPlane.update(session, inputs, inputs, ["certificates"]), 1);
});

// Broken by: a failed run that leaves an API server without the files it needs to start.
test("if kubeadm cannot renew a certificate, the old one and its key stay", async () => {
  const pki = { "etc/pki/apiserver.crt": "old", "etc/pki/apiserver.key": "its key" };
  const host = new StandInHost(
    { kubeadm: "echo no luck; exit 1" },
    { ...pki, "own/member": "digest" },
  );
  await expect(uploadConfiguration(host, inputs)).rejects.toThrow("no luck");
  for (const [path, text] of Object.entries(pki)) expect(host.text(path)).toBe(text);
});

// Broken by: restoring the file alone. An etcd that was started with another CA would refuse
// everybody.
test.each([
  ["before somebody changed a CA", "2026-01-01T00:00:00Z", false],
  ["with a foreign CA", "2099-01-01T00:00:00.123456789Z", true],
])("servers that were started %s", async (_, startedAt, misled) => {
  const crictl = `case "$*" in *ps*) echo id ;; *inspect*) echo ${startedAt} ;; esac`;
  const host = new StandInHost(
    { crictl },
    { "etc/pki/etcd/ca.crt": "evil", "etc/pki/ca.crt": "right", "own/member": "digest" },
  );
  const authorities = { "ca.crt": "right", "etcd/ca.crt": "right", "sa.pub": "right" };
  expect(await restoreAuthorities(host, { ...inputs, authorities })).toBe(misled);
  for (const path of Object.keys(authorities)) expect(host.text(`etc/pki/${path}`)).toBe("right");
  // If the run ends here, the next preview shows that they have to start again.
  expect(host.text("own/renewing")).toBe(misled ? "" : undefined);
});

test("a read names certificates that are due, or an interrupted renewal", async () => {
  const facts = { ...running(others)["node3"], certificates: "# kubelet\n", servers: "" };
  const live = await controlPlane.read(new FakeSession({ node3: facts }), inputs);
  expect(live?.inputs.certificates).toBe("missing: kubelet");
  const cut = { ...facts, certificates: "", renewing: "yes" };
  expect(
    (await controlPlane.read(new FakeSession({ node3: cut }), inputs))?.inputs.certificates,
  ).toBe("renewed, but not in use everywhere");
  expect(
    (await worker.read(new FakeSession({ node3: facts }), nodeInputs))?.inputs.certificates,
  ).toBe("missing: kubelet");
});

test("a worker's kubelet gets its certificate with a token, which is deleted", async () => {
  const session = new FakeSession({
    node1: { member: "yes", ready: "yes", token: "abcdef.0123456789abcdef" },
    node2: {},
    node3: { member: sha256(authority), node: `${golden("kubernetes/node.json")}\n200` },
  });
  await begun(session, worker.update(session, nodeInputs, nodeInputs, ["certificates"]), 3);
  expect(session.ran.map(({ host, script }) => [host, script.vars])).toEqual([
    ["node1", undefined],
    ["node3", undefined],
    ["node1", { token: "abcdef.0123456789abcdef" }],
  ]);
  expect(session.ran[1]?.stdin).toMatch(/^600 \/etc\/kubernetes\/bootstrap-kubelet.conf /);
});

test("the kubelet's bootstrap kubeconfig has the API's name, the declared CA and the token", () =>
  expect(parse(renderBootstrap(nodeInputs, "abcdef.0123456789abcdef"))).toMatchObject({
    clusters: [
      {
        cluster: {
          server: "https://api.small.internal:6443",
          "certificate-authority-data": Buffer.from(authority).toString("base64"),
        },
      },
    ],
    users: [{ user: { token: "abcdef.0123456789abcdef" } }],
  }));

/** Runs the renewal of a control plane whose admin.conf and scheduler.conf have no certificate. */
async function renewKubeconfigs(host: StandInHost): Promise<void> {
  const facts = { certificates: "", servers: "# admin.conf\n# scheduler.conf\n" };
  const session = new FakeSession({ node3: { ...running(others)["node3"], ...facts } });
  await renewCertificates(session, inputs);
  for (const { script, stdin } of session.ran) await host.run(inputs.access, script, { stdin });
}

// Broken by: moving only files out of the way. If a container was started without its kubeconfig,
// containerd has created a directory.
test("a directory in place of a kubeconfig is moved out of the way of the new one", async () => {
  const commands = { kubeadm: kubeconfigPhase, crictl: "" };
  const host = new StandInHost(commands, { "etc/scheduler.conf/kept": "", "own/member": "digest" });
  await renewKubeconfigs(host);
  expect(host.text("etc/scheduler.conf")).toBe("new scheduler\n");
  expect(host.text("etc/scheduler.conf.off/kept")).toBe("");
});

// Broken by: removing the empty file that the kubelet has created, before kubeadm writes the new
// one.
test("a scheduler that restarts during the renewal gets its kubeconfig", async () => {
  const containerStart = "[ -e $host/etc/scheduler.conf ] || mkdir $host/etc/scheduler.conf";
  const commands = { kubeadm: `${containerStart}\n${kubeconfigPhase}`, crictl: "" };
  const host = new StandInHost(commands, { "etc/scheduler.conf": "", "own/member": "digest" });
  await renewKubeconfigs(host);
  expect(host.text("etc/admin.conf")).toBe("new admin\n");
  expect(host.text("etc/scheduler.conf")).toBe("new scheduler\n");
});
