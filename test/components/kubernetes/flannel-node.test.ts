/** How a node announces the route to its pods. That others use it is shown on hosts. */
import { expect, test } from "vitest";
import { announcementOf, wrongAnnotation } from "#components/kubernetes/live/network/flannel-node";
import { onNode } from "../../support/scripts";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const prefix = "flannel.alpha.coreos.com/";
const mac = "2a:80:91:c2:b6:2e";
const four = {
  [`${prefix}backend-type`]: "vxlan",
  [`${prefix}kube-subnet-manager`]: "true",
  [`${prefix}public-ip`]: "10.66.0.13",
  [`${prefix}backend-data`]: `{"VNI":1,"VtepMAC":"${mac}"}`,
};
const six = {
  [`${prefix}backend-type`]: "vxlan",
  [`${prefix}kube-subnet-manager`]: "true",
  [`${prefix}public-ipv6`]: "fd66::13",
  [`${prefix}backend-v6-data`]: `{"VNI":1,"VtepMAC":"${mac}"}`,
};

test.each([
  [`flannel.1 ${mac}\n`, "10.66.0.13", four],
  [`flannel-v6.1 ${mac}\n`, "fd66::13", six],
  ["", "10.66.0.13", {}],
  [undefined, "10.66.0.13", {}],
])("announcement for %j at %s", (interfaces, address, expected) =>
  expect(announcementOf(interfaces, address)).toEqual(expected),
);

test.each<[string, Record<string, string>, string | undefined]>([
  ["correct", four, undefined],
  [
    "with a field of another version",
    { ...four, [`${prefix}backend-data`]: `{"VtepMAC":"${mac.toUpperCase()}","VNI":1,"More":2}` },
    undefined,
  ],
  [
    "another address",
    { ...four, [`${prefix}public-ip`]: "192.0.2.9" },
    "[the node announces public-ip 192.0.2.9, not 10.66.0.13]",
  ],
  ["no annotations", {}, "[the node announces backend-type nothing, not vxlan]"],
  [
    "another interface",
    { ...four, [`${prefix}backend-data`]: "null" },
    `[the node announces backend-data null, not {"VNI":1,"VtepMAC":"${mac}"}]`,
  ],
])("wrong announcement: %s", (_, annotations, expected) =>
  expect(wrongAnnotation(annotations, four)).toBe(expected),
);

test("an address may be spelled differently", () =>
  expect(wrongAnnotation({ ...six, [`${prefix}public-ipv6`]: "fd66:0::13" }, six)).toBeUndefined());

// Broken by: a space or quote in a value, at which the shell would split it.
test("a node reports its interfaces, and annotates itself with the announcement", async () => {
  const host = new StandInHost(
    { kubectl: `printf '%s\\n' "$@" >$host/said` },
    { "net/flannel.1/address": `${mac}\n` },
  );
  const { facts } = await host.probe(access("a"), { text: onNode("read_cni") });
  expect(announcementOf(facts["interfaces"], "10.66.0.13")).toEqual(four);
  const announcement = Object.entries(four).map((entry) => entry.join("="));
  await host.run(access("a"), {
    text: onNode("write_cni"),
    vars: { node: "a", network: "{}", subnets_due: "", announcement: announcement.join("\n") },
  });
  expect(host.text("said")?.trim().split("\n").slice(2)).toEqual([
    "annotate",
    "node",
    "a",
    "--overwrite",
    ...announcement,
  ]);
});
