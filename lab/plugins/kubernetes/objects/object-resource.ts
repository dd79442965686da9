import { randomBytes } from "node:crypto";
import { detailedDiff } from "#provider/grpc/detailed-diff";
import type {
  CheckCall,
  CreateAnswer,
  CreateCall,
  DeleteCall,
  DiffAnswer,
  DiffCall,
  OperationCall,
  ReadAnswer,
  ReadCall,
  UpdateAnswer,
  UpdateCall,
} from "#provider/grpc/handlers";
import { InitFailedError } from "#provider/grpc/init-failed-error";
import { containsUnknown } from "#provider/grpc/sentinels";
import type { Properties } from "#provider/grpc/wire";
import type { StandInResource } from "../../stand-in";
import type { Cluster } from "../cluster";
import { ApiError } from "../cluster-api";
import { withoutIgnored } from "../ignored";
import { applyObject, createObject } from "./apply";
import { awaitGone, awaitReady, timeoutOf } from "./await-object";
import { equivalent } from "./equivalence";
import { hasCreator, takeOverFields } from "./field-managers";
import { isImmutable } from "./immutable";
import {
  fromManifest,
  normalize,
  objectId,
  prune,
  STATE,
  toManifest,
  type Manifest,
} from "./manifest";
import { annotationsOf, AUTONAMED, checkObject } from "./object-check";
import type { ObjectClient } from "./object-client";
import { checkpoint, importedInputs, namespaceOf, sealed, without } from "./object-state";
import type { ObjectKind } from "./tokens";

/** Any object of the cluster, managed by server-side apply. */
export class ObjectResource implements StandInResource {
  constructor(
    private readonly kind: ObjectKind,
    private readonly cluster: () => Cluster,
  ) {}

  check(call: CheckCall): ReturnType<StandInResource["check"]> {
    return checkObject(call, this.kind, this.cluster().settings.namespace);
  }

  /**
   * Compares the live object, reduced to the fields declared before, with the current declaration.
   */
  diff({ olds, oldInputs, news, ignoreChanges }: DiffCall): DiffAnswer {
    const { settings } = this.cluster();
    const before = normalize(oldInputs);
    const live = prune(olds, before) as Properties;
    const wanted = normalize(news);
    const manifest = toManifest(news);
    if (namespaceOf(wanted) === undefined) {
      // The cluster's default namespace is only in the live object.
      live["metadata"] = without(live["metadata"], "namespace");
    }
    const all = detailedDiff(
      live,
      wanted,
      (_, path) => isImmutable(manifest, path, settings),
      equivalent,
    );
    const diffs = withoutIgnored(all, ignoreChanges);
    const sameName = [...diffs.keys()].every((path) => !path.startsWith("metadata.name"));
    const made = annotationsOf(news["metadata"])[AUTONAMED] === "true";
    return { diffs, inputDiff: false, deleteBeforeReplace: sameName && !made };
  }

  async create(call: CreateCall): Promise<CreateAnswer> {
    const fieldManager = `pulumi-kubernetes-${randomBytes(4).toString("hex")}`;
    const manifest = toManifest(call.inputs);
    const dryRun = call.preview;
    const force = dryRun || this.force(manifest);
    const send = (client: ObjectClient) =>
      this.cluster().settings.upsertExistingObjects
        ? applyObject(client, { manifest, fieldManager, force, dryRun })
        : createObject(client, manifest, dryRun);
    if (call.preview) {
      return { id: "", outputs: (await this.dryRun(call.inputs, send, [400, 422])) ?? call.inputs };
    }
    const client = this.cluster().objects();
    const made = await retryWhileMissing(call, () => send(client));
    const { outputs, id } = await this.settle(call, client, made, call.inputs, fieldManager);
    return { id, outputs };
  }

  async read({ id, inputs, outputs }: ReadCall): Promise<ReadAnswer> {
    const [namespace, name] = id.includes("/") ? id.split("/") : [undefined, id];
    const metadata = { name: name ?? id, ...(namespace === undefined ? {} : { namespace }) };
    const { apiVersion, kind } = { ...this.kind, ...inputs } as ObjectKind;
    let live: Manifest | undefined;
    try {
      live = await this.cluster().objects().request("GET", { apiVersion, kind, metadata });
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return undefined;
      throw error;
    }
    if (live === undefined) {
      return undefined;
    }
    const imported = Object.keys(inputs).length === 0;
    const declared = imported ? importedInputs(live) : this.liveInputs(live, inputs);
    const manager = String(
      outputs[STATE.fieldManager] ?? `pulumi-kubernetes-${randomBytes(4).toString("hex")}`,
    );
    return { id, inputs: sealed(declared), outputs: checkpoint(live, declared, manager) };
  }

