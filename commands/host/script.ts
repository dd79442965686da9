import { buildConstants } from "../../components/addons/builds/live/places";
import { commandLine, confiningTo } from "../../components/data/recovery/rsync";
import { folderConstants } from "../../components/data/volumes/live/folders";
import { writablePathsOn } from "../../components/data/volumes/writable";
import { tincNetwork } from "../../components/mesh/live/names";
import { interfaceOf } from "../../components/mesh/plan";
import type { Host, Site } from "../../inventory/site";
import type { Script } from "../../provider/kind";
import { shellScripts } from "../../provider/shell-file";
import { type HostFolder, sourceOf } from "./transfers";

/** The folder inside a `path` that restores use too. It is no part of the data. */
export const notesFolder = ".croft-restore";

export const meshUnits = {
  wireguard: `wg-quick@${interfaceOf("wireguard")}.service`,
  tinc: `tinc@${tincNetwork}.service`,
};

/** The functions of host.sh. */
export const hostScript = shellScripts(__dirname, "host.sh", {
  ...folderConstants,
  ...buildConstants,
  NOTES: notesFolder,
  MESH_UNITS: Object.values(meshUnits),
});

/** A function of host.sh that only measures one folder. */
export const folderScript = (step: string, { folder, claim = "" }: HostFolder, more = {}) => ({
  text: hostScript(step),
  vars: { folder, claim, ...more },
});

/**
 * Where an application can have made links on the way into a folder. A claim's parent belongs to
 * root.
 */
export function writableAround(site: Site, { host, folder, claim }: HostFolder): string[] {
  return claim
    ? [folder]
    : [
        ...writablePathsOn(
          site,
          site.hosts.find(({ name }) => name === host)!,
        ),
        folder,
      ];
}

/**
 * One that changes it. Those for a claim work beside its data, and only rename or link what is
 * inside.
 */
export function changeScript(site: Site, step: string, target: HostFolder, more = {}): Script {
  const { text, vars } = folderScript(step, target, more);
  const writable = target.claim ? [] : writableAround(site, target);
  return { text: confiningTo({ ...target, writable }) + commandLine(text, vars) };
}

/** What the mark of an unfinished copy says. */
export const originOf = (copy: HostFolder, former: Host) =>
  `a copy of ${sourceOf(copy)} from the machine with the key ${former.hostKey}`;
