import * as pulumi from "@pulumi/pulumi";
import { setTimeout as pause } from "node:timers/promises";
import { Slots } from "#provider/ssh/slots";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { withApi } from "../../kubernetes/live/api/https";
import {
  type Diagnosis,
  diagnosePods,
  latestPods,
  hasFailed,
  renderDiagnoses,
  summaryOf,
} from "../diagnosis/diagnose";
import { skippedHookAdvice } from "../charts/hooks";
import { isWebhookDown, webhookSeconds } from "../kinds/release-objects/applying";
import { awaitForeignLease, foreignLease, freeUpgradeLease } from "../kinds/release-objects/busy";
import { skippedAfterOutage } from "../kinds/release-objects/outage";
import { newestRevision } from "../live/record";
import { rollbackAdvice, type UpgradePlan } from "../upgrade/inputs";
import { readRecord } from "../upgrade/record";
import type { ChartInputs } from "../live/chart/render";
import type { Revised } from "../upgrade/changes";
import { prepareAdoption } from "./adoption";
import { HelmAssistant, prepareChart } from "./prepare-chart";
import { SlowImages } from "./slow-images";

/** Most releases are ready, and all unchanged ones are done, before their pods are first read. */
const intervalSeconds = 5;
/** While Helm runs, since it may delete a failed hook, and its log with it. */
const helmIntervalSeconds = 2;

/** One Helm release of a run. */
export interface Installation {
  /** Of its resource. */
  readonly resourceName: string;
  readonly urn: pulumi.Output<string>;
  readonly release: string;
  readonly namespace: string;
  /** Seconds that Helm waits in one attempt. */
  readonly timeout: number;
  /** If not, Helm waits neither for pods nor for hooks. */
  readonly isChart: boolean;
  readonly upgrade: UpgradePlan;
  /** As declared. */
  readonly revision: pulumi.OutputInstance<Revised>;
  /** @default absent: it is no chart, or is not rendered before Helm runs */
  readonly chart?: pulumi.OutputInstance<ChartInputs> | undefined;
  /** @default absent: it takes its slot when its prerequisite is done */
  readonly slot?: Slot | undefined;
}

interface Steps {
  readonly helm: pulumi.Resource;
  /** What has succeeded once its pods are ready. */
  readonly ready: pulumi.Resource;
}

/** One of the limited places for a release that is being installed. */
export interface Slot {
  /** What it was asked for after. */
  readonly begun: Promise<pulumi.Resource[]>;
  end(): void;
}

/**
 * What the program does while Helm runs: it limits how many releases are installed at a time, shows
 * why the pods of a chart are not ready, adopts a release that the state lacks, and has the engine
 * retry after slow image pulls and while a webhook is starting. None of this can be in a provider,
 * since Helm's is not ours.
 *
 * The limit is not made of dependencies, because the engine skips whatever depends on a failed
 * resource.
 */
export class Installations {
  private readonly slots: Slots;
  /** The releases that have their slot, and in which nothing has failed. */
  private readonly starting = new Set<string>();
  /**
   * Why pods were last found not ready, by release. After a timeout, Helm deletes the workloads
   * that an upgrade has added.
   */
  private readonly lastDiagnoses = new Map<string, readonly Diagnosis[]>();

  /** @param secrets what is masked in logs */
  constructor(
    limit: number,
    private readonly kubeconfig: pulumi.Input<string>,
    private readonly secrets: readonly pulumi.Output<string>[],
  ) {
    this.slots = new Slots(limit);
  }

  /**
   * Asks for a slot when these resources are done. A release that is stopped for its backup needs
   * one before that, or it would stay stopped while it waits.
   */
  slotAfter(resources: pulumi.Resource[]): Slot {
    if (pulumi.runtime.isDryRun()) return { begun: Promise.resolve(resources), end() {} };
    let end!: () => void;
    const ended = new Promise<void>((resolve) => (end = resolve));
    const begun = new Promise<pulumi.Resource[]>((begin) => {
      void Promise.all(resources.map(({ urn }) => valueOf(urn))).then(() =>
        this.slots.use(() => (begin(resources), ended)),
      );
    });
    return { begun, end };
  }

  /**
   * @param prerequisite what the release depends on
   * @param create declares the release with these options, and what waits for its pods, which has
   * the slot until it is done
   */
  add<Made extends Steps>(
    installation: Installation,
    prerequisite: pulumi.Resource,
    create: (options: pulumi.CustomResourceOptions) => Made,
  ): Made {
    // A preview starts nothing, and the hook would start a callback server that is never used.
    if (pulumi.runtime.isDryRun()) return create({ dependsOn: [prerequisite] });

    const hooks = {
      onError: [this.errorHook(installation)],
      beforeCreate: [this.createHook(installation)],
      beforeUpdate: [this.updateHook(installation)],
    };
    const { begun, end } = installation.slot ?? this.slotAfter([prerequisite]);
    const dependsOn = Promise.all([begun, valueOf(prerequisite.urn)]).then(() => {
      // A release that has failed starts nothing more.
      void this.watch(installation, installed, end).finally(end);
      return [prerequisite];
    });
    const installed = create({ hooks, dependsOn });
    return installed;
  }

