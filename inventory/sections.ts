import type { z } from "zod";

/** A layer's part of the inventory, which has the layer's name. */
export interface Section<Schema extends z.ZodType, Facts> {
  /** Its fields, each with a description, an example and the validation of its own value. */
  readonly schema: Schema;
  /** Its value in the `Site`: normalised, with defaults filled in. Undefined if the site does not have this layer. */
  readonly facts: (section: z.output<Schema>) => Facts;
}

/** Lets the compiler see both types. */
export function section<Schema extends z.ZodType, Facts>(
  schema: Schema,
  facts: (section: z.output<Schema>) => Facts,
): Section<Schema, Facts> {
  return { schema, facts };
}

/** Sections by name. */
export type Sections = Readonly<
  Record<string, { readonly schema: z.ZodType; readonly facts: (section: never) => unknown }>
>;

type Optional<All extends Sections> = {
  [Name in keyof All]: undefined extends ReturnType<All[Name]["facts"]> ? Name : never;
}[keyof All];

/** The value of each section in the `Site`. */
export type SectionFacts<All extends Sections> = {
  readonly [Name in Exclude<keyof All, Optional<All>>]: ReturnType<All[Name]["facts"]>;
} & { readonly [Name in Optional<All>]?: Exclude<ReturnType<All[Name]["facts"]>, undefined> };

/** The sections' schemas, by name. */
export function sectionSchemas<All extends Sections>(sections: All) {
  const schemas = Object.entries(sections).map(([name, { schema }]) => [name, schema]);
  return Object.fromEntries(schemas) as { [Name in keyof All]: All[Name]["schema"] };
}

/** @param inventory one that these schemas have accepted */
export function sectionFacts<All extends Sections>(
  sections: All,
  inventory: Readonly<Record<string, unknown>>,
): SectionFacts<All> {
  const facts = Object.entries(sections).map(([name, { facts }]) => [
    name,
    facts(inventory[name] as never),
  ]);
  return Object.fromEntries(facts.filter(([, its]) => its !== undefined)) as SectionFacts<All>;
}
