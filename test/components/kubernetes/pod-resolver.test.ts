/**
 * The pods' resolv.conf, with a stand-in for getent. test/lab/storage/node-guards has a real DNS
 * server and real pods.
 */
import { expect, test } from "vitest";
import { podResolverFiles, podResolverScript } from "#components/kubernetes/render-pod-resolver";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const getent = `[ ! -e "$host/down" ] && case $2 in *.wild.example.) ;; *) exit 2 ;; esac`;
const script = podResolverFiles[podResolverScript]!.replace("/run/croft/", "/etc/default/");

async function written(host: StandInHost, text: string): Promise<string | undefined> {
  const prepare = `cat >/var/lib/kubelet/upstream; echo resolvConf: /var/lib/kubelet/upstream >/var/lib/kubelet/config.yaml`;
  await host.run(access("a"), { text: `${prepare}\n${script}` }, { stdin: text });
  return host.text("default/pod-resolv.conf");
}
const node = () => new StandInHost({ getent }, { "kubelet/config.yaml": "" });

test.each([
  [
    "search plain.example wild.example.\nnameserver 192.0.2.1",
    "search plain.example\nnameserver 192.0.2.1\n",
  ],
  ["search wild.example\noptions edns0\n", "options edns0\n"],
  ["# *\n\nsearch plain.example\n", "# *\n\nsearch plain.example\n"],
])("%j becomes %j", async (text, expected) => expect(await written(node(), text)).toBe(expected));

// Broken by: querying DNS each time. After a power cut, nodes boot before the router.
test("a wildcard is remembered while the DNS server is down", async () => {
  const host = node();
  await written(host, "search wild.example\n");
  await host.run(access("a"), { text: "touch /var/lib/kubelet/../down" });
  expect(await written(host, "search wild.example plain.example\n")).toBe("search plain.example\n");
});
