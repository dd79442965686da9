/**
 * Following a message's advice removes the fault, and causes none that was not reported at first. Each fault of a case is
 * followed separately, in each way that it offers. This does not prove that the result is what the user meant.
 */
import { describe, expect, test } from "vitest";
import type { Fault } from "../../inventory/fault";
import { subjects } from "./faults/all";
import { waysOf } from "./support/advice";
import { answerTo, textOf } from "./support/cases";

/** Advice whose text does not determine an edit. All other advice has to be understood by `waysOf`. */
const exempt = {
  "its example has shortened values": /hostKey: \.\.\./,
  "the file is no inventory yet":
    /^the file is empty|every other section|the limit is|flatten it|begin with %/,
  "it is about saving the file": /save (it|the file)/,
  "it is a command that leaves the file alone": /; run "npx croft lock"/,
  "only the owner knows what the lines were to say":
    /^not valid YAML|`name: value` begins|is not `name: value`|keep one of the two|indent all that belongs|the next line is read/,
};

/** Cases in which one way rightly leads to another message, by title. */
const leadingOn: Readonly<Record<string, RegExp>> = {
  // To take the role storage from a host is a decision about its disks too.
  "a host that contradicts its class's roles, on which other things stand":
    /own class" leads to hosts.den.disks/,
  // A folder of the host ties the container to one worker.
  "invalid volumes": /if \/a is the folder of the host" leads to releases.app.host/,
  // The first answer names the shared address too, in other words.
  "two hosts at one address, of which the mesh would find one":
    /write 22" leads to hosts.den.address/,
};

/** Without its line, which an edit may move, and its advice, which may depend on the rest. */
const named = ({ path, reason }: Fault) =>
  `${path.replace(/\[\d+\]$/, "")}: ${reason.split("; ")[0]}`;

function failuresOf(text: string): string[] {
  const first = answerTo(text);
  return first.flatMap((fault) => {
    const others = first.filter((other) => other !== fault).map(named);
    return waysOf(text, fault).flatMap(({ advice, texts }) => {
      if (texts.length === 0)
        return isExempt(text, fault) ? [] : [`${named(fault)}: "${advice}" is not understood`];
      const left = texts.map((text) =>
        answerTo(text)
          .map(named)
          .filter((message) => !others.includes(message)),
      );
      return left.some(({ length }) => length === 0)
        ? []
        : [`${named(fault)}: "${advice}" leads to ${left[0]!.join(" and ")}`];
    });
  });
}

function isExempt(text: string, fault: Fault): boolean {
  return (
    Object.values(exempt).some((pattern) => pattern.test(fault.reason)) &&
    waysOf(text, fault).every(({ texts }) => texts.length === 0)
  );
}

describe.each(subjects)("$subject", ({ cases }) => {
  const followed = cases.filter((faultCase) =>
    answerTo(textOf(faultCase)).some((fault) => !isExempt(textOf(faultCase), fault)),
  );
  test.each(followed)("$title", (faultCase) => {
    const known = leadingOn[faultCase.title];
    expect(failuresOf(textOf(faultCase))).toEqual(known ? [expect.stringMatching(known)] : []);
  });
});
