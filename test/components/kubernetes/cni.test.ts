/** The pod network on a node. The scripts run in the real shell, on stand-in files and commands. */
import { expect, test } from "vitest";
import { cniFile, flannelSubnets } from "#components/kubernetes/live/network/cni";
import { onNode } from "../../support/scripts";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const here = access("a");
const script = (text: string, vars = {}) => ({ text: onNode(text), vars });

const write = script("write_cni", {
  node: "a",
  network: "{}",
  subnets_due: "10.9.1.1/24",
  announcement: "",
});

/** A restarted flannel creates its interface, its file and its routes. */
const crictl = `
case "$*" in
  *ps*) echo id ;;
  *stop*)
    mkdir -p $host/net/flannel.1 $host/flannel
    echo 0x1003 >$host/net/flannel.1/flags
    printf 'FLANNEL_SUBNET=10.9.1.1/24\\nFLANNEL_MTU=1370\\n' >$host/flannel/subnet.env
    cp $host/neighbours $host/routes ;;
esac`;

/** A kernel with a single bridge. */
const ip = `
case "$*" in
  "-4 route show dev flannel.1") sed 's/.*/10.9.0.0\\/24 via & onlink/' $host/routes ;;
  "-4 neighbour show dev flannel.1 nud permanent") sed 's/$/ lladdr 6a:01 PERMANENT/' $host/neighbours ;;
  "-o address show dev cni0") sed 's/.*/5: cni0 inet & scope global cni0/' $host/net/cni0/addresses ;;
  "link delete dev cni0") rm -rf $host/net/cni0 $host/net/veth*/master ;;
  "link add name cni0 mtu 1370 type bridge") mkdir $host/net/cni0 ;;
  "address add "*" dev cni0") echo "$3" >>$host/net/cni0/addresses ;;
  "link set dev veth"*" master cni0") ln -s ../cni0 $host/net/$4/master ;;
esac`;

const come = {
  "flannel/subnet.env": "FLANNEL_SUBNET=10.9.1.1/24\nFLANNEL_MTU=1370\nFLANNEL_IPMASQ=true\n",
  "net/flannel.1/flags": "0x1003\n",
};
const flannels = { "cni/10-flannel.conflist": "{}", ...come };
const bridge = { "net/cni0/addresses": "10.9.1.1/24\n" };
const pod = {
  "net/veth1a/flags": "0x1003\n",
  "cni-state/results/cbr0-id-eth0": '{"name":"veth1a"}{"name":"veth2b"}',
};

