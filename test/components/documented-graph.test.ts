/** Not proved here: the arrows of builds, scripts and metrics-server, which no example has. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Recording } from "../support/record";
import { inventories, recordingOf, stackDocument } from "../support/stacks";

type Arrow = readonly [from: string, to: string];

const drawn = [
  ...readFileSync("docs/developers/architecture.md", "utf8").matchAll(
    /^ +(\w+)(?:\[.*\])? --> (\w+)/gm,
  ),
].map(([, from, to]): Arrow => [from!, to!]);

/** Between the components that the Datacentre creates, by the last part of their types. */
function arrowsOf({ resources }: Recording): Arrow[] {
  const byLabel = new Map(resources.map((found) => [`${found.type} ${found.name}`, found]));
  const layerOf = (label: string): string => {
    const { type, parent } = byLabel.get(label)!;
    return parent.startsWith("croft:index:") ? type.split(":").at(-1)! : layerOf(parent);
  };
  return [...byLabel]
    .filter(([, { type }]) => !type.startsWith("pulumi:providers:"))
    .flatMap(([label, { dependsOn }]) =>
      dependsOn.map((needed): Arrow => [layerOf(needed), layerOf(label)]),
    )
    .filter(([from, to]) => from !== to);
}

const leadsTo = (from: string, to: string): boolean =>
  drawn.some(([start, next]) => start === from && (next === to || leadsTo(next, to)));

test("docs/developers/architecture.md draws the dependencies between the layers, and no others", async () => {
  const real: Arrow[] = [];
  for (const stack of inventories) real.push(...arrowsOf(await recordingOf(stackDocument(stack))));
  const texts = new Set(real.map(String));
  const layers = new Set(real.flat());

  expect(real.filter(([from, to]) => !leadsTo(from, to))).toEqual([]);
  const checked = drawn.filter((arrow) => arrow.every((layer) => layers.has(layer)));
  expect(checked.filter((arrow) => !texts.has(String(arrow)))).toEqual([]);
  expect(checked.length).toBeGreaterThan(20);
}, 120_000);
