import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { DataSite } from "../data-site";
import { eventually } from "../site";
import type { SoakEvent } from "./schedule";

/** Each causes its disruption and ends it, but does not wait for the site to recover. */
export const disrupt: Record<
  SoakEvent["disruption"],
  (data: DataSite, event: SoakEvent) => Promise<unknown>
> = {
  async crash({ site }, { host, seconds }) {
    await site.lab("fault", "crash", host);
    await sleep(seconds * 1000);
    await site.lab("fault", "start", host);
  },
  async reboot({ site }, { host }) {
    await site.on(host, "touch /run/not-rebooted; systemd-run -q --on-active=1 reboot");
    await eventually(`the reboot of ${host}`, 400, () =>
      site.on(host, "test ! -e /run/not-rebooted").catch(() => undefined),
    );
  },
  async cut({ site }, { host, seconds }) {
    await site.lab("fault", "block", "all", host);
    await sleep(seconds * 1000);
    await site.lab("fault", "unblock", host);
  },
  backup: (data, { release }) => data.must("backup", "--release", release),
  drill: (data, { release }) => data.must("drill", release),
  // The edit replaces the database's pod.
  async killedUp(data, { release, seconds }) {
    const variable = ["releases", release, "programs", "db", "environment", "EDITED"];
    data.edit((document) => document.setIn(variable, new Date().toISOString()));
    const engine = spawn("pulumi", ["up", "--yes", "--skip-preview", "--non-interactive"], {
      env: data.site.environment,
      stdio: "ignore",
      timeout: seconds * 1000,
      killSignal: "SIGKILL",
    });
    await once(engine, "exit");
    // Releases the lock of the dead engine.
    await data.site.run("pulumi", ["cancel", "--yes"]);
    await data.site.up();
  },
};
