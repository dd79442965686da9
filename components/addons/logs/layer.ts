import type { Layer, PreparationOf } from "../../layer";
import { logsArtifactFaults, logServerOf } from "./plan";
import { renderUpload, uploadFile } from "./render";

const prepareLogs: PreparationOf = (site, host) => {
  const server = logServerOf(site);
  if (server === undefined) return {};
  return {
    memoryMiB: host === server ? 150 : 40,
    packages: ["systemd-journal-remote"],
    files: { [uploadFile]: renderUpload(server) },
  };
};

export const logsLayer: Layer = {
  preparation: prepareLogs,
  downloadFaults: logsArtifactFaults,
};
