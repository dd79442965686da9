/**
 * The pause of the nightly backup, with real databases on the local volumes of the site that `init`
 * writes. backups/paused-on-cephfs has shared ones. Not proved: cgroup v2.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { releasesScriptPath } from "#components/data/backups/live/places";
import { bookOn } from "../support/book";
import { shellRelease } from "../support/data-site";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";
import { Stores, stores } from "../support/stores";

const stack = "paused";
let site: LabSite;
const { must } = bookOn(() => site, stack);

beforeAll(async () => {
  const container = shellRelease("echo started >>/data/starts", "echo stopped >>/data/starts");
  declareInitSite(stack, {
    edits: {
      // The backup runs on `one`, so PostgreSQL is paused and read on another node.
      "releases.stores": stores({ pg: "two", maria: "one", sqlite: "one" }),
      "releases.mixed": { programs: { old: container, new: container } },
      "releases.notes": shellRelease("echo note >/data/note"),
      "backups.releases.mixed": { volumes: { "old-data": "stopped" } },
    },
  });
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
const containerOfNotes = () =>
  kubectl("-n notes get pods -o jsonpath={..containerStatuses[*].containerID}");

const isPaused = "ctr --namespace k8s.io tasks list 2>/dev/null | grep -q PAUSED";

/**
 * Starts the backup of `notes`, and sends it a signal as soon as the pause has begun.
 * @returns its process ID
 */
async function signalInPause(signal: string): Promise<string> {
  const output = await site.on(
    "one",
    `{ sh ${releasesScriptPath} notes & echo $! >/run/backup.pid; wait $!; echo "exit $?"; } >/run/backup.log 2>&1 &
    timeout 300 sh -c 'until ${isPaused}; do :; done' && kill -${signal} $(cat /run/backup.pid) && cat /run/backup.pid`,
  );
  return output.trim();
}

const awaitResumed = () =>
  site.on("one", `timeout 60 sh -c 'while ${isPaused}; do sleep 0.2; done'`);
const awaitLog = () =>
  site.on(
    "one",
    "timeout 400 sh -c 'until grep -q ^exit /run/backup.log; do sleep 1; done'; cat /run/backup.log",
  );

test("a backup under constant writes has every acknowledged row, and breaks no connection", () =>
  new Stores(site, "one", must).expectAcknowledgedRows());

test("`stopped` replaces only the pods that mount such a volume", async () => {
  await must("backup", "--release", "mixed");
  const startsOf = (name: string) =>
    kubectl(`-n mixed exec deployment/${name} -- cat /data/starts`);
  expect(await startsOf("old")).toBe("started\nstopped\nstarted\n");
  expect(await startsOf("new")).toBe("started\n");
});

test("the node ends the pause of a backup that hangs, which then tries again", async () => {
  const container = await containerOfNotes();
  const pid = await signalInPause("STOP");
  await awaitResumed();
  await site.on("one", `kill -CONT ${pid}`);
  expect(await awaitLog()).toMatch(
    /The pause of notes has failed: on one, the copy has taken more than[^]*without a stop[^]*exit 0/,
  );
  expect(await containerOfNotes()).toBe(container);
});

test("nothing stays paused if the freezer or the backup is killed", async () => {
  const container = await containerOfNotes();
  const pid = await signalInPause("STOP");
  await site.on("one", "systemctl kill --signal KILL croft-pause.service");
  await awaitResumed();
  await site.on("one", `kill -CONT ${pid}`);
  expect(await awaitLog()).toMatch(/The pause of notes has failed[^]*exit 0/);

  await signalInPause("KILL");
  await awaitResumed();
  await must("backup", "--release", "notes");
  expect(await containerOfNotes()).toBe(container);
});

test("a backup server that crashes in the pause leaves the release running, and is named", async () => {
  const container = await containerOfNotes();
  const pid = await signalInPause("STOP");
  await site.lab("fault", "crash", "two");
  await site.on("one", `kill -CONT ${pid}`);
  await awaitResumed();
  expect(await awaitLog()).toMatch(/the connection to the backup server two has failed[^]*exit 1/);
  expect(await containerOfNotes()).toBe(container);
  expect(await kubectl("-n notes exec deployment/notes -- cat /data/note")).toBe("note\n");
});
