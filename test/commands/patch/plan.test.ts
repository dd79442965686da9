import { expect, test } from "vitest";
import { planPatch } from "#commands/patch/plan";
import { parseSurvey } from "#commands/patch/survey";
import type { Site } from "#inventory/site";
import { host, smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

const lab = siteOf(stackDocument("lab"));

function pauses(site: Site): string[] {
  const surveys = site.hosts.map((host) => parseSurvey(host, { restart: "new linux-image" }));
  const { turns } = planPatch(site, surveys);
  return turns.flatMap((turn) => turn.interruptions.map((pause) => `${turn.host.name}: ${pause}`));
}

test("three of a kind pause nothing, and a single balancer all web apps", () =>
  expect(pauses(lab)).toEqual([
    "gate: all web apps are unavailable: it is the only load balancer",
  ]));

test("two balancers interrupt no web app only if they share a virtual IP", () => {
  const site = smallSite();
  expect(pauses(site)).toContain(
    "gate1: web apps are unavailable to clients that connect to 192.0.2.11",
  );
  const kubernetes = { ...site.kubernetes!, address: "192.0.2.5" };
  expect(pauses({ ...site, kubernetes }).join()).not.toContain("web apps");
});

test("the NFS server, a single monitor and a jump host are named", () => {
  expect(pauses(siteOf(stackDocument("pi"))).filter((cause) => /NFS/.test(cause))).toHaveLength(1);
  expect(pauses({ ...lab, hosts: [lab.hosts[1]!] }).join()).toContain("node1: Ceph is unavailable");
  const jump = host("door", 1, []);
  expect(pauses(smallSite({ hosts: [jump, { ...host("far", 2, []), jump }] }))).toEqual([
    "door: SSH to far is unavailable: it is the jump host",
  ]);
});