  /** Until the engine is done with the release. */
  private async watch(installation: Installation, { helm, ready }: Steps, onFailure: () => void) {
    // The engine answers with the URN whether the release was unchanged, installed, skipped or has
    // failed.
    const done = valueOf(ready.urn).then(() => true);
    const assistant = new HelmAssistant(installation);
    this.starting.add(installation.release);
    void done.then(() => this.starting.delete(installation.release));
    let isHelmsTurn = installation.isChart;
    void valueOf(helm.urn).then(() => (isHelmsTurn = false));
    // If the run is cancelled, no answer comes, and the timer must not keep the program alive.
    const interval = () =>
      pause((isHelmsTurn ? helmIntervalSeconds : intervalSeconds) * 1000, false, { ref: false });
    while (!(await Promise.race([done, interval()]))) {
      const isOtherStarting = [...this.starting].some(
        (release) => release !== installation.release,
      );
      if (isHelmsTurn) await this.ask((api) => assistant.assist(api, isOtherStarting), undefined);
      const diagnoses = await this.diagnoses(installation);
      if (diagnoses.some(hasFailed)) {
        this.starting.delete(installation.release);
        onFailure();
      }
      if (!isHelmsTurn || diagnoses.length === 0) continue;
      this.lastDiagnoses.set(installation.release, diagnoses);
      progress(installation, diagnoses.map(summaryOf).join("; "));
    }
  }

  private createHook(installation: Installation): pulumi.ResourceHook {
    return new pulumi.ResourceHook(`${installation.resourceName} create`, async ({ newInputs }) => {
      // The plugin has replaced the inputs by the old ones, of which there are none.
      if (newInputs?.["chart"] === undefined)
        throw new Error(skippedAfterOutage(installation.release));
      const declared = { ...installation, ...(await valueOf(installation.revision)) };
      const refusal = await this.ask((api) => prepareAdoption(api, declared), undefined);
      if (refusal !== undefined) throw new Error(refusal);
    });
  }

  private updateHook(installation: Installation): pulumi.ResourceHook {
    const { signal } = new AbortController();
    const session = { signal, progress: (text: string) => progress(installation, text) };
    return new pulumi.ResourceHook(`${installation.resourceName} update`, async () => {
      const { release, namespace } = installation;
      const kubeconfig = await valueOf(pulumi.output(this.kubeconfig));
      // Helm would start a release that an operation has stopped since this run's refresh.
      if (await this.ask((api) => foreignLease(api, release), undefined))
        await withApi(kubeconfig, (api) => awaitForeignLease(session, api, release));
      if (installation.chart === undefined) return;
      const [{ values }, chart] = await Promise.all([
        valueOf(installation.revision),
        valueOf(installation.chart),
      ]);
      const declared = { release, namespace, kubeconfig, values, chart };
      await withApi(kubeconfig, (api) =>
        prepareChart(session, api, declared, installation.timeout),
      );
    });
  }

  private errorHook(installation: Installation): pulumi.ErrorHook {
    const images = new SlowImages(installation.namespace, installation.timeout, (text) =>
      progress(installation, text),
    );
    let webhookDeadline: number | undefined;
    return new pulumi.ErrorHook(installation.resourceName, async ({ errors: [latest = ""] }) => {
      if (
        isWebhookDown(latest) &&
        Date.now() < (webhookDeadline ??= Date.now() + webhookSeconds * 1000)
      ) {
        progress(installation, "waiting for a webhook that does not answer yet");
        return pause(intervalSeconds * 1000, true);
      }
      const isTimeout = /timed out|deadline/.test(latest);
      if (isTimeout && (await this.ask((api) => images.shouldRetry(api), false))) return true;
      if (isTimeout || /(pre|post)-(install|upgrade)/.test(latest))
        await this.explain(installation, isTimeout);
      if (await this.ask((api) => readRecord(api, installation), undefined)) {
        await this.ask((api) => freeUpgradeLease(api, installation.release), undefined);
        const advice = rollbackAdvice(installation.release, installation.upgrade);
        await pulumi.log.error(
          `the upgrade of ${installation.release} has failed. ${advice}`,
          subjectOf(installation),
        );
      }
      return false;
    });
  }

  /** Helm's own error names no cause. */
  private async explain(installation: Installation, isTimeout: boolean): Promise<void> {
    const { release, timeout } = installation;
    const present = await this.diagnoses(installation);
    const diagnoses = present.some(hasFailed)
      ? present
      : (this.lastDiagnoses.get(release) ?? present);
    const newest = await this.ask((api) => newestRevision(api, installation), undefined);
    const advice = (newest && skippedHookAdvice(newest)) ?? [];
    const heading = isTimeout
      ? `${release} is not ready after ${timeout} s`
      : `a hook of ${release} has failed`;
    const lines = renderDiagnoses(heading, diagnoses).concat(advice);
    await pulumi.log.error(lines.join("\n"), subjectOf(installation));
  }

  private async diagnoses(installation: Installation): Promise<Diagnosis[]> {
    const secrets = await valueOf(pulumi.all([...this.secrets]));
    return this.ask(async (api) => {
      return diagnosePods(
        { api },
        { ...installation, secrets },
        await latestPods(api, installation),
      );
    }, []);
  }

  /** @param fallback the result if the API does not answer: Helm's error is then the one to show */
  private async ask<T>(question: (api: KubernetesApi) => Promise<T>, fallback: T): Promise<T> {
    return withApi(await valueOf(pulumi.output(this.kubeconfig)), (api) =>
      question(api).catch(() => fallback),
    );
  }
}

function valueOf<T>(output: pulumi.OutputInstance<T>): Promise<T> {
  return new Promise((resolve) => output.apply(resolve));
}

/**
 * Stands for the resource in a message. Given the resource itself, the SDK would hold all messages
 * back until Helm has ended.
 */
const subjectOf = ({ urn }: Installation) => ({ urn }) as pulumi.Resource;

function progress(installation: Installation, text: string): void {
  void pulumi.log.info(text, subjectOf(installation), undefined, true);
}
