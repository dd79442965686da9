import { expect, test } from "vitest";
import { forgetResolver } from "#components/kubernetes/live/addons/resolver";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const configuration = (resolver: string) => `apiVersion: v1
data:
  kubelet: |
    maxPods: 110
${resolver}kind: ConfigMap
metadata:
  name: kubelet-config
  resourceVersion: "7"
`;
const named = "    resolvConf: /run/systemd/resolve/resolv.conf\n";

// Broken by: leaving it there. Without systemd-resolved no pod starts on a host that joins.
test.each([
  ["of systemd-resolved", named, configuration("").replace(/  resource.*\n/, "")],
  ["that somebody has chosen", "    resolvConf: /etc/own.conf\n", undefined],
  ["that each host finds out", "", undefined],
])("hosts that join are not given a resolver's file %s", async (_, resolver, replaced) => {
  const kubectl = `shift 2
case "$*" in
  *"get configmap kubelet-config -o yaml") cat $host/configuration ;;
  "replace -f -") cat >$host/replaced ;;
  *" -o json "*) echo '{"kind":"List","items":[]}' ;;
  apply*) cat >$host/noted ;;
esac`;
  const host = new StandInHost(
    { kubectl, curl: "echo ok" },
    {
      configuration: configuration(resolver),
      "own/member": "digest",
      "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.66.0.11\n",
    },
  );
  await forgetResolver(host, access("a"));
  expect(host.text("replaced")).toBe(replaced);
  expect(host.text("noted") === undefined).toBe(replaced === undefined);
});
