/** The lines of a run. applications/failures has the events of the real engine. */
import type { EngineEvent } from "@pulumi/pulumi/automation";
import { expect, test } from "vitest";
import { RunLines } from "#commands/engine/summary/run-lines";
import { loadDescribers } from "#components/site/describers";
import { about, step } from "./events";

const type = "croft:releases:Releases$croft:releases:ReleaseCheck";
const check = step(
  type,
  "releases-wiki",
  { release: "wiki", revision: "1" },
  { release: "wiki", revision: "2" },
);
const unchanged = step(type, "releases-git", { release: "git" }, { release: "git" });
const endOf = ({ resourcePreEvent }: typeof check) => ({ resOutputsEvent: resourcePreEvent });
const status = (text: string) => ({
  diagnosticEvent: { ...about(check, text).diagnosticEvent, ephemeral: true },
});

function runWith(shown: string[] = []) {
  const run = new RunLines(loadDescribers, new Set(shown));
  const at = async (second: number, ...events: object[]) => {
    const lines: string[] = [];
    for (const event of events) lines.push(...(await run.linesOf(event as EngineEvent, second)));
    return [...lines, ...run.progressLines(second)];
  };
  return { run, at };
}

test("only a step that changes something has a line, when it has succeeded", async () => {
  const { at } = runWith();
  expect(await at(0, unchanged, endOf(unchanged), check, status("checking"))).toEqual([]);
  expect(await at(1, endOf(check))).toEqual(["~ release wiki: check that wiki works"]);
  expect(await at(2, check, { resOpFailedEvent: check.resourcePreEvent })).toEqual([]);
  expect(await at(60)).toEqual([]);
});

test("a long step reports what is new, and otherwise twice a minute", async () => {
  const { run, at } = runWith();
  expect(await at(0, check, status("table 1 of 8"))).toEqual([]);
  expect(await at(5)).toEqual(["  release wiki, 5 s: table 1 of 8"]);
  expect(await at(20, status("table 2 of 8"))).toEqual([]);
  expect(run.statusLine(21)).toBe("release wiki, 21 s: table 2 of 8");
  expect(await at(35)).toEqual(["  release wiki, 35 s: table 2 of 8"]);
  expect(await at(40, status("indexing"))).toEqual(["  release wiki, 40 s: indexing"]);
  expect(await at(42, endOf(check))).toEqual(["~ release wiki: check that wiki works (42 s)"]);
});

test("a warning is shown once, and not after the preview has shown it", async () => {
  const { at } = runWith(["warning: old"]);
  const warnings = ["old", "new", "new"].map((text) => about(check, text, "warning"));
  expect(await at(0, ...warnings, about(check, "broken\n  log", "error"))).toEqual([
    "warning: new",
    "error: releases-wiki: broken",
    "  log",
  ]);
});
