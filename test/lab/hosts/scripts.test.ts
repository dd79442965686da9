/**
 * A class's package, and a script that uses it, from their first run to their removal, on a site of
 * one host.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { inventoryOf, raiseOwnSite } from "../support/own-site";
import { LabSite } from "../support/site";
import type { Step } from "../support/steps";

const stack = "scripted";
const roles = { one: [] };

let site: LabSite;
beforeAll(async () => {
  site = await raiseOwnSite(stack, roles);
});
afterAll(() => LabSite.remove(stack));

const commands = (steps: readonly Step[]) =>
  steps.filter(({ kind }) => kind.startsWith("command:")).map(({ op, name }) => `${op} ${name}`);

test("a script runs once, as a unit, after the packages of its class", async () => {
  const classes = { box: { architecture: "amd64", packages: ["tree"] } };
  const note = {
    classes: ["box"],
    create: "tree --version\ngrep -q 'croft-.*service' /proc/self/cgroup\necho made >>/root/ran\n",
    delete: "echo removed >>/root/ran",
  };
  LabSite.declare(stack, inventoryOf(stack, roles, { classes, scripts: { note } }));
  expect(commands(await site.up())).toEqual(["create note@one"]);
  expect(await site.on("one", "cat /root/ran")).toBe("made\n");
  expect(await site.preview()).toEqual([]);
});

test("without its lines it is undone, and nothing of it stays", async () => {
  LabSite.declare(stack, inventoryOf(stack, roles));
  expect(commands(await site.up())).toEqual(["delete note@one"]);
  const left = "cat /root/ran; find /var/lib/croft/scripts /var/lib/croft/on-removal -mindepth 1";
  expect(await site.on("one", left)).toBe("made\nremoved\n");
  expect(await site.preview()).toEqual([]);
});
