/**
 * The short form of the nodes' addresses. test/lab/preview/plain-previews counts the lines that
 * Pulumi prints for it.
 */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { liveObjects } from "#components/kubernetes/kinds/kubernetes-addon/difference";
import { expandNodePeers } from "#components/kubernetes/node-peers";
import { step, summary } from "#test/commands/up/events";

const key = "NetworkPolicy db/croft-db";
const policy = (peers: string) => `kind: NetworkPolicy
metadata:
  name: croft-db
  namespace: db
spec:
  ingress:
    - from:
        - podSelector: {}
${peers}`;
const blocks = (...cidrs: string[]) =>
  cidrs.map((cidr) => `        - ipBlock:\n            cidr: ${cidr}\n`).join("");
const shortFor = (network: string) => `        - nodesAndAllOutside: ${network}\n`;

const outside = (everything: string, network: string) =>
  `${blocks(everything)}            except:\n              - ${network}\n`;
const longWith = (...cidrs: string[]) =>
  policy(outside("0.0.0.0/0", "10.244.0.0/16") + blocks(...cidrs));

const short = policy(shortFor("10.244.0.0/16"));
const pairs = Array.from({ length: 256 }, (_, part) => `10.244.${part}.0/31`);
const long = longWith(...pairs);

test("the API gets all that is outside, and the first two addresses of each node's part of the pod network", () => {
  expect(expandNodePeers(short)).toBe(long);
  expect(expandNodePeers(policy(shortFor("fd00:10::/63")))).toBe(
    policy(outside("::/0", "fd00:10::/63") + blocks("fd00:10::/127", "fd00:10:0:1::/127")),
  );
});

test("a state's long form is sent as it is", () => expect(expandNodePeers(long)).toBe(long));

function shownFor(live: string): string | undefined {
  const [found, applied] = [live, long].map((text) => JSON.stringify(parse(text)));
  return liveObjects({ [key]: short }, found!, applied!, {})[key];
}

test("a peer that was added by hand is the only difference", () =>
  expect(shownFor(longWith(...pairs, "192.168.1.0/24"))).toBe(short + blocks("192.168.1.0/24")));

// Broken by: shortening whatever begins like the nodes' addresses, which would hide the edit.
test("an edit among the nodes' addresses is shown in the long form", () => {
  const edited = longWith(...pairs.with(7, "10.244.7.0/24"));
  expect(shownFor(edited)).toBe(edited);
});

test("the step from the long form to the short one admits nobody", async () => {
  const type = "croft:network-policies:NetworkPolicies$croft:kubernetes:Addon";
  const inputs = (text: string) => ({ addon: "policies of db/db", objects: { [key]: text } });
  expect(await summary(step(type, "policies-db", inputs(long), inputs(short)))).toEqual([
    "~ release db: update network policies",
  ]);
});