  async update(call: UpdateCall): Promise<UpdateAnswer> {
    const manifest = toManifest(call.news);
    const fieldManager = String(call.olds[STATE.fieldManager] ?? "pulumi-kubernetes");
    const force = this.force(manifest);
    if (call.preview) {
      // A preview takes no fields over, so it must override those of the POST that created the
      // object.
      const send = async (client: ObjectClient) => {
        const forced = force || hasCreator(await client.request("GET", manifest));
        return applyObject(client, { manifest, fieldManager, force: forced, dryRun: true });
      };
      const dry = await this.dryRun(call.news, send, [400, 409, 422]);
      return { outputs: dry ?? { ...call.olds, ...call.news } };
    }
    const client = this.cluster().objects();
    const live = await client.request("GET", manifest);
    if (live !== undefined) {
      await takeOverFields(client, live, fieldManager);
    }
    const made = await applyObject(client, { manifest, fieldManager, force, dryRun: false });
    const { outputs } = await this.settle(call, client, made, call.news, fieldManager);
    return { outputs };
  }

  async delete(call: DeleteCall): Promise<void> {
    const object = toManifest({ ...this.kind, ...call.outputs });
    const annotations = annotationsOf(object.metadata);
    const propagation = annotations["pulumi.com/deletionPropagationPolicy"] ?? "foreground";
    try {
      const client = this.cluster().objects();
      const body = {
        apiVersion: "v1",
        kind: "DeleteOptions",
        propagationPolicy: capital(String(propagation)),
      };
      const gone = (await client.request("DELETE", object, { body })) === undefined;
      if (!gone && annotations["pulumi.com/skipAwait"] !== "true") {
        await awaitGone(call, client, object, timeoutOf(call, annotations));
      }
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return;
      throw error;
    }
  }

  /**
   * Waits until the object is ready. If it does not become ready, it is still recorded in the
   * state.
   */
  private async settle(
    call: OperationCall,
    client: ObjectClient,
    made: Manifest,
    inputs: Properties,
    fieldManager: string,
  ): Promise<{ id: string; outputs: Properties }> {
    const annotations = annotationsOf(made.metadata);
    const id = objectId(made);
    if (annotations["pulumi.com/skipAwait"] === "true") {
      return { id, outputs: checkpoint(made, inputs, fieldManager) };
    }
    const seconds = timeoutOf(call, annotations);
    const { live, problem } = await awaitReady(call, client, this.cluster().api(), made, seconds);
    const outputs = checkpoint(live, inputs, fieldManager);
    if (problem !== undefined) {
      const message = `${made.kind} ${id} was created, but is not ready: ${problem}`;
      throw new InitFailedError(message, { id, inputs, outputs, reasons: [problem] });
    }
    return { id, outputs };
  }

  /**
   * The API's result of a dry run; undefined if only the real change can tell.
   * @param failing the HTTP statuses that fail the preview
   */
  private async dryRun(
    inputs: Properties,
    request: (client: ObjectClient) => Promise<Manifest>,
    failing: readonly number[],
  ): Promise<Properties | undefined> {
    if (containsUnknown(inputs)) {
      return undefined;
    }
    try {
      const made = without(await request(this.cluster().objects()), "status");
      return checkpoint(made as Manifest, inputs, "");
    } catch (error) {
      const invalid = error instanceof ApiError && failing.includes(error.status);
      // An immutable field is "invalid" for an update, but this will be a replacement.
      if (invalid && !/immutable/.test(error.message)) throw error;
      return undefined;
    }
  }

  private force(manifest: Manifest): boolean {
    const annotated = annotationsOf(manifest.metadata)["pulumi.com/patchForce"] === "true";
    return annotated || this.cluster().settings.enablePatchForce;
  }

  private liveInputs(live: Manifest, inputs: Properties): Properties {
    const declared = prune(fromManifest(live), normalize(inputs)) as Properties;
    if (namespaceOf(inputs) === undefined) {
      declared["metadata"] = without(declared["metadata"], "namespace");
    }
    return declared;
  }
}

/**
 * A custom kind is served shortly after its definition, and a namespace may be created shortly
 * after its objects.
 */
async function retryWhileMissing<T>(call: OperationCall, work: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      const missing = error instanceof ApiError && error.status === 404;
      if (!missing || attempt === 5 || call.signal.aborted) throw error;
      call.progress(`${error.message}; trying again`);
      await new Promise((resolve) => setTimeout(resolve, 500 * 2 ** attempt));
    }
  }
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
