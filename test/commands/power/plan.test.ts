import { expect, test } from "vitest";
import { planOff, planOn, type Step } from "#commands/power/plan";
import { host, smallSite } from "../../support/site";

const hosts = [
  host("balancer", 1, ["load-balancer"]),
  host("control", 2, ["control-plane", "worker"]),
  host("store", 3, ["storage", "worker"]),
  host("watch", 4, ["monitoring"]),
  host("work", 5, ["worker"]),
];
const site = smallSite({ hosts });
const described = (steps: readonly Step[]) =>
  steps.map((step) =>
    "hosts" in step ? `${step.act}: ${step.hosts.map(({ name }) => name).join(" ")}` : step.act,
  );
const entireSite = { isOn: () => false, entireSite: true };

// Broken by: stopping the pods of a control plane only in its turn, when their volumes are gone.
test("each goes off before those that serve it, and back the other way round", () => {
  expect(described(planOff(site, hosts, true))).toEqual([
    "hold data",
    "shut down: watch",
    "shut down: work",
    "settle: control",
    "shut down: store",
    "shut down: control",
    "shut down: balancer",
  ]);
  expect(described(planOn(site, hosts, entireSite))).toEqual([
    "switch on: balancer",
    "switch on: control",
    "switch on: store",
    "release data",
    "switch on: work",
    "switch on: watch",
    "await site",
  ]);
});

test("after a run that ended half-way, only the rest is done", () => {
  const isOn = ({ name }: { name: string }) => ["balancer", "control", "store"].includes(name);
  expect(described(planOff(site, hosts.filter(isOn), true))).toEqual([
    "hold data",
    "settle: control",
    "shut down: store",
    "shut down: control",
    "shut down: balancer",
  ]);
  expect(described(planOn(site, hosts, { isOn, entireSite: true }))).toEqual([
    "release data",
    "switch on: work",
    "switch on: watch",
    "await site",
  ]);
});

test("machines that do everything go off together", () => {
  const all = ["pc1", "pc2", "pc3"].map((name, n) =>
    host(name, n, ["control-plane", "storage", "worker"]),
  );
  const steps = planOff(smallSite({ hosts: all }), all, true);
  expect(described(steps)).toEqual(["hold data", "shut down: pc1 pc2 pc3"]);
});

// Broken by: going by roles alone. What is behind a jump host could not be reached any more.
test("a jump host stays until all behind it are off, and one with shared files as long as storage", () => {
  const gate = host("gate", 1, []);
  const master = { ...host("master", 2, ["control-plane"]), jump: gate };
  const files = host("files", 3, ["worker"]);
  const node = host("node", 4, ["worker"]);
  const all = [files, gate, master, node];
  const nfs = { host: "files", directory: "/srv/share", mountPoint: "/srv/home" };
  expect(described(planOff(smallSite({ hosts: all, nfs }), all, true))).toEqual([
    "shut down: node",
    "settle: master",
    "shut down: files",
    "shut down: master",
    "shut down: gate",
  ]);
});

test("the pods of a single host move to others, and it does not wait for the site", () => {
  const work = hosts.filter(({ name }) => name === "work");
  expect(described(planOff(site, work, false))).toEqual(["drain: work", "shut down: work"]);
  expect(described(planOn(site, work, { isOn: () => false, entireSite: false }))).toEqual([
    "switch on: work",
    "admit pods to: work",
  ]);
});

test("pods stay if no control plane does", () => {
  const control = hosts.filter(({ name }) => name === "control");
  expect(described(planOff(site, control, false))).toEqual(["shut down: control"]);
});
