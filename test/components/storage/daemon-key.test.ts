/**
 * A daemon's key: whether the monitors know it, and how it is imported again. What they do with it
 * is tested in the lab.
 */
import { expect, test } from "vitest";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { keyStatus, restoreKey } from "#components/storage/live/daemon-key";
import { FakeSession } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { text } from "./golden-cluster";
import { osdInputs } from "./osd-inputs";

const caps = { osd: "allow *", mon: "allow profile osd", mgr: "allow profile osd" };
const knows = (clients: Record<string, { caps: Record<string, string>; key: string }>) =>
  keyStatus({ clients }, "osd.1");

test("a key is as made, unknown to the monitors, or has other caps", () => {
  expect(knows({ "osd.1": { caps, key: "" } })).toBe("as made");
  expect(knows({ "osd.0": { caps, key: "" } })).toBe("unknown to the monitors");
  expect(knows({ "osd.1": { caps: { mon: "allow r" }, key: "" } })).toBe("caps mon allow r");
  expect(knows({ "osd.1": { caps: {}, key: "" } })).toBe("caps none");
});

/**
 * The key comes from the host's own files; commands for the monitors go to a session that records
 * them.
 */
async function commandsSent(keyring: string): Promise<string[]> {
  clearClusterCache();
  const host = new StandInHost({}, { "ceph/F/osd.1/keyring": keyring });
  const session = new FakeSession({ node1: { stdout: text } });
  session.run = async (where, script, options = {}) => {
    session.ran.push({ host: where.host, script, stdin: String(options.stdin ?? "") });
    return options.stdin === undefined ? host.run(where, script) : session.probe(where);
  };
  const { members, access } = osdInputs;
  await restoreKey(session, members, access, "F", "osd.1");
  return session.ran.map(({ stdin }) => stdin).filter((input) => input !== "");
}

test("the monitors get the key that the OSD has", async () => {
  const [order] = await commandsSent("[osd.1]\n\tkey = QUJD\n");
  expect(JSON.parse(order!)).toMatchObject([
    {
      command: { prefix: "auth import" },
      input:
        '[osd.1]\n\tkey = QUJD\n\tcaps mgr = "allow profile osd"\n\tcaps mon = "allow profile osd"\n\tcaps osd = "allow *"\n',
    },
  ]);
});

test("a host without the key is an error that names it", async () => {
  await expect(commandsSent("")).rejects.toThrow("node1 no longer has the key of osd.1");
});
