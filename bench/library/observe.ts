import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../lab/paths";
import type { LabSite } from "../../test/lab/support/site";
import { say } from "../figures";
import type { Observed } from "./report";

export const kubectl = "kubectl --kubeconfig /etc/kubernetes/admin.conf -n book";

const folder = "/run/observer";

const waitFor = (condition: string) =>
  `timeout 300 sh -c 'until test ${condition}; do sleep 0.1; done' || { journalctl -n 20 -t observer >&2; exit 1; }`;

/**
 * Runs the work while observer.py polls the web app, and prints the figures.
 * @param volumes the folders of the volumes whose additional space is measured
 */
export async function observe(
  site: LabSite,
  title: string,
  work: () => Promise<unknown>,
  volumes: readonly string[] = [],
): Promise<Observed> {
  const script = readFileSync(join(packageRoot(), "bench/library/observer.py"), "base64");
  await site.on(
    "one",
    `set -e; rm -rf ${folder}; mkdir ${folder}; cd ${folder}; echo ${script} | base64 -d >observer.py
    address=$(${kubectl} get service guestbook -o jsonpath={.spec.clusterIP})
    systemd-run -q --collect --same-dir -p SyslogIdentifier=observer python3 observer.py http://$address:8080/ ${volumes.join(" ")}
    ${waitFor("-e ready")}`,
  );
  const since = performance.now();
  await work();
  const seconds = (performance.now() - since) / 1000;
  const result = await site.on(
    "one",
    `cd ${folder}; touch end; ${waitFor("-s result")}; cat result`,
  );
  const observed = { ...(JSON.parse(result) as Omit<Observed, "seconds">), seconds };
  const { downtime, memory } = observed;
  say(
    `${title}: ${seconds.toFixed(1)} s, downtime ${downtime.toFixed(1)} s, ${(memory / 2 ** 20).toFixed(0)} MiB of memory`,
  );
  return observed;
}