test.each<[string, Record<string, string>, string | undefined]>([
  ["before flannel has come up", { "cni/10-flannel.conflist": "{}" }, undefined],
  ["as flannel leaves it", flannels, "{}"],
  ["without flannel's configuration", { ...come, "cni/87-podman.conflist": "" }, ""],
  // Broken by: checking only the file. This node's pods reach no others, and half of the requests
  // to its ports are lost.
  [
    "without flannel's interface, which was lost with the mesh's",
    { "cni/10-flannel.conflist": "{}", "flannel/subnet.env": "", "net/wg0": "" },
    "[flannel's interface is missing or down]",
  ],
  [
    "with an interface that is down",
    { ...flannels, "net/flannel.1/flags": "0x1002\n" },
    "[flannel's interface is missing or down]",
  ],
  [
    "without a route to another node's pods",
    { ...flannels, routes: "10.9.0.0\n", neighbours: "10.9.0.0\n10.9.2.0\n" },
    "[no route to the pods behind 10.9.2.0]",
  ],
  [
    "without the file that flannel writes for the plugin",
    { "cni/10-flannel.conflist": "{}", "net/flannel.1/flags": "0x1003\n" },
    "[flannel/subnet.env is missing]",
  ],
  ["with a bridge", { ...flannels, ...bridge }, "{}"],
  // Broken by: ignoring the bridge's address. Pods of a recreated node have another network, and
  // the plugin refuses them.
  [
    "with the bridge of a former network",
    { ...flannels, ...pod, "net/cni0/addresses": "10.9.7.1/24\n", "net/veth1a/master": "" },
    "[bridge cni0 does not have flannel's addresses]",
  ],
  [
    "without the bridge of its pods",
    { ...flannels, ...pod },
    "[veth1a of a pod is not on a bridge]",
  ],
  ["beside a configuration that sorts later", { ...flannels, "cni/87-podman.conflist": "" }, "{}"],
  [
    "beside a file that the runtime does not read",
    { ...flannels, "cni/00-evil.conf.off": "" },
    "{}",
  ],
  [
    "beside a configuration that sorts first",
    { ...flannels, "cni/00-evil.conf": "" },
    "[cni/00-evil.conf takes precedence]",
  ],
])("the pod network: %s", async (_, files, shown) => {
  const ways = { routes: "10.9.0.0\n", neighbours: "10.9.0.0\n" };
  const host = new StandInHost({ crictl, ip }, { ...ways, ...files });
  const read = async () => {
    const { facts } = await host.probe(here, script("read_cni"));
    return facts["network"]?.replace(/\[\S*\/(cni|flannel)\//, "[$1/");
  };
  expect(await read()).toBe(shown);
  if (shown === undefined) return;
  await host.run(here, write);
  expect(await read()).toBe("{}");
  if ("net/veth1a/flags" in files) expect(host.text("net/cni0/addresses")).toBe("10.9.1.1/24\n");
  // Nobody's file is lost, and one that sorts later is left alone.
  const others = Object.keys(files).filter(
    (path) => path.startsWith("cni/") && !cniFile.endsWith(path.slice(4)),
  );
  for (const path of others) expect(host.text(path) ?? host.text(`${path}.off`)).toBe(files[path]);
  if ("cni/87-podman.conflist" in files) expect(host.text("cni/87-podman.conflist")).toBe("");
});

// Broken by: taking a pod that is just being created for one that is gone. Its address would be
// given to a second one.
test("if no address is left, those of pods that do not exist are released", async () => {
  const [created, running, gone] = ["a", "b", "c"].map((digit) => digit.repeat(64));
  const reserved = (pod: string, n: number) =>
    [`cni-state/networks/cbr0/10.9.1.${n}`, `${pod}\r\neth0`] as const;
  const files = {
    ...flannels,
    "flannel/subnet.env": "FLANNEL_SUBNET=10.9.1.1/29\nFLANNEL_MTU=1370\n",
    ...Object.fromEntries([reserved(created!, 2), reserved(running!, 3), reserved(gone!, 4)]),
    "cni-state/networks/cbr0/last_reserved_ip.0": "10.9.1.4",
    routes: "",
    neighbours: "",
  };
  const commands = { crictl: `echo ${running}`, ctr: `printf 'ID\n${created}\n'`, ip };
  const read = async (host: StandInHost) =>
    (await host.probe(here, script("read_cni"))).facts["network"];
  expect(await read(new StandInHost(commands, files))).toBe("{}");
  const full = new StandInHost(commands, {
    ...files,
    ...Object.fromEntries([5, 6].map((n) => reserved(gone!, n))),
  });
  expect(await read(full)).toBe("[no address is left for new pods]");
  await full.run(here, { ...write, vars: { ...write.vars, subnets_due: "10.9.1.1/29" } });
  expect(await read(full)).toBe("{}");
  const left = [2, 3, 4, 5, 6].filter((n) => full.text(`cni-state/networks/cbr0/10.9.1.${n}`));
  expect(left).toEqual([2, 3]);
});

// Broken by: restarting the container, which uses the token of a deleted account, or waits for five
// minutes in back-off.
test("if flannel's container does not come up, its pod is replaced", async () => {
  const waiting = `case "$*" in *ps*) ;; esac`;
  const kubectl = `
echo "$*" | sed 's/^--kubeconfig [^ ]* //' >>$host/asked
printf 'FLANNEL_SUBNET=10.9.1.1/24\\nFLANNEL_MTU=1370\\n' >$host/flannel/subnet.env`;
  const files = {
    "net/flannel.1/flags": "0x1003\n",
    "flannel/old": "",
    routes: "",
    neighbours: "",
  };
  const commands = { crictl: waiting, ip, kubectl, sleep: ":" };
  const host = new StandInHost(commands, { "cni/10-flannel.conflist": "{}", ...files });
  await host.run(here, write);
  expect(host.text("asked")).toBe(
    "-n kube-flannel delete pod --field-selector spec.nodeName=a --wait=false\n",
  );
});

// Broken by: assuming that flannel is up because it once was. A node whose object was recreated has
// other networks.
test("flannel with a former network is restarted, and its bridge recreated", async () => {
  const former = "FLANNEL_SUBNET=10.9.7.1/24\nFLANNEL_MTU=1370\n";
  const host = new StandInHost(
    { crictl, ip },
    {
      ...flannels,
      ...pod,
      "flannel/subnet.env": former,
      "net/cni0/addresses": "10.9.7.1/24\n",
      "net/veth1a/master": "",
      routes: "",
      neighbours: "",
    },
  );
  expect((await host.probe(here, script("read_cni"))).facts["subnets"]).toBe("10.9.7.1/24");
  await host.run(here, write);
  expect((await host.probe(here, script("read_cni"))).facts["subnets"]).toBe("10.9.1.1/24");
  expect(host.text("net/cni0/addresses")).toBe("10.9.1.1/24\n");
});

test("flannel gives pod networks by their first address", () =>
  expect(flannelSubnets(["10.244.6.0/24", "10.9.8.128/25", "fd00:10:244:6::/64"])).toEqual([
    "10.244.6.1/24",
    "10.9.8.129/25",
    "fd00:10:244:6::1/64",
  ]));
