/**
 * How long pods may take to stop, what they wait for before they start, and what `pulumi up` waits
 * for.
 */
import { describe, expect, test, vi } from "vitest";
import { siteStopSeconds } from "#components/kubernetes/plan";
import { renderKubeletFiles } from "#components/kubernetes/render-kubelet";
import { describeOperation, thisProcess } from "#components/data/lifecycle/lease";
import { renderContextOf } from "#components/releases/artifacts";
import { planAwaitedFolders } from "#components/releases/data/host-folders";
import { helmSecondsOf } from "#components/releases/install/slow-images";
import { awaitForeignLease, foreignLease } from "#components/releases/kinds/release-objects/busy";
import { unmountedProbe } from "#components/releases/live/unmounted";
import { renderContainers } from "#components/releases/render";
import { everyArtifact } from "../../support/artifacts";
import { scriptFrom } from "../../support/scripts";
import { documentOf, siteOf, stackDocument } from "../../support/stacks";
import { CannedApi } from "../kubernetes/canned-api";
import { access, FakeSession } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";

const image = "mariadb:11.8";
const siteWith = (wiki: object) => siteOf({ ...stackDocument("lab"), releases: { wiki } });

function podOf(wiki: object) {
  const site = siteWith(wiki);
  const values = renderContainers(
    site.releases[0]!.programs!,
    renderContextOf(site, everyArtifact(site)),
  );
  return (values["pods"] as Record<string, Record<string, unknown>>)["wiki"]!;
}

describe("the stop timeout", () => {
  // A pod without one must not get the field, which would restart it.
  test.each<[object, number | undefined]>([
    [{ image }, undefined],
    [{ image, volumes: { "/a": { path: "/srv/home/a", readOnly: true } } }, undefined],
    [{ image, volumes: { "/a": "1Gi" } }, 120],
    [{ image, volumes: { "/a": { path: "/srv/home/a" } }, stopTimeout: "10s" }, 10],
    [{ programs: { wiki: { image }, db: { image, network: "wiki", stopTimeout: "5m" } } }, 300],
  ])("of %o is %s", (wiki, seconds) => expect(podOf(wiki)["stopSeconds"]).toBe(seconds));

  test("sets how long a shutdown and Helm wait", () => {
    const site = siteWith({ image, stopTimeout: "10m" });
    expect(Object.values(renderKubeletFiles(siteStopSeconds(site), 384)).slice(0, 2)).toEqual([
      expect.stringContaining("shutdownGracePeriod: 625s\nshutdownGracePeriodCriticalPods: 15s\n"),
      "[Login]\nInhibitDelayMaxSec=625\n",
    ]);
    expect([helmSecondsOf(site.releases[0]), helmSecondsOf({})]).toEqual([870, 300]);
  });

  test("of logind is read after that of unattended-upgrades", () => {
    const name = Object.keys(renderKubeletFiles(120, 384))[1]!.split("/").at(-1)!;
    expect(name > "unattended-upgrades-logind-maxdelay.conf").toBe(true);
  });

  test("of the node's pods sets how long a drain waits", async () => {
    const host = new StandInHost({
      kubectl: `case $* in *" drain "*) echo "$*" >"$host/drain" ;; *) printf '30\\n600\\n\\n' ;; esac`,
    });
    await host.run(access("a"), {
      text: scriptFrom("components/kubernetes/live/node/drain.sh", "move_pods"),
      vars: { node: "a" },
    });
    expect(host.text("drain")).toContain("--timeout=720s");
  });

  test("of each container sets how long `power off` waits for it", async () => {
    const crictl = `for id; do :; done
      case $* in *" ps "*) echo 600 5 unknown ;; *" inspect "*) echo "$id" ;; *" stop "*) shift 7; echo "$*" >>"$host/stops" ;; esac`;
    const host = new StandInHost({ crictl, systemctl: ":", sync: ":" });
    await host.run(access("a"), {
      text: scriptFrom("components/addons/power/power.sh", "end_writers"),
    });
    expect(host.text("stops")!.trim().split("\n").sort()).toEqual([
      "--timeout 60 5",
      "--timeout 60 unknown",
      "--timeout 600 600",
    ]);
  });
});

