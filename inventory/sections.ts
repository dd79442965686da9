import type { z } from "zod";

/** A layer's part of the inventory. */
export interface Section<Schema extends z.ZodType = z.ZodType, Facts = unknown> {
  readonly name: string;
  /** Its fields, each with a description, an example, its default and its own validation. */
  readonly schema: Schema;
  /** Its value in the `Site`. Undefined if the site does not have this layer. */
  facts(section: z.output<Schema>): Facts;
}

/** @param facts only where the `Site` has another shape than the inventory */
export function section<Schema extends z.ZodType, Facts = z.output<Schema>>(
  name: string,
  schema: Schema,
  facts = (value: z.output<Schema>) => value as Facts,
): Section<Schema, Facts> {
  return { name, schema, facts };
}

/**
 * The sections by name. Each layer adds its own in its schema.ts, with `declare module`, so that
 * the types of the inventory and of the `Site` follow from the layers without importing them.
 */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface Sections {}

export type SectionSchemas = { [Name in keyof Sections]: Sections[Name]["schema"] };

type FactsOf<Name extends keyof Sections> = ReturnType<Sections[Name]["facts"]>;

type OptionalName = {
  [Name in keyof Sections]: undefined extends FactsOf<Name> ? Name : never;
}[keyof Sections];

/** The value of each section in the `Site`. */
export type SectionFacts = {
  readonly [Name in Exclude<keyof Sections, OptionalName>]: FactsOf<Name>;
} & { readonly [Name in OptionalName]?: NonNullable<FactsOf<Name>> };
