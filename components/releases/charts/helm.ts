import { findHelm } from "#artifacts/helm";
import { command } from "#inventory/suggest";
import type { ChartSource } from "./rendering";

/**
 * Without a cluster, Helm knows the API's groups and versions, but not these kinds, which charts
 * ask for.
 */
const builtInKinds = [
  ...["Deployment", "StatefulSet", "DaemonSet"].map((kind) => `apps/v1/${kind}`),
  ...["Ingress", "IngressClass", "NetworkPolicy"].map((kind) => `networking.k8s.io/v1/${kind}`),
  "autoscaling/v2/HorizontalPodAutoscaler",
  "batch/v1/CronJob",
  "policy/v1/PodDisruptionBudget",
];

/** The values travel on stdin, so that no secret is in the process list. */
export const releaseArguments = (release: string, namespace: string, { path }: ChartSource) => [
  ...[release, `./${path}`],
  ...["--namespace", namespace, "--values", "-"],
];

export const templateArguments = (release: string, namespace: string, source: ChartSource) => [
  ...["template", ...releaseArguments(release, namespace, source), "--skip-tests"],
  ...["--kube-version", source.kubeVersion],
  ...["--api-versions", [...builtInKinds, ...source.apiVersions].join(",")],
];

export const helmOptions = { encoding: "utf8", maxBuffer: 1 << 28, timeout: 300_000 } as const;

/** Helm's reason, without the warnings before it. */
export function helmReason(stderr: string): string {
  const reason = /^Error: (?:\w+ FAILED: )?([^]*)/m.exec(stderr)?.[1] ?? stderr;
  return reason.replace(/Use --debug flag.*/, "").trim() || "Helm has not finished";
}

export const missingHelm = `this workstation has no Helm 3.13 or later 3.x; run \`${command("lock")}\`, which downloads it`;

let found: string | undefined;

/** Undefined if the workstation has none. */
export const helmBinary = () => (found ??= findHelm());
