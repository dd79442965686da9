/**
 * How a read interprets a host's modules and parameters, and where they are stored. What a kernel
 * makes of them is for test/lab.
 */
import { expect, test } from "vitest";
import {
  kind,
  liveModules,
  liveParameters,
  WITHOUT_VXLAN,
} from "#components/host/kinds/kernel/kind";
import { access, FakeSession } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { needs } from "../../support/prerequisites";

needs("root");

test.each<[string, string | undefined, string | undefined, string[]]>([
  ["as declared", "", "a\nb_c\n", ["a", "b_c"]],
  ["written with a hyphen", "", "a\nb-c\n", ["a", "b_c"]],
  ["not loaded", "a\n", "a\nb_c\n", ["a (not loaded)", "b_c"]],
  ["neither loaded nor listed", "a\n", "b_c\n", ["b_c"]],
  ["not listed", "", "# b_c\na\n", ["a", "b_c (until the next boot)"]],
  ["no file", "", undefined, ["a (until the next boot)", "b_c (until the next boot)"]],
  ["one more", "", "a\nb_c\nevil\n", ["a", "b_c", "evil (only in the file)"]],
])("modules: %s", (_, unloaded, file, seen) =>
  expect(liveModules(["a", "b_c"], unloaded, file)).toEqual(seen),
);

test.each<[string, string, string, Record<string, string>]>([
  ["as declared", "k.a = 1\nk.b = 4 5\n", "k.a = 1\nk.b = 4 5\n", { "k.a": "1", "k.b": "4 5" }],
  [
    "tabs from the kernel",
    "k.a = 1\nk.b = 4\t5\n",
    "k.a=1\nk.b=4 5\n",
    { "k.a": "1", "k.b": "4 5" },
  ],
  ["one that the kernel lacks", "k.a = 1\n", "k.a = 1\nk.b = 4 5\n", { "k.a": "1" }],
  [
    "another value at boot",
    "k.a = 1\nk.b = 4 5\n",
    "k.a = 2\n; k.b = 7\n",
    { "k.a": "1 (2 from the next boot)", "k.b": "4 5 (unset from the next boot)" },
  ],
  [
    "one more at boot",
    "k.a = 1\nk.b = 4 5\n",
    "k.a = 1\nk.b = 4 5\nk.c = 9\n",
    { "k.a": "1", "k.b": "4 5", "k.c": "9 (only in the file)" },
  ],
])("parameters: %s", (_, live, file, seen) =>
  expect(liveParameters(["k.a", "k.b"], live, file)).toEqual(seen),
);

test("invalid names of sets, modules and parameters are refused", () => {
  const access = { host: "h", address: "a", port: 22, user: "root", hostKey: "" };
  const wrong = {
    access,
    set: "a/b",
    modules: ["a b"],
    parameters: { "k;": "1" },
    rights: {},
    masked: [],
  };
  expect(kind.check?.(wrong).map(({ reason }) => reason)).toEqual([
    '"a/b" is not a file name',
    '"a b" is not a kernel module',
    '"k; = 1" is not a kernel parameter',
  ]);
});

// Broken by: taking the state's modules for plain names, after a run that ended between its read
// and the repair.
test("a note that an earlier read has left in the state is no difference", async () => {
  const facts = { modules: "br_netfilter\n", parameters: "", unloaded: "" };
  const session = new FakeSession({ h: facts });
  const stated = {
    set: "s",
    modules: ["br_netfilter (not loaded)"],
    parameters: {},
    rights: {},
    masked: [],
  };
  const live = await kind.read(session, { access: access("h"), ...stated });
  expect(live?.inputs.modules).toEqual(["br_netfilter"]);
});

/** A host whose kernel obeys sysctl, and whose units are masked at first. */
function kernelHost(files: Readonly<Record<string, string>> = {}): StandInHost {
  const sysctl = `case $1 in -q) cat "$3" >$host/live ;; *) cat $host/live ;; esac`;
  const systemctl = `case "$*" in
    "is-enabled "*) [ -e $host/unmasked ] || echo masked ;;
    *unmask*) : >$host/unmasked ;;
  esac`;
  return new StandInHost({ sysctl, systemctl }, { live: "k.a = 1\n", ...files });
}

const kernel = {
  access: access("h"),
  set: "90-croft",
  modules: [],
  parameters: { "k.a": "1" },
  rights: {},
  masked: [],
};

// Broken by: a name that "99-sysctl.conf" or "local.conf" sorts after, whose values a boot would
// then prefer.
test("the parameters' file sorts after everybody else's, and a boot applies it", async () => {
  const host = kernelHost();
  await kind.create(host, kernel);
  expect(host.text("sysctl/zz-90-croft.conf")).toBe("k.a = 1\n");
  expect((await kind.read(host, kernel))?.inputs).toEqual(kernel);
  await kind.delete(host, kernel);
  expect(await kind.read(host, kernel)).toBeUndefined();
});

test("a file that has the set's own name is as good, until the next change moves it", async () => {
  const host = kernelHost({ "sysctl/90-croft.conf": "k.a = 1\n", unmasked: "" });
  const live = await kind.read(host, kernel);
  expect(live?.inputs.parameters).toEqual(kernel.parameters);
  await kind.update(host, kernel, kernel, ["parameters"]);
  expect(host.text("sysctl/90-croft.conf")).toBeUndefined();
  expect((await kind.read(host, kernel))?.inputs).toEqual(kernel);
});

test("files that others may write, and masked units that would apply them, are shown", async () => {
  const live = await kind.read(kernelHost({ "sysctl/zz-90-croft.conf": "k.a = 1\n" }), kernel);
  expect(Object.values(live?.inputs.rights ?? {})).toEqual([
    expect.stringMatching(/^regular file, mode 0600, owner \S+$/),
  ]);
  expect(live?.inputs.masked).toEqual(["systemd-sysctl.service"]);
});

/** Names as in the indexes of Ubuntu's kernels. */
test.each([
  [
    "is there",
    "kernel/drivers/net/vxlan/vxlan.ko.zst: kernel/net/ipv4/udp_tunnel.ko.zst",
    undefined,
  ],
  ["is missing", "kernel/drivers/net/veth.ko: ", "5.15.0-1005-raspi"],
])("the module of the pod network %s", async (_, index, release) => {
  const host = new StandInHost({ uname: "echo 5.15.0-1005-raspi" }, { "etc/modules.dep": index });
  const text = WITHOUT_VXLAN.replace("/sys/module", "/nowhere").replace(
    "/lib/modules/$release",
    "/etc/kubernetes",
  );
  const { facts } = await host.probe(access("h"), { text });
  expect(facts["without_vxlan"]).toBe(release);
  const declared = { set: "s", modules: ["br_netfilter"], parameters: {}, rights: {}, masked: [] };
  const refusals = await kind.refuse!(new FakeSession({ h: facts }), {
    access: access("h"),
    ...declared,
  });
  expect(refusals.join()).toMatch(release === undefined ? /^$/ : /install that, and reboot$/);
});
