import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import type { DataSite } from "../data-site";
import {
  awaitFailover,
  awaitRejoin,
  databaseNode,
  type Failure,
  failures,
  gatherOn,
} from "../failover";
import { eventually, type LabSite } from "../site";
import type { SoakEvent } from "./schedule";

const answers = async (site: LabSite, host: string) =>
  (await site.on("gate", `ping -q -c 1 -W 3 ${host} >/dev/null && echo yes || :`)) !== "";

const podsOf = async (data: DataSite, release: string) =>
  (await data.kubectl(`-n ${release} get pods -o name`))
    .split("\n")
    .filter((pod) => pod.startsWith("pod/db-"));

/** Of the node with the database on the CephFS, until that runs elsewhere. */
const withFailover = (failure: Failure) => async (data: DataSite) => {
  const node = await databaseNode(data);
  await gatherOn(data, node);
  await failure.begin(data.site, node);
  await awaitFailover(data, node);
  await failure.end(data.site, node);
  await awaitRejoin(data, node);
};

/**
 * Each causes its disruption, asserts that it has happened and ends it, but does not wait for the
 * site to recover.
 */
export const disrupt: Record<
  SoakEvent["disruption"],
  (data: DataSite, event: SoakEvent) => Promise<unknown>
> = {
  async crash({ site }, { host, seconds }) {
    await site.on(host, "touch /run/not-rebooted");
    await site.lab("fault", "crash", host);
    expect(await answers(site, host)).toBe(false);
    await sleep(seconds * 1000);
    await site.lab("fault", "start", host);
    await site.on(host, "test ! -e /run/not-rebooted");
  },
  async reboot({ site }, { host }) {
    await site.on(host, "touch /run/not-rebooted; systemd-run -q --on-active=1 reboot");
    await eventually(`the reboot of ${host}`, 400, () =>
      site.on(host, "test ! -e /run/not-rebooted").catch(() => undefined),
    );
  },
  async cut({ site }, { host, seconds }) {
    expect(await answers(site, host)).toBe(true);
    await site.lab("fault", "block", "all", host);
    expect(await answers(site, host)).toBe(false);
    await sleep(seconds * 1000);
    await site.lab("fault", "unblock", host);
  },
  longCrash: withFailover(failures.crash),
  apiCut: withFailover(failures.apiCut),
  async backup(data, { release }) {
    const before = await podsOf(data, release);
    await data.must("backup", "--release", release);
    expect(await podsOf(data, release), "a backup replaces no pod").toEqual(before);
  },
  drill: async (data, { release }) =>
    expect(await data.must("drill", release)).toContain("the drill has passed"),
  // The edit replaces the database's pod.
  async killedUp(data, { release, seconds }) {
    const variable = ["releases", release, "programs", "db", "environment", "EDITED"];
    // A run that completes first is repeated with half the time.
    for (let timeout = seconds * 1000; ; timeout = Math.ceil(timeout / 2)) {
      data.edit((document) => document.setIn(variable, new Date().toISOString()));
      const engine = spawn("pulumi", ["up", "--yes", "--skip-preview", "--non-interactive"], {
        env: data.site.environment,
        stdio: "ignore",
        timeout,
        killSignal: "SIGKILL",
      });
      await once(engine, "exit");
      if (engine.signalCode === "SIGKILL") break;
      expect(engine.exitCode, "the exit code of a run that was not killed").toBe(0);
    }
    // Releases the lock of the dead engine.
    await data.site.run("pulumi", ["cancel", "--yes"]);
    await data.site.up();
  },
};
