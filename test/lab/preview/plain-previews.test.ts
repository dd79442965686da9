/**
 * What `pulumi preview` prints without `npx croft`: its warnings, and how long it is with `--diff`.
 * Deletions that destroy data need Ceph, and are shown with a made-up kind in
 * test/provider/effect-warnings.
 */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { rows } from "#provider/text";
import { chart, declarePlainSite, twoCharts } from "../support/plain-site";
import { LabSite } from "../support/site";

const stack = "prev";

let site: LabSite;
beforeAll(async () => {
  declarePlainSite(stack);
  site = await LabSite.raise(stack);
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(chart, { recursive: true });
});

async function printed(program: string, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await site.run(program, args);
  expect(code, stdout + stderr).toBe(0);
  // With `--diff`, warnings go there.
  return stdout + stderr;
}

function preview(edits: object, ...options: string[]): Promise<string> {
  declarePlainSite(stack, edits);
  return printed("pulumi", "preview", "--diff", "--color=never", "--non-interactive", ...options);
}

const effectsIn = (output: string) => (output.match(/(DESTROYS DATA|EXPOSES): .*/g) ?? []).sort();

/** What `--diff` prints of each resource, from its heading. */
const blocksOf = (output: string) => output.split(/^(?=.*: \((?:create|update|refresh|same)\)$)/m);

const risky = {
  "releases.wiki.page": { name: "wiki", port: 8080, from: "internet" },
  "releases.wiki.networkPolicy": { from: ["hello"] },
  "releases.hello.values.service": { type: "NodePort" },
  "releases.notes": undefined,
  "volumes.erase": ["notes/notes-data"],
  firewall: false,
};

const nodePort = "EXPOSES: open port 8080/TCP of Service hello at a node port (release hello)";

test("an unchanged site has no warning of an effect", async () =>
  expect(effectsIn(await preview({}, "--expect-no-changes"))).toEqual([]));

test("each effect is a warning, and `croft preview` has it once", async () => {
  const effects = [
    "DESTROYS DATA: erase the data of notes/notes-data",
    "EXPOSES: admit pods of the namespace hello (release wiki)",
    "EXPOSES: open home.example.org:443/tcp to the internet, for web apps",
    "EXPOSES: open home.example.org:80/tcp to the internet, for web apps",
    "EXPOSES: open one to connections from outside the mesh (host one)",
    nodePort,
    "EXPOSES: open two to connections from outside the mesh (host two)",
    `EXPOSES: publish https://wiki.${stack}.internal/ to the internet, without a login (release wiki)`,
    `EXPOSES: remove the login of https://wiki.${stack}.internal/ (release wiki)`,
  ];
  expect(effectsIn(await preview(risky))).toEqual(effects);
  const summary = await printed("node", "dist/program/croft.js", "preview", "--stack", stack);
  expect(effectsIn(summary)).toEqual(
    effects.map((text) => text.replace(/ \((host|release) \w+\)$/, "")),
  );
});

test("a run with `--target` warns only of its own steps", async () => {
  expect(effectsIn(await preview(risky, "--target", "**::releases-hello"))).toEqual([nodePort]);
});

test("two new charts are short enough to read, and show every value", async () => {
  const output = await preview(twoCharts(stack));
  const policies = blocksOf(output).filter((block) => /::policies-(db|shop)\]/.test(block));
  expect(policies).toHaveLength(2);
  expect(rows(policies.join("")).length).toBeLessThan(100);
  expect(rows(output).length).toBeLessThan(700);
  for (const value of ["first value", "17Gi", "second value", `shop.${stack}.internal`])
    expect(output).toContain(`"${value}"`);
});

test("one changed value shows that value, and no workload's status", async () => {
  await site.on(
    "workstation",
    `kubectl -n croft-web delete pod -l app.kubernetes.io/name=start-page &&
      kubectl -n croft-web rollout status deployment/start-page`,
  );
  const output = await preview({ "releases.hello.values.greeting": "hello two" });
  expect(output).toContain('"hello one" => "hello two"');
  expect(output).not.toMatch(/replicas|numberReady|resourceVersion/i);
});
