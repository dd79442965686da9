import * as pulumi from "@pulumi/pulumi";

/** Each input of a kind as the Pulumi program passes it: plain or as an output. */
export type InputsOf<I> = { readonly [K in keyof I]: pulumi.Input<I[K]> };

/**
 * Base of the resource classes of this provider. `I` is the same interface the kind works on, so
 * that the Pulumi program and the provider cannot disagree about a name.
 */
export abstract class KindResource<I extends object> extends pulumi.CustomResource {
  protected constructor(
    type: string,
    name: string,
    inputs: InputsOf<I>,
    opts: pulumi.CustomResourceOptions = {},
    outputs: readonly string[] = [],
  ) {
    // A property that is not among the inputs must be declared as undefined to become an output of
    // the object.
    const declared = Object.fromEntries(outputs.map((output) => [output, undefined]));
    super(type, name, { ...declared, ...inputs } as pulumi.Inputs, opts);
  }
}

/** A resource class whose caller declares all inputs of the kind but `K`. */
interface KindClass<I extends object, K extends keyof I> {
  readonly type: string;
  new (
    name: string,
    inputs: InputsOf<Omit<I, K>>,
    opts?: pulumi.CustomResourceOptions,
  ): KindResource<I>;
}

/**
 * The class that most kinds need, to be extended.
 * @param type token, `croft:<module>:<Class>`
 * @param settled inputs that are always declared like this, since only a read finds anything else
 * @param outputs properties that are not inputs
 */
export function kindResource<I extends object>(type: string): KindClass<I, never>;
export function kindResource<I extends object, K extends keyof I>(
  type: string,
  settled: Pick<I, K>,
  outputs?: readonly string[],
): KindClass<I, K>;
export function kindResource<I extends object, K extends keyof I>(
  type: string,
  settled?: Pick<I, K>,
  outputs?: readonly string[],
): KindClass<I, K> {
  return class extends KindResource<I> {
    static readonly type = type;
    constructor(name: string, inputs: InputsOf<Omit<I, K>>, opts?: pulumi.CustomResourceOptions) {
      super(type, name, { ...settled, ...inputs } as InputsOf<I>, opts, outputs);
    }
  };
}

/**
 * For a `silent` input that repeats how hosts are reached, in a resource that each release has.
 * Pulumi prints every input of a new resource, and only a secret takes a single line. A command
 * that reads the state without its secrets cannot use it.
 */
export const collapsed = <T>(value: T) => pulumi.secret(value) as pulumi.Output<T>;
