import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { isNode } from "#inventory/site";
import { didYouMean } from "#inventory/suggest";
import { clusterAdvice } from "#inventory/validate/roles";
import { sharingSections } from "../shared-files";
import { sharingLine } from "./live/own-disk";

function sectionFindings(draft: Draft): Finding[] {
  const { inventory, hosts, rolesKnown, isRefused } = draft;
  const has = (section: string) => section in inventory || isRefused([section]);
  const path = "volumes" in inventory ? ["volumes"] : claimPaths(draft)[0];
  if (path === undefined) return [];
  if (!has("kubernetes")) {
    const reason = `there is no \`kubernetes\` section, which this needs; ${clusterAdvice(draft)}, or remove this`;
    // The validation of releases already reports that.
    return "volumes" in inventory ? [{ path, reason }] : [];
  }
  if (!rolesKnown || has("storage")) return [];
  if (sharingSections.some(has)) return nasFindings(draft);
  const nodes = hosts.filter(isNode);
  if (nodes.length < 2) return [];
  // A site that has grown from one node has its data on that one, which was a control plane.
  const first = nodes.find(({ roles }) => roles.includes("control-plane")) ?? nodes[0]!;
  const reason =
    `volumes on ${nodes.length} nodes need a shared filesystem, but there is no \`storage\` or \`nfs\` section; ` +
    `add one like \`${sharingLine(first.name)}\`, which keeps the volumes that ${first.name} has`;
  // All fields but `class` also apply to local volumes. VolumesPlace refuses the run if a chart
  // still has a claim.
  const fields = Object.keys(inventory.volumes ?? {});
  const onlyLocal =
    (fields.length > 0 || isRefused(["volumes", "defaultHost"])) && !fields.includes("class");
  const needing = "volumes" in inventory && !onlyLocal ? path : claimPaths(draft)[0];
  return needing === undefined ? [] : [{ path: needing, reason }];
}

/** The volumes with a size in releases from images, except local ones. */
function claimPaths({ inventory }: Draft): Path[] {
  return Object.entries(inventory.releases ?? {}).flatMap(([name, release]) => {
    const containers = Object.entries(release?.programs ?? {});
    return [
      { at: [name], config: release },
      ...containers.map(([container, config]) => ({ at: [name, "programs", container], config })),
    ].flatMap(({ at, config }) =>
      Object.entries(config?.volumes ?? {})
        .filter(
          ([, volume]) =>
            typeof volume === "string" || (volume?.size !== undefined && !volume.local),
        )
        .map(([folder]) => ["releases", ...at, "volumes", folder]),
    );
  });
}

/** Only hosts at home mount a NAS. */
function nasFindings({ inventory, hosts }: Draft): Finding[] {
  const nas = inventory.nfs?.host ?? "";
  const away = hosts.find(({ roles, facing }) => roles.includes("worker") && facing !== "home");
  if (away === undefined || !Object.hasOwn(inventory.neighbours ?? {}, nas)) return [];
  const { name } = hosts.find(({ facing }) => facing === "home") ?? away;
  const reason =
    `only hosts at home mount ${nas}, so volumes would be empty on the worker ${away.name}, which faces the internet; ` +
    `write a host that shares its files over the mesh, like ${name}`;
  return [{ path: ["nfs", "host"], reason }];
}

function defaultHostFindings({ inventory, hosts, rolesKnown }: Draft): Finding[] {
  const host = inventory.volumes?.defaultHost;
  const workers = hosts.filter(({ roles }) => roles.includes("worker")).map(({ name }) => name);
  if (host === undefined || !rolesKnown || workers.includes(host)) return [];
  const reason = `${host} is not a host with the role worker; ${didYouMean(host, workers)}`;
  return [{ path: ["volumes", "defaultHost"], reason }];
}

function settingFindings({ inventory: { volumes }, hosts, isRefused }: Draft): Finding[] {
  if (volumes?.defaultHost !== undefined || isRefused(["volumes", "defaultHost"])) return [];
  const worker = hosts.find(({ roles }) => roles.includes("worker"))?.name ?? "node1";
  const reason = `has no effect without a line like \`defaultHost: ${worker}\`; add that, or remove this`;
  return volumes?.localCharts ? [{ path: ["volumes", "localCharts"], reason }] : [];
}

export const volumesFindings = (draft: Draft): Finding[] => [
  ...sectionFindings(draft),
  ...defaultHostFindings(draft),
  ...settingFindings(draft),
];
