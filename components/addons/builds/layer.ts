import type { Layer, PreparationOf } from "../../layer";
import { builderFor, buildersOf, buildsArtifactFaults, planImages } from "./plan";
import {
  registryConfigurationPath,
  registryHostsPath,
  renderRegistry,
  renderRegistryHosts,
} from "./render";
import { buildsSection } from "./schema";
import { buildsFindings, buildsListeners } from "./validate";

/**
 * The package would start a registry of its own on all addresses. A preset counts only at the first
 * installation, so a registry that the owner already runs is left alone.
 * @see systemd.preset(5), deb-systemd-helper(1p)
 */
const withoutPackagedRegistry = {
  "/etc/systemd/system-preset/50-croft-builds.preset": "disable docker-registry.service\n",
};

export const prepareBuilds: PreparationOf = (site, host) => {
  if (!host.roles.includes("worker")) return {};
  const builder = builderFor(site, host);
  if (!buildersOf(site, planImages(site)).includes(builder)) return {};
  const files = { [registryHostsPath]: renderRegistryHosts(builder) };
  if (builder.name !== host.name) return { files };
  return {
    packages: ["ca-certificates", "docker-registry"],
    files: {
      ...files,
      ...withoutPackagedRegistry,
      [registryConfigurationPath]: renderRegistry(builder),
    },
  };
};

export const buildsLayer: Layer = {
  section: buildsSection,
  findings: buildsFindings,
  listeners: buildsListeners,
  preparation: prepareBuilds,
  downloadFaults: buildsArtifactFaults,
};
