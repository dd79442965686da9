import { onHosts, row, type Tampering } from "../tampering";
import { haproxy } from "./balancer";

const cluster = row("croft:kubernetes:Cluster", "kubernetes", "addons");
const addon = "croft:kubernetes:Addon";

const flannelAccount = row(
  addon,
  "kubernetes-flannel",
  'objects["ServiceAccount kube-flannel/flannel"]',
);

/** Prints how many pods are older than their service account. */
const olderThan = (namespace: string, account: string) =>
  `made=$(kubectl -n ${namespace} get serviceaccount ${account} -o 'jsonpath={.metadata.creationTimestamp}'); ` +
  `kubectl -n ${namespace} get pods -o 'jsonpath={range .items[?(@.spec.serviceAccountName=="${account}")]}{.metadata.creationTimestamp}{"\\n"}{end}' | ` +
  `awk -v made="$made" '$1 < made' | wc -l`;

/** How administrators without permissions are shown. */
const powerless = {
  rows: [cluster, row(addon, "kubernetes-flannel", "comparison")],
  alone: "nobody may look at anything in the cluster",
  proof: { command: "kubectl auth can-i '*' '*'", prints: "yes" },
} as const;

/** Objects in the cluster: kubeadm's addons, what it keeps there for later joins, and flannel. */
export const addonTamperings: readonly Tampering[] = [
  {
    title: "CoreDNS deleted",
    host: "workstation",
    command: "kubectl -n kube-system delete deployment coredns",
    rows: [cluster],
    inside: haproxy,
  },
  {
    title: "CoreDNS scaled to zero, and kube-proxy reconfigured",
    host: "workstation",
    command:
      "kubectl -n kube-system scale deployment coredns --replicas=0 && " +
      `kubectl -n kube-system patch configmap kube-proxy --type merge --patch '{"data":{"config.conf":"evil"}}'`,
    rows: [cluster],
    inside: haproxy,
    proof: {
      command:
        "kubectl -n kube-system get deployment coredns -o 'jsonpath={.spec.replicas}'; " +
        "kubectl -n kube-system get configmap kube-proxy -o yaml | grep -c evil || true",
      prints: "30",
    },
  },
  {
    title: "CoreDNS's configuration",
    host: "workstation",
    command: `kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes cluster.local/kubernetes evil.local/' | kubectl replace -f -`,
    rows: [cluster],
    inside: haproxy,
    proof: {
      command: "kubectl -n kube-system get configmap coredns -o yaml | grep -c evil || true",
      prints: "0",
    },
  },
  {
    title: "the replicas of CoreDNS allowed on one host",
    host: "workstation",
    command: `kubectl -n kube-system patch deployment coredns --type json --patch '[{"op":"remove","path":"/spec/template/spec/topologySpreadConstraints"}]'`,
    rows: [row("croft:kubernetes:Cluster", "kubernetes", "addons", "dnsHosts")],
    inside: haproxy,
    proof: {
      command:
        "kubectl -n kube-system rollout status deployment coredns --timeout 60s >/dev/null; " +
        "kubectl -n kube-system get pods -l k8s-app=kube-dns -o 'jsonpath={range .items[*]}{.spec.nodeName}{\"\\n\"}{end}' | sort -u | wc -l",
      prints: "3",
    },
  },
  {
    title: "a toleration added to CoreDNS",
    host: "workstation",
    command: `kubectl -n kube-system patch deployment coredns --type json --patch '[{"op":"add","path":"/spec/template/spec/tolerations/-","value":{"key":"evil","operator":"Exists"}}]'`,
    rows: [row("croft:kubernetes:Cluster", "kubernetes", "dnsTolerations")],
    inside: haproxy,
    proof: {
      command:
        "kubectl -n kube-system get deployment coredns -o 'jsonpath={.spec}' | grep -c evil || true",
      prints: "0",
    },
  },
  {
    title: "an annotation by which CoreDNS is measured",
    host: "workstation",
    // Somebody else's annotation beside it must survive the repair.
    command:
      "kubectl -n kube-system annotate service kube-dns --overwrite prometheus.io/port=1 example.com/owner=mine",
    rows: [cluster],
    inside: haproxy,
    proof: {
      command:
        "kubectl -n kube-system get service kube-dns -o yaml | grep -c 'prometheus.io/port: .9153\\|example.com/owner: mine'; " +
        "kubectl -n kube-system annotate service kube-dns example.com/owner- >/dev/null",
      prints: "2",
    },
  },
  {
    title: "accounts of CoreDNS and kube-proxy deleted",
    host: "workstation",
    command: "kubectl -n kube-system delete serviceaccount coredns kube-proxy",
    rows: [cluster],
    inside: haproxy,
    proof: { command: olderThan("kube-system", "kube-proxy"), prints: "0" },
  },
  {
    title: "what later joins go by, and are allowed",
    host: "workstation",
    command:
      `kubectl -n kube-system get configmap kubelet-config -o yaml | sed 's/cgroupDriver: systemd/cgroupDriver: evil/' | kubectl replace -f - && ` +
      "kubectl delete clusterrolebinding kubeadm:kubelet-bootstrap",
    rows: [cluster],
    inside: haproxy,
    proof: {
      command:
        "kubectl -n kube-system get configmap kubelet-config -o yaml | grep -c evil; " +
        "kubectl get clusterrolebinding kubeadm:kubelet-bootstrap -o name | wc -l",
      prints: "0\n1",
    },
  },
  {
    title: "administrators who may do nothing any more",
    host: "workstation",
    command: "kubectl delete clusterrolebinding kubeadm:cluster-admins",
    ...powerless,
  },
  {
    title: "the role of administrators deleted",
    host: "workstation",
    command: "kubectl delete clusterrole cluster-admin",
    ...powerless,
  },
  {
    title: "flannel's configuration",
    host: "workstation",
    command: `kubectl -n kube-flannel patch configmap kube-flannel-cfg --type merge --patch '{"data":{"net-conf.json":"{}"}}'`,
    rows: [row(addon, "kubernetes-flannel", 'objects["ConfigMap kube-flannel/kube-flannel-cfg"]')],
    inside: haproxy,
  },
  {
    title: "an object of flannel deleted",
    host: "workstation",
    command: "kubectl -n kube-flannel delete serviceaccount flannel",
    rows: [flannelAccount],
    inside: haproxy,
    proof: { command: olderThan("kube-flannel", "flannel"), prints: "0" },
  },
  {
    title: "flannel's account recreated by hand, which its pods have outlived",
    host: "workstation",
    command:
      "kubectl -n kube-flannel delete serviceaccount flannel && kubectl -n kube-flannel create serviceaccount flannel",
    rows: [flannelAccount],
    inside: haproxy,
    proof: { command: olderThan("kube-flannel", "flannel"), prints: "0" },
  },
  {
    title: "flannel's account gone, and a node whose flannel has to start without",
    host: "workstation",
    command: [
      "kubectl -n kube-flannel delete serviceaccount flannel",
      onHosts(["node2"], "rm /run/flannel/subnet.env; pkill -x flanneld; sleep 5"),
    ].join(" && "),
    rows: [flannelAccount, row("croft:kubernetes:ControlPlane", "kubernetes-node2", "network")],
    inside: haproxy,
    proof: { command: olderThan("kube-flannel", "flannel"), prints: "0" },
  },
];
