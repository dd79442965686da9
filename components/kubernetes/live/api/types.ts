/** Objects as the API returns them, derived from the types of @pulumi/kubernetes. */
import type { meta } from "@pulumi/kubernetes/types/output";

export type { coordination, core, networking } from "@pulumi/kubernetes/types/output";

/** The package declares every field as present, but the API leaves out the empty ones. */
type Sparse<T> = T extends readonly (infer Item)[]
  ? readonly Sparse<Item>[]
  : T extends object
    ? string extends keyof T
      ? Readonly<T>
      : { readonly [Field in keyof T]?: Sparse<T[Field]> }
    : T;

/** @typeParam Present the fields that the API always fills in */
export type FromApi<T, Present extends keyof T = never> = Sparse<T> & {
  readonly [Field in Present]: Sparse<T[Field]>;
};

export type Metadata<Present extends keyof meta.v1.ObjectMeta = "name"> = FromApi<
  meta.v1.ObjectMeta,
  Present
>;

export interface EndpointSlice {
  readonly metadata: Metadata;
  readonly endpoints?: readonly { addresses: readonly string[]; nodeName?: string }[] | null;
}
