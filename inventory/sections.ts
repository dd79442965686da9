import type { z } from "zod";

/** A layer's part of the inventory, which has the layer's name. */
export interface Section<Words extends z.ZodType, Facts> {
  /** Its fields, each with a description and an example; what is wrong with one value by itself. */
  readonly words: Words;
  /** What the site has under the same name: defaults filled in, one spelling of everything. Undefined if the site has no such layer. */
  readonly facts: (section: z.output<Words>) => Facts;
}

/** Lets the compiler see both types. */
export function section<Words extends z.ZodType, Facts>(
  words: Words,
  facts: (section: z.output<Words>) => Facts,
): Section<Words, Facts> {
  return { words, facts };
}

/** Sections by name. */
export type Sections = Readonly<
  Record<string, { readonly words: z.ZodType; readonly facts: (section: never) => unknown }>
>;

type Optional<All extends Sections> = {
  [Name in keyof All]: undefined extends ReturnType<All[Name]["facts"]> ? Name : never;
}[keyof All];

/** What a site has of each section. */
export type SectionFacts<All extends Sections> = {
  readonly [Name in Exclude<keyof All, Optional<All>>]: ReturnType<All[Name]["facts"]>;
} & { readonly [Name in Optional<All>]?: Exclude<ReturnType<All[Name]["facts"]>, undefined> };

/** The sections' schemas, by name. */
export function sectionSchemas<All extends Sections>(sections: All) {
  const words = Object.entries(sections).map(([name, { words }]) => [name, words]);
  return Object.fromEntries(words) as { [Name in keyof All]: All[Name]["words"] };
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