describe("a filesystem of /etc/fstab", () => {
  const films = {
    image,
    host: "node2",
    volumes: { "/a": { path: "/mnt/usb/$(a)" }, "/b": { path: "/srv/home/b" }, "/c": "1Gi" },
  };

  test("is waited for by a pod with a folder of its host, unless that is allowed", () => {
    expect(podOf(films)["mountWait"]).toMatchObject({
      args: ["/mnt/usb/$$(a)"],
      volumeMounts: [{ mountPath: "/host", readOnly: true }],
    });
    expect(podOf({ ...films, allow: ["unmounted-paths"] })).not.toHaveProperty("mountWait");
  });

  test("may hold the volumes of the only node", () => {
    const solo = documentOf(`
site: hut
defaults: 2027
classes: { box: { architecture: arm64, roles: [control-plane, worker] } }
hosts: { pi: { class: box, address: 192.168.1.21, mesh: 10.66.0.21 } }
mesh: { kind: wireguard, network: 10.66.0.0/24 }
kubernetes: { version: v1.36.8, containerd: 2.2.0 }
`);
    const site = siteOf({ ...solo, releases: { wiki: { image, volumes: { "/c": "1Gi" } } } });
    expect(planAwaitedFolders(site)).toEqual([
      { release: "wiki", host: site.hosts[0]!.name, folder: "/srv/croft/volumes" },
    ]);
  });

  test("is missing if it is above the folder and not mounted, or only an automount", async () => {
    const findmnt = `case $* in
      *--fstab*) printf '%s\\n' / none '/mnt/my disk' /mnt/my/ /mnt/on /mnt/auto ;;
      */mnt/on) printf 'autofs\\next4\\n' ;; */mnt/auto) echo autofs ;; *) exit 1 ;; esac`;
    const folders = [
      "/mnt/my disk/*",
      "/mnt/my",
      "/mnt/mystery",
      "/mnt/on/a",
      "/mnt/auto/a",
      "/var/a",
    ];
    const probe = unmountedProbe(folders.map((folder) => ({ release: "a", host: "a", folder })));
    expect((await new StandInHost({ findmnt }).probe(access("a"), probe)).stdout).toBe(
      "/mnt/my disk\t/mnt/my disk/*\n/mnt/my\t/mnt/my\n/mnt/auto\t/mnt/auto/a\n",
    );
  });
});

describe("a Lease", () => {
  /** Answers each request with the next of these Leases. @param ages seconds since the renewal */
  const api = (operation: string, ages: number[], process = "laptop 1") =>
    new CannedApi(() => {
      const renewTime = new Date(Date.now() - ages.shift()! * 1000).toISOString();
      const annotations = {
        "croft.internal/operation": operation,
        "croft.internal/process": process,
      };
      const spec = { holderIdentity: `wiki/${operation}`, renewTime, leaseDurationSeconds: 90 };
      return { items: [{ metadata: { annotations }, spec }] };
    });
  /** Linux has no such PID. */
  const ended = thisProcess().replace(/\d+$/, String(2 ** 22 + 1));

  test.each([
    ["backup", 10, undefined, "a backup"],
    ["import", 10, thisProcess(), "an import"],
    ["import", 10, ended, undefined],
    ["backup", 100, undefined, undefined],
    ["upgrade", 10, undefined, undefined],
  ])("of %s, renewed %d s ago by %s, is to a run %s", async (operation, age, process, work) => {
    const lease = await foreignLease(api(operation, [age], process), "wiki");
    expect(lease && describeOperation(lease)).toBe(work);
  });

  test("holds the run until it expires", async () => {
    const ages = [10, 50, 100, 0];
    await awaitForeignLease(new FakeSession({}), api("backup", ages), "wiki", 0);
    expect(ages).toEqual([0]);
  });

  // Broken by: waiting, with the lock of the stack that the rollback needs.
  test("of a rollback fails every run but the rollback's own", async () => {
    const run = () => awaitForeignLease(new FakeSession({}), api("rollback", [0]), "wiki", 0);
    await expect(run()).rejects.toThrow(
      "a rollback of wiki is running, started on laptop; run `npx croft up` again",
    );
    vi.stubEnv("CROFT_LEASES", "wikis/other wiki/rollback");
    await expect(run().finally(() => vi.unstubAllEnvs())).resolves.toBeUndefined();
  });
});
