import { execFileSync } from "node:child_process";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { layers } from "../../components/layers";
import { renderFault } from "../../inventory/fault";
import { InventoryError } from "../../inventory/inventory-error";
import { loadSite, type SiteFiles } from "../../inventory/load";
import { base, hostKey } from "./support/base";

const root = resolve(__dirname, "../..");
let project: string;

beforeAll(() => {
  project = mkdtempSync(join(tmpdir(), "croft-inventory-"));
  mkdirSync(join(project, "charts", "visits"), { recursive: true });
  writeFileSync(join(project, "charts", "visits", "Chart.yaml"), "name: visits\n");
  writeFileSync(join(project, "charts", "wiki-1.0.tgz"), "");
  symlinkSync("round", join(project, "charts", "round"));
  writeFileSync(join(project, "site.yaml"), base);
});

afterAll(() => rmSync(project, { recursive: true }));

function errorOf(files: SiteFiles): InventoryError {
  try {
    loadSite(layers, files);
  } catch (error) {
    if (error instanceof InventoryError) return error;
    throw error;
  }
  throw new Error("no fault was found");
}

test("files and charts are found relative to the project's folder", () => {
  expect(loadSite(layers, { inventory: "site.yaml", project }).name).toBe("home");
});

test("charts must exist", () => {
  rmSync(join(project, "charts", "wiki-1.0.tgz"));
  rmSync(join(project, "charts", "visits", "Chart.yaml"));
  expect(errorOf({ inventory: "site.yaml", project }).faults.map(renderFault)).toEqual([
    "site.yaml:64:5 releases.visits.chart: charts/visits is not a chart; write the path of a folder with a Chart.yaml or with manifests, or of a .tgz file",
    "site.yaml:69:5 releases.wiki.chart: charts/wiki-1.0.tgz does not exist; write a chart's path relative to the project",
  ]);
});

test.each([
  [{ inventory: "gone.yaml" }, "gone.yaml:1:1: the file does not exist; check croft:inventory"],
  [{ inventory: "charts" }, "charts:1:1: the file cannot be read (EISDIR); check croft:inventory"],
  [
    { inventory: "site.yaml", overlay: "gone.yaml" },
    "gone.yaml:1:1: the file does not exist; check CROFT_OVERLAY",
  ],
])("a file that cannot be read is a fault: %j", (files, fault) => {
  expect(errorOf({ ...files, project }).faults.map(renderFault)).toEqual([fault]);
});

// Broken by: reading anything that has the name. Reading a pipe would block forever.
test("a pipe is refused", () => {
  const pipe = join(project, "pipe.yaml");
  execFileSync("mkfifo", [pipe]);
  expect(errorOf({ inventory: "pipe.yaml", project }).faults.map(renderFault)).toEqual([
    "pipe.yaml:1:1: the file is a pipe or a device; name a regular file",
  ]);
});

// Broken by: passing on the file system's error, which names no place in the inventory.
test.each([
  ["a symlink to itself", "charts/round"],
  ["a name too long for a file", `charts/${"x".repeat(300)}`],
])("a chart at %s is a fault", (_, chart) => {
  const text = base.replace("chart: charts/wiki-1.0.tgz", `chart: ${chart}`);
  writeFileSync(join(project, "chart.yaml"), text);
  const found = errorOf({ inventory: "chart.yaml", project }).faults;
  expect(found.find(({ path }) => path === "releases.wiki.chart")?.reason).toMatch(
    /^.+ cannot be read; write a chart's path relative to the project$/,
  );
});

test("Pulumi prints the error without a stack trace, with one line per fault", () => {
  const error = errorOf({ inventory: "gone.yaml", project });
  expect(pulumi.RunError.isInstance(error)).toBe(true);
  expect(error.message).toBe(
    "The inventory has 1 fault; nothing was changed.\n" +
      "  gone.yaml:1:1: the file does not exist; check croft:inventory",
  );
});

/**
 * The inventories that come with the project. They lack host keys, which only the machines' owners
 * know.
 */
const stacks = readdirSync(join(root, "stacks")).filter((file) => file.endsWith(".yaml"));

test("the project's inventories are found", () => {
  expect(stacks).toEqual(expect.arrayContaining(["lab.yaml", "optiplex.yaml", "pi.yaml"]));
});

test.each(stacks)("stacks/%s lacks only the host keys", (file) => {
  const inventory = join("stacks", file);
  const hosts = Object.keys(hostsOf(inventory));
  const faults = errorOf({ inventory, project: root }).faults;
  expect(faults.map(({ path }) => path).sort()).toEqual(
    hosts.map((name) => `hosts.${name}.hostKey`).sort(),
  );
});

test.each(stacks)("stacks/%s has no faults once an overlay adds the host keys", (file) => {
  const inventory = join("stacks", file);
  const overlay = join(project, `overlay-${file}`);
  const names = Object.keys(hostsOf(inventory));
  const keys = names.map((name, index) => [
    name,
    { hostKey: hostKey(String.fromCharCode(65 + index)) },
  ]);
  writeFileSync(overlay, stringify({ hosts: Object.fromEntries(keys) }));
  expect(
    loadSite(layers, { inventory, overlay, project: root }).hosts.map(({ name }) => name),
  ).toEqual([...names].sort());
});

function hostsOf(inventory: string): Record<string, unknown> {
  const text = readFileSync(join(root, inventory), "utf8");
  return (parse(text) as { hosts: Record<string, unknown> }).hosts;
}
