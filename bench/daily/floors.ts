import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LabSite } from "../../test/lab/support/site";
import { median } from "../figures";
import { layFloor } from "../floor/main";
import type { Floor } from "./features";

const RUNS = 3;

const kubectl = "kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace counter1";
/** The host of the backups has Borg. The volume there is like that of `counter1`. */
const borg = "BORG_BASE_DIR=/srv/floor/base BORG_REPO=/srv/floor/repository BORG_PASSPHRASE=x borg";
const layRepository = `rm -rf /srv/floor; mkdir -p /srv/floor/data /srv/floor/restored
  echo 1 >/srv/floor/data/visits
  ${borg} init --encryption repokey-blake2 && ${borg} create ::first /srv/floor/data`;

export async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const since = performance.now();
  await work();
  return (performance.now() - since) / 1000;
}

/** The median seconds of each floor, for a site of this size. */
export async function timeFloors(site: LabSite): Promise<Record<Floor, number>> {
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  const time = async (work: () => Promise<unknown>) => {
    const seconds: number[] = [];
    for (let run = 0; run < RUNS; run++) seconds.push(await secondsOf(work));
    return median(seconds);
  };
  const on = (host: string, text: string) => time(() => site.on(host, text));
  try {
    const engine = await layFloor(folder, (await site.resources()).length);
    await site.on("two", layRepository);
    return {
      "engine's preview": await time(() => engine.quietPreview()),
      "engine's update": await time(() => engine.up()),
      node: await on("workstation", "node -e ''"),
      "kubectl get": await on("one", `${kubectl} get pods -A`),
      restart: await on(
        "one",
        `${kubectl} delete pod --all && ${kubectl} wait --for=condition=Ready pod --all`,
      ),
      "borg create": await on("two", `${borg} create ::$(date +%s%N) /srv/floor/data`),
      "borg extract": await on("two", `cd /srv/floor/restored && ${borg} extract ::first`),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
