/**
 * Generated mistakes: every slip at every place of the project's own inventories is refused at its
 * place.
 */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Path, pathText, renderFault } from "../../inventory/fault";
import { inventories } from "../support/stacks";
import { faultsOf } from "./support/base";
import { examined } from "./support/cases";
import { type Mutation, mutated, mutationsOf, stackText } from "./support/mutations";

const answers = new Map<string, ReturnType<typeof examined>>();

/** Several tests ask about each mistake, and validating it takes most of their time. */
function answerOnce(text: string) {
  if (!answers.has(text)) answers.set(text, examined(text));
  return answers.get(text)!;
}

/** Whether a fault's path is the mistake's, or one below it. */
function concerns(fault: string, at: Path): boolean {
  const own = pathText(at);
  return fault === own || fault.startsWith(`${own}.`) || fault.startsWith(`${own}[`);
}

const title = ({ kind, path }: Mutation) => `${pathText(path)} ${kind}`;

describe.each(inventories)("%s", (stack) => {
  const all = mutationsOf(stack);
  const text = stackText(stack);

  test("has no faults, so only the mistake is refused", () => {
    expect(faultsOf(text)).toEqual([]);
  });

  test("there are more than 200 mistakes, all different", () => {
    expect(all.length).toBeGreaterThan(200);
    expect(new Set(all.map(title)).size).toBe(all.length);
  });

  test("each mistake is refused at its own place, with advice", () => {
    const silent: string[] = [];
    for (const mutation of all) {
      const wrong = mutated([mutation]);
      const found = answerOnce(wrong).faults;
      const lines = wrong.split("\n");
      const { at } = mutation;
      const own = at && found.find(({ path }) => concerns(path, at));
      const key = at?.at(-1);
      // The reported line is the one a person has to look at: it has the key, or, if that was left
      // out, the key of the section that lacks it.
      const line = own && (lines[own.line - 1] ?? "");
      const place =
        mutation.kind === "left out" ||
        (typeof key === "number" ? /^ *- /.test(line ?? "") : line?.includes(`${key}:`));
      if (found.length === 0 || (at !== undefined && (own === undefined || !place)))
        silent.push(`${title(mutation)}: ${found.map(({ path }) => path).join(" ")}`);
      for (const { reason } of found)
        if (!/;|\bmust be\b/.test(reason)) silent.push(`${title(mutation)}: says only ${reason}`);
    }
    expect(silent).toEqual([]);
  });

  // Broken by: stopping at the first fault, or letting one fault hide an unrelated one.
  test("two mistakes at different places are both reported", () => {
    const visible = all.filter(({ kind }) => kind === "misspelt" || kind.startsWith("too "));
    const pair = fc
      .tuple(fc.constantFrom(...visible), fc.constantFrom(...visible))
      .filter(([mutation, other]) => {
        const [a, b] = [pathText(mutation.path), pathText(other.path)];
        return a !== b && !b.startsWith(a) && !a.startsWith(b);
      });
    fc.assert(
      fc.property(pair, ([mutation, other]) => {
        const paths = examined(mutated([mutation, other])).faults.map(({ path }) => path);
        for (const { at } of [mutation, other])
          expect(paths.some((path) => concerns(path, at!))).toBe(true);
      }),
      { numRuns: 60, seed: 20261121 },
    );
  });
});

/** What a message takes from the schema: an example, a section's fields, the choices or a range. */
const fromSchema =
  /(?<=like )`.*?`|(?<=one like |must be one of |must be from ).*?(?=, or remove|$)|(?<=and \} )\(.*\)/;

/**
 * What differs from place to place besides: the slip itself, the word that was meant, other hosts
 * and numbers.
 */
const incidental = /^".*?"|(?<=did you mean |hosts\.)[\w-]+|\d+/g;

/**
 * Each answer's wording once, with the kinds of slip that cause it and the first such answer in
 * full. Then, for each field, what the wordings take from the schema, and whether they offer to
 * remove it.
 */
function slips(): string[] {
  const wordings = new Map<string, { kinds: Set<string>; first: string[] }>();
  const fields = new Map<string, Set<string>>();
  for (const mutation of inventories.flatMap(mutationsOf)) {
    const { stack, kind, path, meant } = mutation;
    const { faults, warnings } = answerOnce(mutated([mutation]));
    const reported = [...faults, ...warnings];
    const reasons = reported.map(({ reason }) => reason);
    if (meant) expect.soft(reasons.join(), pathText(path)).toContain(`did you mean ${meant}?`);

    const wording = reasons
      .map((reason) => reason.replace(fromSchema, "").replace(incidental, ""))
      .join();
    const first = reported.map((fault) => renderFault({ ...fault, file: `${stack}.yaml` }));
    if (!wordings.has(wording)) wordings.set(wording, { kinds: new Set(), first });
    wordings.get(wording)!.kinds.add(kind);

    const field = pathText(path).replace(
      /(?<=^(hosts|classes|peers|releases)\.)[\w-]+|(?<=\[)\d+/g,
      "*",
    );
    const taken = fields.get(field) ?? new Set();
    for (const reason of reasons) {
      const [part] = fromSchema.exec(reason) ?? [];
      // Further examples differ only in the site's addresses and classes.
      const isFurther =
        part?.startsWith("`") && [...taken].some((phrase) => phrase.startsWith("`"));
      if (part && !isFurther) taken.add(part);
      if (reason.endsWith("or remove the line")) taken.add("removable");
    }
    if (taken.size > 0) fields.set(field, taken);
  }
  return [
    ...[...wordings.values()].map(({ kinds, first }) =>
      [`-- ${[...kinds].join(", ")}`, ...first].join("\n"),
    ),
    [...fields]
      .map(([field, taken]) => `${field}: ${[...taken].join(" | ")}`)
      .sort()
      .join("\n"),
  ];
}

// People review the wording as text: `npx vitest run -u` writes the file, and git shows what has
// changed.
test("typing mistakes, one for each wording", async () => {
  await expect(`${slips().join("\n\n")}\n`).toMatchFileSnapshot("../golden/inventory/slips.txt");
}, 600_000);
