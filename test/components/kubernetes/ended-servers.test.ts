/**
 * How a control plane names the server that does not run on it. The commands are stand-ins; df
 * prints as coreutils do.
 */
import { expect, test } from "vitest";
import { kind } from "#components/kubernetes/kinds/control-plane/kind";
import { gateAfterRepair, rejoinEtcd } from "#components/kubernetes/kinds/control-plane/gate";
import type { HostAccess } from "#provider/access";
import type { Script } from "#provider/kind";
import { golden } from "../../support/golden";
import { FakeSession } from "./fake-session";
import { controlPlaneInputs, member, others } from "./node-inputs";
import { StandInHost } from "./stand-in-host";

const panic = '{"level":"panic","msg":"failed to open WAL"}';

/**
 * node3, whose API server does not answer. @param runs those of its servers that run @param free
 * MiB on etcd's disk
 */
const hostWith = (runs: string, free: number) =>
  new StandInHost(
    {
      curl: "exit 7",
      sleep: "",
      systemctl: "",
      df: `printf 'Filesystem 1048576-blocks Used Available\\n/dev/vda 9 9 ${free} 99%% /\\n'`,
      crictl: `case "$*" in
  *" ps --all "*) echo old ;;
  *" ps "*) for last; do :; done; case " ${runs} " in *" $(echo "$last" | tr -d '^$') "*) echo new ;; esac ;;
  *" logs "*) printf '%s\\n' '{"level":"info"}' '${panic}' 'goroutine 1 [running]:' 'go.etcd.io/x.Panicf(0x1)' ;;
esac`,
    },
    { "own/member": member, "etc/pki/ca.crt": "" },
  );

const full = /^node3: etcd does not run: the disk of .* is full; free some space/;

test.each([
  ["etcd, without which the API server ends too", "", 999, [`node3: etcd does not run: ${panic}`]],
  ["the API server", "etcd", 999, [`node3: kube-apiserver does not run: ${panic}`]],
  ["none", "etcd kube-apiserver", 999, []],
  ["etcd, with a full disk", "", 9, [expect.stringMatching(full)]],
  ["soon etcd", "etcd kube-apiserver", 9, [expect.stringMatching(/is full, and etcd will soon/)]],
])("the server that does not run: %s", async (_, runs, free, warnings) => {
  const live = await kind.read(hostWith(runs, free), controlPlaneInputs);
  expect(live?.warnings).toEqual(warnings);
});

// Broken by: taking its last log lines for a sign of damaged data. It would rejoin, and run out of
// space again.
test("the data of an etcd whose disk is full are left alone, and nobody waits for it", async () => {
  const serving = { member: "yes", ready: "yes", list: golden("kubernetes/members.json") };
  const peers = new FakeSession({ node1: { ...serving, stdout: others }, node2: {} });
  const node3 = hostWith("", 9);
  const probe = (access: HostAccess, script: Script) =>
    (access.host === "node3" ? node3 : peers).probe(access, script);
  const session = Object.assign(peers, { probe });
  await rejoinEtcd(session, controlPlaneInputs);
  expect(session.ran).toEqual([]);
  await expect(gateAfterRepair(session, controlPlaneInputs)).rejects.toThrow(full);
});
