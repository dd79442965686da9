/** With a stand-in for kubectl, which prints what the real one makes of the template. test/lab/5-compose-migration.test.ts has a cluster. */
import { expect, test } from "vitest";
import { whileStopped } from "../../components/lifecycle/data/release-volumes";
import { accessOf } from "../../provider/access";
import { StandInHost } from "../components/kubernetes/stand-in-host";
import { scriptFrom } from "../support/scripts";
import { nodes, smallSite } from "../support/site";

const site = smallSite({ hosts: nodes("solo") });
const running =
  "page Deployment/db 2 ,a=b,\npage Deployment/off 0 ,a=b,\npages Deployment/x 1 ,a=b,\n";
const held = running.replace("db 2 ,a=b,", "db 0 ,a=b, 2 command");

// The pods are gone by the second poll.
const kubectl = String.raw`case "$5 $6" in
  "get pods") if [ -e "$host/pods" ]; then echo ended >"$host/pods"; else echo pod/db | tee "$host/pods"; fi ;;
  get*) cat "$host/workloads" ;;
  patch*)
    name=$6; shift 9
    rest=$(echo "$1" | sed -E 's/.*held":(null|"(.*)")}},.*:([0-9]+)}}/\3 ,a=b, \2/; s/ $//')
    sed -i "s|$name .*|$name $rest|" "$host/workloads" ;;
esac`;
const cluster = (workloads: string) =>
  new StandInHost({ kubectl, curl: "echo ok" }, { workloads, "own/member": "digest" });
const still = <T>(session: StandInHost, work: () => Promise<T>) =>
  whileStopped(site.releases[0]!, { site, session, say() {} }, work);

test("the work begins when the pods have ended, and only what ran starts again", async () => {
  const host = cluster(running);
  const seen = await still(host, async () => [host.text("workloads"), host.text("pods")]);
  expect(seen).toEqual([held, "ended\n"]);
  expect(host.text("workloads")).toBe(running);
});

// Broken by: noting the 0 that the second run finds.
test("work that fails leaves the release still, and the next run starts it", async () => {
  const host = cluster(running);
  await expect(still(host, () => Promise.reject(new Error("full")))).rejects.toThrow("full");
  expect(host.text("workloads")).toBe(held);
  await still(host, async () => undefined);
  expect(host.text("workloads")).toBe(running);
});

const asBackup = (host: StandInHost, step: string) =>
  host.run(accessOf(site.hosts[0]!), {
    text: scriptFrom("components/releases/live/hold.sh", step),
    vars: { release: "page", namespace: "web", holder: "backup" },
  });

test("a nightly backup neither takes nor starts what a command holds", async () => {
  const host = cluster(held);
  await expect(asBackup(host, "hold_release")).rejects.toThrow("page is held still by an import");
  await asBackup(host, "resume_release");
  expect(host.text("workloads")).toBe(held);
});

const withJobs = String.raw`case "$5 $6" in
  "get cronjobs") cat "$host/cronjobs" ;;
  "get jobs") ;;
  "get deployments,statefulsets")
    case "$*" in *readyReplicas*)
      [ -e "$host/while-starting" ] || echo page Deployment/db 2 0
      cat "$host/cronjobs" >>"$host/while-starting"; exit ;;
    esac ;;
  "get pods")
    case "$*" in *job-of*)
      [ -s "$host/runs" ] || exit 0
      cat "$host/runs"; : >"$host/runs"; cat "$host/cronjobs" "$host/workloads" >"$host/during-run"; exit ;;
    esac ;;
  "patch cronjob/"*)
    name=$(echo "$6" | cut -d / -f 2); shift 9
    rest=$(echo "$1" | sed -E 's/.*held":(null|"(.*)")}},.*:([a-z]+)}}/\3 \2/; s/ $//')
    sed -i "s|/$name .*|/$name $rest|" "$host/cronjobs"; exit ;;
esac
case $6 in cronjobs | jobs) exit ;; esac
${kubectl}`;
const scheduled = "CronJob/tidy false\nCronJob/paused true\n";
const suspended = scheduled.replace("false", "true command");
const clusterWithJobs = (workloads: string, cronjobs: string) =>
  new StandInHost(
    { kubectl: withJobs, curl: "echo ok" },
    { workloads, cronjobs, runs: "tidy-1 running\n", "own/member": "digest" },
  );

test.each([running, ""])(
  "jobs end before anything stops and resume once it is ready, and a paused one stays so: %j",
  async (workloads) => {
    const host = clusterWithJobs(workloads, scheduled);
    expect(await still(host, async () => host.text("cronjobs"))).toBe(suspended);
    expect(host.text("during-run")).toBe(suspended + workloads);
    expect(host.text("while-starting")).toBe(suspended.repeat(2));
    expect(host.text("cronjobs")).toBe(scheduled);
  },
);

test("a run that cannot start is made to fail, and one that runs is not", async () => {
  const stuck = String.raw`case "$5 $6" in
    "get cronjobs") echo CronJob/tidy false ;;
    "get pods") [ -e "$host/patched" ] || printf 'stuck-1\nbusy-1 running\n' ;;
    "patch job/"*) shift 5; echo "$*" >>"$host/patched" ;;
  esac`;
  const host = new StandInHost({ kubectl: stuck, sleep: ":" });
  await asBackup(host, "hold_jobs");
  expect(host.text("patched")).toBe(
    'job/stuck-1 --type merge -p {"spec":{"activeDeadlineSeconds":1}}\n',
  );
});

test("a nightly backup does not resume the jobs that a command holds", async () => {
  const host = clusterWithJobs("", suspended);
  await expect(asBackup(host, "hold_release")).rejects.toThrow("page is held still by an import");
  await asBackup(host, "resume_release");
  expect(host.text("cronjobs")).toBe(suspended);
});

test("before the first `pulumi up` there is nothing to stop", async () => {
  const host = new StandInHost({ kubectl: "exit 1", curl: "exit 7" });
  expect(await still(host, async () => "done")).toBe("done");
});
