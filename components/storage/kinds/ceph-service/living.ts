import { keyStatus } from "../../live/daemon-key";
import type { ClusterFacts } from "../../live/facts";

/**
 * Hosts that run a daemon of the service, according to the monitors, sorted. MDS daemons are named
 * "<filesystem>.<host>.<six letters>", gateways likewise, and managers "<host>.<six letters>". A daemon that could not restart is shown in
 * full: "node1 (mgr.node1.abcdef: unknown to the monitors)".
 */
export function hostsRunning(facts: ClusterFacts, service: string): string[] {
  const [type = "", filesystem] = service.split(".");
  // Monitors share one key, which is not in the list.
  if (type === "mon") return [...facts.quorum].sort();
  const prefix = filesystem === undefined ? "" : `${filesystem}.`;
  const running =
    type === "mgr" ? facts.managers : type === "rgw" ? facts.gateways : facts.metadataServers;
  const names = running
    .filter((name) => name.startsWith(prefix))
    .map((name) => {
      const own = name.slice(prefix.length);
      // A host's name is a DNS label, so what follows its first dot is not part of it.
      const host = own.split(".")[0] ?? own;
      const key = keyStatus(facts, `${type}.${name}`);
      return key === "as made" ? host : `${host} (${type}.${name}: ${key})`;
    });
  return [...new Set(names)].sort();
}
