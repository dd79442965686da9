import type { Layer } from "../layer";
import { clusterArtifactFaults } from "./artifacts";
import { clusterTopic } from "./health/cluster";
import { evictionsTopic } from "./health/evictions";
import { prepareKubernetes } from "./prepare";
import { kubernetesSection } from "./schema";
import { kubernetesFindings, kubernetesListeners, kubernetesNetworks } from "./validate";

export const kubernetesLayer: Layer = {
  section: kubernetesSection,
  findings: kubernetesFindings,
  networks: kubernetesNetworks,
  listeners: kubernetesListeners,
  preparation: prepareKubernetes,
  downloadFaults: clusterArtifactFaults,
  health: { cluster: clusterTopic },
  status: { cluster: evictionsTopic },
};
