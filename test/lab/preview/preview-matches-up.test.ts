/**
 * A preview shows what `up` does: for random changes of the inventory, of the machines, and of both
 * at once, the engine executes the steps that were shown, and each resource names the cause.
 * CROFT_TEST_SEED chooses the changes, and CROFT_LAB_STACK another stack.
 *
 * Not proved here: hosts that are added or removed, which cluster/worker-join-leave covers, and
 * machines that change between preview and update.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { seedOr } from "../../support/seed";
import { randomDrifts } from "../support/drifts";
import { Random } from "../support/random";
import { redeclared } from "../support/redeclared";
import { tamper } from "../support/round";
import { LabSite } from "../support/site";
import { lineOf } from "../support/steps";

const stack = process.env["CROFT_LAB_STACK"] ?? "lab";
const random = new Random(seedOr(1));
const inventory = `stacks/${stack}.yaml`;
const before = readFileSync(inventory, "utf8");

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open(stack);
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.up();
});

test.each(Array.from({ length: 8 }, (_, i) => i + 1))(
  "up does what the preview showed: round %i",
  async () => {
    const declaration = random.next(4) > 0 ? redeclared(before, random) : before;
    const isApplied = isDeepStrictEqual(parse(declaration), parse(readFileSync(inventory, "utf8")));
    const drifts =
      random.next(4) > 0 || isApplied ? randomDrifts(await site.resources(), 5, random) : [];
    writeFileSync(inventory, declaration);
    await tamper(site, drifts);

    const { steps, remarks } = await site.previewWithRemarks();
    // Every round changes something. Two empty lists would agree too.
    expect(steps).not.toEqual([]);
    const silent = steps.filter(
      ({ op, kind, name }) =>
        op === "update" &&
        kind.startsWith("croft:") &&
        !remarks.some((remark) => remark.kind === kind && remark.name === name),
    );
    expect(silent.map(lineOf)).toEqual([]);
    expect((await site.up()).map(lineOf)).toEqual(steps.map(lineOf));
    expect((await site.preview()).map(lineOf)).toEqual([]);
  },
);

test("a resource with both changes names both causes", async () => {
  writeFileSync(inventory, `${before}\ntimeServers: [192.0.2.123]\n`);
  await site.on("gate", "chmod 0600 /etc/chrony/chrony.conf");
  const { remarks } = await site.previewWithRemarks();
  const ofFiles = remarks.filter(({ kind, name }) => kind.endsWith(":Files") && name === "gate");
  expect(ofFiles.map(({ text }) => text).sort()).toEqual([
    'the declaration has changed: files["/etc/chrony/chrony.conf"].content',
    'the machine has drifted: files["/etc/chrony/chrony.conf"].mode',
  ]);
});
