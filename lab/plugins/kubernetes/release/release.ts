import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import { detailedDiff } from "#provider/grpc/detailed-diff";
import type {
  CreateAnswer,
  CreateCall,
  DiffAnswer,
  DiffCall,
  OperationCall,
  ReadAnswer,
  ReadCall,
} from "#provider/grpc/handlers";
import { InitFailedError } from "#provider/grpc/init-failed-error";
import { secret } from "#provider/grpc/sentinels";
import type { Properties } from "#provider/grpc/wire";
import type { StandInResource } from "../../stand-in";
import type { Cluster } from "../cluster";
import { withoutIgnored } from "../ignored";
import {
  applyArguments,
  type ReleaseInputs,
  runHelm,
  timeoutSeconds,
  uninstallArguments,
} from "./helm-command";
import { checkRelease, mergeMaps, withZeros } from "./release-check";
import {
  common,
  COMPUTED,
  given,
  idOf,
  importedInputs,
  liveOutputs,
  omit,
  preview,
  splitId,
} from "./release-state";
import { newestRelease } from "./stored-release";

/**
 * `kubernetes:helm.sh/v3:Release`, through the helm binary. Reads come directly from Helm's own
 * records.
 */
export class ReleaseResource implements StandInResource {
  constructor(private readonly cluster: () => Cluster) {}

  check: StandInResource["check"] = (call) => checkRelease(call, this.cluster().namespace());

  /**
   * Compares the live version and values, which Read has put into the outputs, with those declared
   * now or before.
   */
  diff({ olds, oldInputs, news, ignoreChanges }: DiffCall): DiffAnswer {
    const live = omit(withZeros(olds), [...COMPUTED, "__inputs"]);
    const wanted = withZeros(news);
    const known = mergeMaps(given(olds, oldInputs)["values"], wanted["values"]);
    const diffs = detailedDiff(
      { ...live, values: withVisibleNulls(common(live["values"], known)) },
      { ...wanted, values: withVisibleNulls(wanted["values"]) },
      (property) => property === "name" || property === "namespace",
    );
    return { diffs: withoutIgnored(diffs, ignoreChanges), inputDiff: false };
  }

  async create(call: CreateCall): Promise<CreateAnswer> {
    const inputs = call.inputs as unknown as ReleaseInputs;
    if (call.preview) {
      return { id: "", outputs: preview(call.inputs) };
    }
    const id = idOf(inputs);
    const outputs = await this.apply("install", call, inputs, call.inputs, id);
    return { id, outputs };
  }

  async read(call: ReadCall): Promise<ReadAnswer> {
    const { id, inputs, outputs } = call;
    const [namespace, name] = splitId(id);
    const live = await newestRelease(this.cluster().api(), namespace, name);
    if (live === undefined) {
      return undefined;
    }
    const declared = Object.keys(inputs).length === 0 ? importedInputs(live) : inputs;
    return {
      id,
      inputs: declared,
      outputs: {
        ...declared,
        ...liveOutputs(live, outputs),
        __inputs: secret(given(outputs, declared)),
      },
    };
  }

  async update(call: Parameters<StandInResource["update"]>[0]): Promise<{ outputs: Properties }> {
    const inputs = call.news as unknown as ReleaseInputs;
    if (call.preview) {
      return { outputs: preview(call.news) };
    }
    const outputs = await this.apply("upgrade", call, inputs, call.news, call.id);
    return { outputs };
  }

  async delete(call: Parameters<StandInResource["delete"]>[0]): Promise<void> {
    const inputs = withZeros({ ...call.outputs, ...call.inputs }) as unknown as ReleaseInputs;
    call.progress(`helm uninstall ${inputs.name}`);
    await this.helm(call, inputs, uninstallArguments(inputs));
  }

  /**
   * A failure reaches the state, and the error hooks, only if Helm has recorded a revision for it.
   */
  private async apply(
    verb: "install" | "upgrade",
    call: OperationCall,
    inputs: ReleaseInputs,
    declared: Properties,
    id: string,
  ): Promise<Properties> {
    const { namespace, name } = inputs;
    const api = this.cluster().api();
    const before = await newestRelease(api, namespace, name);
    call.progress(`helm ${verb} ${name}`);
    let failure: Error | undefined;
    try {
      const args = applyArguments(verb, inputs);
      await this.helm(call, inputs, args, JSON.stringify(inputs.values));
    } catch (error) {
      failure = error as Error;
    }
    const after =
      failure === undefined ? await newestRelease(api, namespace, name) : await this.left(inputs);
    if (after === undefined || after.version === before?.version) {
      throw failure ?? new Error(`helm succeeded, but release ${id} does not exist`);
    }
    const outputs = { ...declared, ...liveOutputs(after, {}), __inputs: secret(declared) };
    if (failure !== undefined) {
      const reason = failure.message;
      const message = `Helm release "${id}" failed to initialize completely: ${reason}`;
      const reasons = [reason];
      throw new InitFailedError(message, {
        id,
        inputs: declared,
        outputs,
        reasons,
      });
    }
    return outputs;
  }

  /** What a failed run has left; undefined if that cannot be determined. */
  private async left({ namespace, name }: ReleaseInputs): Promise<StoredRelease | undefined> {
    try {
      return await newestRelease(this.cluster().api(), namespace, name);
    } catch {
      return undefined;
    }
  }

  private helm(
    { signal }: OperationCall,
    inputs: ReleaseInputs,
    args: readonly string[],
    stdin = "",
  ): Promise<string> {
    const clusterFlags = this.cluster().helmFlags();
    // Twice the timeout, since atomic waits again during the rollback.
    const limitSeconds = 2 * timeoutSeconds(inputs) + 60;
    return runHelm({ args, clusterFlags, stdin, signal, limitSeconds });
  }
}

/** The original computes a JSON patch, for which a null differs from an absent value. */
const withVisibleNulls = (values: unknown): unknown =>
  JSON.parse(JSON.stringify(values, (_, inner: unknown) => (inner === null ? "\0null" : inner)));
