import * as pulumi from "@pulumi/pulumi";
import { isMapping } from "../../inventory/is-mapping";
import type { Site } from "../../inventory/site";
import { describeEarly, type EarlyStep, effectWarnings } from "../../provider/description";
import {
  type DeclaredArgs,
  declaredFunction,
  type DeclaredResult,
} from "../../provider/effect-warnings";
import { SECRET_SIGNATURE, SIGNATURE_KEY, UNKNOWN } from "../../provider/grpc/sentinels";
import type { Properties } from "../../provider/kind";
import { savedState } from "../../provider/stack-state";
import { nameIn, typesIn } from "../../provider/urn";
import { Firewall } from "../host/kinds/firewall/resource";
import type { Exposure, Opening } from "../outputs";
import { releaseOfResource } from "./partial-runs/targets";
import { Entrances } from "../addons/ports/kinds/entrances/resource";
import { ReleaseObjects } from "../releases/kinds/release-objects/resource";

/**
 * Has Pulumi's own output warn of what destroys data or exposes something, where Croft's provider
 * cannot see it: the steps of Kubernetes objects, and the site's `exposure`. It also tells the
 * provider what is declared, from which the deletions follow.
 */
export class EffectWarnings {
  /** A unit test has none, and need not mock what is asked of it here. */
  private readonly hasEngine = pulumi.runtime.getEngine() !== undefined;
  private readonly resources: pulumi.Resource[] = [];
  /** The URNs of the Kubernetes objects that the run creates or updates. */
  private readonly changed = new Set<string>();
  private readonly warned = new Set<string>();
  private hook: pulumi.ResourceHook | undefined;

  constructor(private readonly site: Site) {}

  /**
   * For the options of the site's component. A hook for deletions would make `pulumi destroy` fail,
   * since that runs no program. A Helm release has hooks of its own, and its ReleaseObjects
   * describe it.
   */
  readonly watch: pulumi.ResourceTransformation = ({ resource, type, props, opts }) => {
    this.resources.push(resource);
    if (!this.hasEngine || !/^kubernetes:(?!helm\.sh)/.test(type)) return undefined;
    this.hook ??= new pulumi.ResourceHook("croft effects", (args) => this.beforeStep(args), {
      onDryRun: true,
    });
    const hooks = { beforeCreate: [this.hook], beforeUpdate: [this.hook] };
    return { props, opts: { ...opts, hooks } };
  };

  /**
   * Call it after the last resource.
   * @returns the `exposure` for the component's outputs, with which the next run compares its own.
   * The engine saves those also in a run with `--target`, so it lacks the new openings that this
   * run leaves out.
   */
  async finish(component: pulumi.Resource, exposure: Exposure): Promise<Exposure | undefined> {
    const applied = this.hasEngine ? await this.warnOfRest(component, exposure) : exposure;
    return Object.keys(applied).length > 0 ? applied : undefined;
  }

  private async warnOfRest(component: pulumi.Resource, exposure: Exposure): Promise<Exposure> {
    const urns = await Promise.all(this.resources.map(urnOf));
    const args: DeclaredArgs = { stack: pulumi.getStack(), urns };
    const { included } = (await pulumi.runtime.invoke(declaredFunction, args, {
      parent: component,
    })) as DeclaredResult;
    const isWholeRun = urns
      .filter((_, index) => pulumi.CustomResource.isInstance(this.resources[index]))
      .every((urn) => !typeIn(urn).startsWith("croft:") || included.includes(urn));

    const urn = await urnOf(component);
    const former = await formerExposure(urn);
    const steps = [...included, ...this.changed];
    const entries = Object.entries(exposure);
    const isApplied = ([address, opening]: [string, Opening]) =>
      address in former || isWholeRun || steps.some((step) => this.opens(step, address, opening));
    const applied = Object.fromEntries(entries.filter(isApplied));
    if (Object.keys(applied).some((address) => !(address in former)))
      await this.warn({
        op: "update",
        urn,
        inputs: { exposure: applied },
        live: { exposure: former },
      });
    return applied;
  }

  /** Whether the resource with this URN puts an opening into effect. */
  private opens(urn: string, address: string, { purpose }: Opening): boolean {
    const { releases } = this.site;
    const [type, name] = [typeIn(urn), nameIn(urn)];
    const release = releases.find((release) => purpose === `releases.${release.name}`);
    const isOwn = release !== undefined && releaseOfResource(name, releases) === release.name;
    if (!address.startsWith("https://"))
      return type === Firewall.type
        ? address.startsWith(`${name}:`)
        : type === Entrances.type && isOwn;
    if (release === undefined) return name === "web" && type.endsWith(":ConfigMap");
    const mayHaveIngress = type === ReleaseObjects.type && release.programs === undefined;
    return isOwn && (type.endsWith(":Ingress") || mayHaveIngress);
  }

  private async beforeStep({ urn, newInputs, oldInputs }: pulumi.ResourceHookArgs): Promise<void> {
    this.changed.add(urn);
    const inputs = asInEvents(newInputs) as Properties;
    if (oldInputs !== undefined)
      return this.warn({ op: "update", urn, inputs, live: asInEvents(oldInputs) as Properties });
    await this.warn({ op: "create", urn, inputs, live: undefined });
    // A hook is not told what a new object replaces.
    const { resources } = await savedState(pulumi.getStack());
    const live = resources.find((resource) => resource.urn === urn)?.inputs;
    if (live !== undefined) await this.warn({ op: "replace", urn, inputs, live });
  }

  private async warn(step: EarlyStep): Promise<void> {
    // An unchanged site can do without loading them.
    const { describersOf } = await import("./describers.js");
    // The SDK would wait for the resource itself, whose step waits for the hook.
    const subject = { urn: pulumi.output(step.urn) } as pulumi.Resource;
    const warn = (text: string) => {
      if (!this.warned.has(text)) void pulumi.log.warn(text, subject);
      this.warned.add(text);
    };
    effectWarnings(describeEarly(step, describersOf(new Map()), warn)).forEach(warn);
  }
}

const typeIn = (urn: string) => typesIn(urn).at(-1)!;

const urnOf = ({ urn }: pulumi.Resource) => new Promise<string>((resolve) => urn.apply(resolve));

/** A component has the outputs of the last run until it registers its own. */
async function formerExposure(urn: string): Promise<Exposure> {
  const { state } = (await pulumi.runtime.invoke("pulumi:pulumi:getResource", { urn })) as {
    state?: { exposure?: Exposure };
  };
  return state?.exposure ?? {};
}

/**
 * With the marks by which descriptions know a secret or an unknown value. A hook gets a secret as
 * an output.
 */
function asInEvents(value: unknown): unknown {
  if (pulumi.Output.isInstance(value)) return { [SIGNATURE_KEY]: SECRET_SIGNATURE };
  if (pulumi.isUnknown(value)) return UNKNOWN;
  if (Array.isArray(value)) return value.map(asInEvents);
  if (!isMapping(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, asInEvents(inner)]));
}
