/**
 * What is wrong with etcd as a whole. The scripts run in the real shell, on a stand-in for etcd.
 */
import { expect, test } from "vitest";
import { etcdStatus, restoreEtcd } from "#components/kubernetes/live/etcd/etcd-status";
import { golden } from "../../support/golden";
import { access, FakeSession } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const members = (...more: readonly object[]) => {
  const list = JSON.parse(golden("kubernetes/members.json")) as { members: object[] };
  return JSON.stringify({ ...list, members: [...list.members, ...more] });
};
/** As etcd lists what `etcdctl member add` has announced. */
const added = { ID: "7", peerURLs: ["https://10.66.0.99:2380"] };

/** A control plane that records its requests to etcd. */
const serving = (list: string, alarm: string) =>
  new StandInHost(
    {
      curl: `case "$*" in
        */readyz*) printf 'ok\\n200' ;;
        */member/list*) cat "$host/members" ;;
        *'{}'*/maintenance/alarm) echo '{"alarms":[${alarm}]}' ;;
        */kv/range*) echo '{"header":{"revision":"42","raft_term":"2"}}' ;;
        *) echo "$*" | sed 's/.*-d //' >>"$host/said" ;;
      esac`,
    },
    { "own/member": "digest", members: list },
  );

test.each([
  ["nothing", members(), "", "in order", undefined],
  [
    "a member that somebody has added",
    members(added),
    "",
    "https://10.66.0.99:2380 never started",
    ['{"ID":"7"} https://localhost:2379/v3/cluster/member/remove'],
  ],
  [
    "a full database",
    members(),
    '{"memberID":"1","alarm":"NOSPACE"}',
    "full: it refuses every change",
    [
      '{"revision":"42","physical":true} https://localhost:2379/v3/kv/compaction',
      ...[3, 1, 2].map((n) => `{} https://10.66.0.1${n}:2379/v3/maintenance/defragment`),
      '{"action":"DEACTIVATE","memberID":"1","alarm":"NOSPACE"} https://localhost:2379/v3/maintenance/alarm',
    ],
  ],
])("what is wrong with etcd: %s", async (_, list, alarm, standing, requests) => {
  const host = serving(list, alarm);
  expect(await etcdStatus(host, [access("a")])).toBe(standing);
  await restoreEtcd(host, [access("a")]);
  expect(host.text("said")?.trim().split("\n")).toEqual(requests);
});

test("an etcd that does not answer is reported by its control planes", async () => {
  expect(await etcdStatus(new FakeSession({ a: {} }), [access("a"), access("b")])).toBe("in order");
});
