/** Every mistake we thought of, with exactly the faults that are reported for it. */
import { describe, expect, test } from "vitest";
import { pathText, renderFault } from "../../inventory/fault";
import { inventories } from "../support/stacks";
import { subjects } from "./faults/all";
import { base, faultsOf } from "./support/base";
import { answerTo, chartAt, reportedFor, textOf, warningsOf } from "./support/cases";
import { mutated, mutationsOf } from "./support/mutations";

/** What a message takes from the schema: an example, a section's fields, the choices or a range. */
const fromSchema =
  /(?<=like )`.*?`|(?<=one like |must be one of |must be from ).*?(?=, or remove|$)|(?<=and \} )\(.*\)/;

/** What differs from place to place besides: the slip itself, the word that was meant, other hosts and numbers. */
const incidental = /^".*?"|(?<=did you mean |hosts\.)[\w-]+|\d+/g;

/**
 * Each answer's wording once, with the kinds of slip that cause it and the first such answer in full. Then, for each field,
 * what the wordings take from the schema, and whether they offer to remove it.
 */
function slips(): string[] {
  const wordings = new Map<string, { kinds: Set<string>; first: string[] }>();
  const fields = new Map<string, Set<string>>();
  for (const mutation of inventories.flatMap(mutationsOf)) {
    const { stack, kind, path, meant } = mutation;
    const reported = answerTo(mutated([mutation]));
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

test("the base inventory has no faults", () => {
  expect(faultsOf(base, { chartAt })).toEqual([]);
});

describe.each(subjects)("$subject", ({ cases }) => {
  test.each(cases)("$title", (faultCase) => {
    expect(reportedFor(faultCase)).toEqual(faultCase.faults);
    if (faultCase.faults.length === 0)
      expect(warningsOf(textOf(faultCase))).toEqual(faultCase.warnings ?? []);
  });
});

// People review the wording as text: `npx vitest run -u` writes the file, and git shows what has changed.
test("typing mistakes, one for each wording", async () => {
  await expect(`${slips().join("\n\n")}\n`).toMatchFileSnapshot("../golden/inventory/slips.txt");
}, 600_000);
