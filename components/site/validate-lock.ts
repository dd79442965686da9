import type { ArtifactSources } from "../../artifacts/resolve";
import type { Site } from "../../inventory/site";
import type { ComponentFault } from "../common/refuse";
import { buildsArtifactFaults } from "../addons/builds/plan";
import { clusterArtifactFaults } from "../kubernetes/artifacts";
import { logsArtifactFaults } from "../addons/logs/plan";
import { metricsServerArtifactFaults } from "../addons/metrics-server/plan";
import { enforcerArtifactFaults } from "../addons/network-policies/plan";
import { chartFaults } from "../releases/artifacts";
import { imageFaults } from "../releases/containers/images";
import { addressesArtifactFaults } from "../addons/service-addresses/plan";
import { storageArtifactFaults } from "../storage/artifacts";
import { volumesArtifactFaults } from "../data/volumes/plan";
import { webArtifactFaults } from "../addons/web/plan";

/** What the layers of a site would download or install, but the lock file has no matching hash for. */
export function lockFaults(site: Site, artifacts: ArtifactSources): ComponentFault[] {
  return [
    clusterArtifactFaults,
    storageArtifactFaults,
    addressesArtifactFaults,
    metricsServerArtifactFaults,
    chartFaults,
    imageFaults,
    volumesArtifactFaults,
    webArtifactFaults,
    enforcerArtifactFaults,
    logsArtifactFaults,
    buildsArtifactFaults,
  ].flatMap((faultsOf) => faultsOf(site, artifacts));
}
