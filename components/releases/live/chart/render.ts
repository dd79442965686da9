import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectFolder } from "#inventory/project";
import { isUnknown } from "#provider/grpc/sentinels";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import type { Named } from "#components/data/lifecycle/steps";
import {
  helmBinary,
  helmOptions,
  helmReason,
  releaseArguments,
  templateArguments,
} from "../../charts/helm";
import { hookEventsOf } from "../../charts/objects";
import type { ChartPlan } from "../../charts/plan";
import { postRender } from "../../charts/post-render";
import { quotableLines } from "../../diagnosis/logs";
import { type Released, releasedObjects } from "../manifest";
import type { Values } from "../../render/values";

export interface ChartInputs extends ChartPlan {
  /** The values of its secrets, which are masked in errors; secret. */
  readonly secrets: readonly string[];
  /** The user name and password of each registry that its images are from; secret. */
  readonly logins: Values;
}

export interface DeclaredChart extends Named {
  readonly kubeconfig: string;
  readonly values: Values;
  readonly chart: ChartInputs;
}

/** Helm's refusal, without secrets. */
export class RenderError extends Error {}

export const masked = (text: string, { secrets }: ChartInputs) =>
  quotableLines(text, secrets).join("\n");

/** Without the cluster, if its kubeconfig is not known yet. @throws RenderError */
async function dryRun(
  { kubeconfig, values, chart }: DeclaredChart,
  line: readonly string[],
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "croft-helm-"));
  const file = join(folder, "kubeconfig");
  try {
    if (!isUnknown(kubeconfig)) writeFileSync(file, kubeconfig, { mode: 0o600 });
    const cluster = isUnknown(kubeconfig)
      ? ["--dry-run=client"]
      : ["--dry-run=server", "--kubeconfig", file];
    // The owner's own settings for Helm may name another cluster.
    const env = Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !name.startsWith("HELM_")),
    );
    const options = { ...helmOptions, env, cwd: projectFolder(process.cwd()) };
    return await new Promise((resolve, reject) => {
      const child = execFile(
        helmBinary()!,
        [...line, ...cluster],
        options,
        (error, stdout, stderr) =>
          error ? reject(new RenderError(masked(helmReason(stderr), chart))) : resolve(stdout),
      );
      child.stdin!.on("error", () => undefined).end(JSON.stringify(values));
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export interface NextRevision {
  readonly objects: readonly Released[];
  readonly hooks: readonly Released[];
  /**
   * Why Helm would refuse it now, although it renders. An earlier step of the run may remove the
   * cause.
   */
  readonly doubt?: string;
}

/**
 * These pass by themselves: CRDs are applied first, and the records of unfinished revisions are
 * deleted.
 */
const passing = /no matches for kind|another operation|has no deployed releases/;

/**
 * Renders the revision that Helm is going to create, with its real secrets and with what `lookup`
 * finds. @throws RenderError
 */
export async function renderNext(
  declared: DeclaredChart,
  isInstalled: boolean,
): Promise<NextRevision> {
  const { release, namespace, chart, kubeconfig } = declared;
  const parsed = (manifest: string) => {
    const all = releasedObjects(postRender(manifest, chart.edits), release, namespace);
    return {
      objects: all.filter((object) => !hookEventsOf(object)),
      hooks: all.filter(hookEventsOf),
    };
  };
  let reason = "";
  if (!isUnknown(kubeconfig))
    try {
      const flags = [
        "--install",
        "--reset-values",
        "--disable-openapi-validation",
        "--output",
        "json",
      ];
      const json = await dryRun(declared, [
        "upgrade",
        ...releaseArguments(release, namespace, chart.source),
        ...flags,
      ]);
      const { manifest = "", hooks = [] } = JSON.parse(json) as Partial<StoredRelease>;
      return parsed([manifest, ...hooks.map((hook) => hook.manifest)].join("\n---\n"));
    } catch (error) {
      if (!(error instanceof RenderError)) throw error;
      reason = error.message;
    }
  const line = [
    ...templateArguments(release, namespace, chart.source),
    ...(isInstalled ? ["--is-upgrade"] : []),
  ];
  return {
    ...parsed(await dryRun(declared, line)),
    ...(reason && !passing.test(reason) && { doubt: reason }),
  };
}
