import { expect, test } from "vitest";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { clearFormerDaemons } from "#components/storage/kinds/ceph-host/former-daemons";
import { FakeSession } from "../kubernetes/fake-session";
import { facts, text } from "./golden-cluster";
import { osdInputs } from "./osd-inputs";

// Broken by: leaving the monitor of a host that died and returned, which the orchestrator then
// counts as running.
test.each([
  ["a host that is new to the cluster is cleared", "returned", 1],
  ["a host of the cluster keeps its daemons", facts.hosts[0]!.name, 0],
])("%s", async (_, host, runs) => {
  clearClusterCache();
  const session = new FakeSession({ node1: { stdout: text }, [host]: { stdout: text } });
  const { members } = osdInputs;
  await clearFormerDaemons(session, { access: { ...osdInputs.access, host }, members });
  expect(session.ran.map((ran) => [ran.host, ran.script.vars])).toEqual(
    Array(runs).fill([host, { fsid: facts.fsid }]),
  );
});
