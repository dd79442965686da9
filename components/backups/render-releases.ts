import { quote, shellScripts } from "../../provider/shell-file";
import { nodeConstants } from "../kubernetes/live/shell";
import { stopScriptSeconds } from "../kubernetes/live/pods/stopping";
import { allowAdvice } from "../releases/schema/allowances";
import { leaseConstants } from "../releases/live/lease";
import { folderConstants, foldersScript } from "../volumes/live/folders";
import {
  backupConstants,
  backupScriptPath,
  longestBackupSeconds,
  releasesScriptPath,
  resumeUnit,
} from "./live/places";
import type { ReleaseBackupsPlan } from "./plan";
import { backupScript } from "./render";
import type { Backups } from "./schema";

/** The additional and replaced files of the host that backs up releases, by path. */
export function renderReleaseFiles(
  plan: ReleaseBackupsPlan,
  keep: Backups["keep"],
): Record<string, string> {
  return {
    [releasesScriptPath]: renderScript(plan, keep),
    [`/etc/systemd/system/${resumeUnit}`]: resumeUnitText,
    // In one run, so that no stopped release waits for the repository, and a failure is reported like any other.
    [backupScriptPath]: backupScript.replace(
      "\nfiles && sizes || exit\n",
      `\nfiles && sizes\ncode=$?\nsh ${releasesScriptPath} && [ $code = 0 ] || exit\n`,
    ),
  };
}

/** Spec of the pods that look for misplaced data on a node, and that read its local volumes. The script fills in the names. */
const nodePod = {
  nodeName: "@NODE@",
  automountServiceAccountToken: false,
  hostNetwork: true,
  tolerations: [{ operator: "Exists" }],
  volumes: [{ name: "host", hostPath: { path: "/" } }],
  containers: [
    {
      name: "@POD@",
      resources: { requests: { memory: "16Mi" }, limits: { memory: "512Mi" } },
      volumeMounts: [{ name: "host", mountPath: "/host", readOnly: true }],
    },
  ],
};

/** How long a release stays stopped after the backup before its upgrade. Helm takes a few seconds to replace its workloads. */
const handoverSeconds = 120;

function renderScript({ by, directory, releases }: ReleaseBackupsPlan, keep: Backups["keep"]) {
  const script = shellScripts(__dirname, "releases.sh", {
    ...nodeConstants,
    ...backupConstants,
    ...leaseConstants,
    ...folderConstants,
    STOP_SCRIPT_SECONDS: stopScriptSeconds,
    // The script appends the release's name.
    ALLOW_FORCED_STOP: allowAdvice("", "forced-stop"),
    ALLOW_WRITES_OUTSIDE: allowAdvice("", "writes-outside-volumes"),
    FIND_MISPLACED: shellScripts(
      __dirname,
      "../releases/live/misplaced.sh",
    )("folders=$1; find_misplaced 2>/dev/null"),
    NODE_POD: JSON.stringify({ spec: nodePod }),
    MEASURE_COPY: foldersScript('copy_mebibytes "$1"'),
    HANDOVER_SECONDS: handoverSeconds,
    READER_SECONDS: longestBackupSeconds,
  });
  const names = releases.map(({ name }) => name).join(" ");
  const vars = {
    repository: by.repository,
    own_node: by.host.name,
    directory,
    releases: names,
    ...keep,
  };
  return [
    ...Object.entries(vars).map(([name, value]) => `${name}=${quote(String(value))}`),
    "as_declared() {",
    "  case $release in",
    ...releases.map(({ name, namespace, before, allow, paths }) => {
      const call = ['"$1"', ...Object.entries(before).flat().map(quote)].join(" ");
      const its = `namespace=${namespace} allow=${quote(allow.join(" "))} paths=${quote(paths.join("\n"))}`;
      return `    ${quote(name)}) ${its}; ${call} ;;`;
    }),
    "    *) give_up 'its backups are not set up yet; run `pulumi up` first' ;;",
    "  esac",
    "}",
    script('back_up_releases "$@"'),
  ].join("\n");
}

/** The unit retries until the cluster answers. */
const resumeUnitText = `[Unit]
Description=Start of releases that a backup has left stopped
StartLimitIntervalSec=0

[Service]
ExecStart=/bin/sh ${releasesScriptPath} --resume
Restart=on-failure
RestartSec=15
`;
