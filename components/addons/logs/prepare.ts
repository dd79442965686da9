import type { PreparationOf } from "../../layer";
import { logServerOf } from "./plan";
import { renderUpload, uploadFile } from "./render";

export const prepareLogs: PreparationOf = (site, host) => {
  const server = logServerOf(site);
  if (server === undefined) return {};
  return {
    memoryMiB: host === server ? 150 : 40,
    packages: ["systemd-journal-remote"],
    files: { [uploadFile]: renderUpload(server) },
  };
};
