/** How a command reaches a cluster. What the commands do is shown on machines. */
import { expect, test } from "vitest";
import type { HostAccess } from "#provider/access";
import { ceph } from "#components/storage/live/commands";
import { FakeSession, access } from "../kubernetes/fake-session";
import { text } from "./golden-cluster";

/** A cluster whose monitors hold an election during the first read. */
class Electing extends FakeSession {
  private looks = 0;

  override async probe(host: HostAccess) {
    this.looks += 1;
    return this.looks === 1
      ? { code: 4, stdout: "", stderr: "the monitors do not answer: election", facts: {} }
      : super.probe(host);
  }
}

// Broken by: failing if the read before a command fails.
test("a command waits until the monitors answer", async () => {
  const session = new Electing({ node1: { stdout: text } });
  await ceph(session, [access("node1")], [{ to: "mon", command: { prefix: "osd in" } }]);
  expect(session.ran.map(({ host }) => host)).toEqual(["node1"]);
});
