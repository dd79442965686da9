/** Generated mistakes: every slip at every place of the project's own inventories is refused at its place. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { layers } from "../../components/layers";
import { type Path, pathText } from "../../inventory/fault";
import { InventoryError } from "../../inventory/inventory-error";
import { readSite } from "../../inventory/read";
import { inventories } from "../support/stacks";
import { faultsOf } from "./support/base";
import { type Mutation, mutated, mutationsOf, stackText } from "./support/mutations";

/** An inventory's faults, with their places. */
function faults(text: string) {
  try {
    readSite(layers, { inventory: { file: "site.yaml", text } });
    return [];
  } catch (error) {
    if (!(error instanceof InventoryError)) throw error;
    return error.faults;
  }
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
      const found = faults(wrong);
      const lines = wrong.split("\n");
      const { at } = mutation;
      const own = at && found.find(({ path }) => concerns(path, at));
      const key = at?.at(-1);
      // The reported line is the one a person has to look at: it has the key, or, if that was left out, the key of the
      // section that lacks it.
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
        const paths = faults(mutated([mutation, other])).map(({ path }) => path);
        for (const { at } of [mutation, other])
          expect(paths.some((path) => concerns(path, at!))).toBe(true);
      }),
      { numRuns: 60, seed: 20261121 },
    );
  });
});
