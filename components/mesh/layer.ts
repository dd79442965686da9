import type { Layer } from "../layer";
import { meshTopic } from "./health";
import { prepareMesh } from "./prepare";
import { meshSection } from "./schema";
import { dynamicDnsFaults, meshFindings, meshNetworks } from "./validate";

export const meshLayer: Layer = {
  section: meshSection,
  findings: meshFindings,
  networks: meshNetworks,
  preparation: prepareMesh,
  secrets: {
    dynamicDnsPassword: "Password or token for [dynamic DNS](web.md#dynamic-dns).",
  },
  secretFaults: dynamicDnsFaults,
  health: { mesh: meshTopic },
};
