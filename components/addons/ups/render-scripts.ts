import type { Host } from "#inventory/site";
import { quote, shellScripts } from "#provider/shell-file";
import { nodeConstants } from "../../kubernetes/live/shell";
import { holdCommands } from "../power/ceph-flags";
import { LAST_SECONDS } from "../power/switch";
import { EXECUTE } from "../../storage/live/session";
import { heldMarker, metricsFile, nutFolder, powerDownFlag, scripts, units } from "./places";
import { STAGE_SECONDS, type UpsPlan } from "./plan";
import { writingPort } from "./schema";

const SHUT_DOWN = shellScripts(__dirname, "shutdown.sh", {
  ...nodeConstants,
  HELD_MARKER: heldMarker,
  HOLD_SCRIPT: scripts.hold,
  RECOVERY_UNIT: units.recovery,
  WRITING_PORT: writingPort,
  WRITING_UNIT: units.writing,
})("shut_down");

const WATCH = shellScripts(__dirname, "watch.sh", { METRICS_FILE: metricsFile })("watch_ups");

const variables = (values: Readonly<Record<string, string | number>>) =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${quote(String(value))}\n`)
    .join("");

const listed = (hosts: readonly Host[]) =>
  hosts.map(({ name, meshAddress }) => `${name}=${meshAddress}`).join(" ");

/** One host's part in the shutdown. */
export function renderShutdown(plan: UpsPlan, host: Host): string {
  const stage = plan.stages.findIndex((hosts) => hosts.includes(host));
  const values = {
    others: listed(plan.hosts.filter((other) => other !== host)),
    earlier: listed(plan.stages.slice(0, stage).flat()),
    settle_seconds: plan.settleSeconds,
    turn_seconds: stage * STAGE_SECONDS,
    last_seconds: plan.own?.host === host.name && stage > 0 ? LAST_SECONDS : 0,
  };
  return variables(values) + SHUT_DOWN;
}

export function renderWatch({ address, own, neededSeconds }: UpsPlan): string {
  return variables({ ups: address, after: own?.afterSeconds ?? "", needed: neededSeconds }) + WATCH;
}

const onCeph = (hold: boolean) =>
  `printf '%s' ${quote(JSON.stringify(holdCommands(hold)))} | ${EXECUTE}\n`;

/** By path. */
export const cephScripts = { [scripts.hold]: onCeph(true), [scripts.release]: onCeph(false) };

/** It does not ask whether mains power is back: the hosts are off, and only a power cycle starts them. */
export const cutScript = `#!/bin/sh
export NUT_CONFPATH=${nutFolder}
[ ! -e ${powerDownFlag} ] || exec /sbin/upsdrvctl shutdown
`;
