import type { LabSite } from "../../test/lab/support/site";
import { layFloor } from "../floor/main";
import type { Floor } from "./features";

const kubectl = "kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace counter1";
/** The host of the backups has Borg. The volume there is like that of `counter1`. */
const borg = "BORG_BASE_DIR=/srv/floor/base BORG_REPO=/srv/floor/repository BORG_PASSPHRASE=x borg";
const layRepository = `rm -rf /srv/floor; mkdir -p /srv/floor/data /srv/floor/restored
  echo 1 >/srv/floor/data/visits
  ${borg} init --encryption repokey-blake2 && ${borg} create ::first /srv/floor/data`;

export type Floors = Readonly<Record<Floor, () => Promise<unknown>>>;

/** @param folder an empty one, for a stack with as many resources as the site has now */
export async function layFloors(site: LabSite, folder: string): Promise<Floors> {
  const engine = await layFloor(folder, (await site.resources()).length);
  await site.on("two", layRepository);
  return {
    "engine's preview": () => engine.quietPreview(),
    "engine's update": () => engine.up(),
    node: () => site.run("node", ["-e", ""]),
    "kubectl get": () => site.on("one", `${kubectl} get pods -A`),
    restart: () =>
      site.on(
        "one",
        `${kubectl} delete pod --all && ${kubectl} wait --for=condition=Ready pod --all`,
      ),
    "borg create": () => site.on("two", `${borg} create ::$(date +%s%N) /srv/floor/data`),
    "borg extract": () => site.on("two", `cd /srv/floor/restored && ${borg} extract ::first`),
  };
}
