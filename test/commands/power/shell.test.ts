/** What is sent to the hosts. What a real machine and a real Ceph make of it is not shown. */
import { expect, test } from "vitest";
import { holdData } from "#commands/power/command";
import { SETTLE } from "#components/addons/power/switch";
import { accessOf } from "#provider/access";
import { FakeSession } from "../../components/kubernetes/fake-session";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { text } from "../../components/storage/golden-cluster";
import { host, smallSite } from "../../support/site";

const store = host("store", 3, ["storage"]);

test("containers end before the shared filesystem goes, and all is written", async () => {
  const machine = new StandInHost({
    systemctl: 'echo "systemctl $*" >>"$host/log"',
    sync: 'echo sync >>"$host/log"',
    crictl:
      'case $* in *ps*) printf "a\\nb\\n" ;; *" inspect "*) echo 30 ;; *) echo "${*##*0 }" >>"$host/log" ;; esac',
  });
  await machine.run(accessOf(store), { text: SETTLE });
  const lines = machine.text("log")?.trim().split("\n") ?? [];
  expect(lines[0]).toBe("systemctl stop kubelet.service");
  expect(lines.slice(1, 3).sort()).toEqual(["a", "b"]);
  expect(lines.slice(3)).toEqual([
    "systemctl stop croft-cephfs-*.service croft-disk-*.service",
    "sync",
  ]);
});

test.each([
  [true, "osd set"],
  [false, "osd unset"],
])("Ceph's data are held: %s", async (hold, prefix) => {
  const session = new FakeSession({ store: { stdout: text } });
  const site = smallSite({ hosts: [store] });
  await holdData(hold, { site, session, say: () => undefined });
  const sent = JSON.parse(session.ran[0]?.stdin ?? "") as unknown;
  const keys = ["noout", "norebalance", "nobackfill", "norecover"];
  expect(sent).toEqual(keys.map((key) => ({ to: "mon", command: { prefix, key } })));
});
