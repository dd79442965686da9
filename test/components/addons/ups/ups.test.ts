/**
 * Who shuts down when, and what the hosts get for it. What NUT makes of these files is shown in
 * test/lab/operation/ups.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse, stringify } from "yaml";
import { planOff } from "#commands/power/plan";
import { upsPasswordFaults } from "#components/addons/ups/validate";
import { layers } from "#components/layers";
import { planUps } from "#components/addons/ups/plan";
import { renderDriver, renderMonitor } from "#components/addons/ups/render-nut";
import { unitTexts } from "#components/addons/ups/render-scripts";
import { twinOverlay } from "#test/support/twin-overlay";
import { readSite } from "#inventory/read";
import { ancestors } from "#test/support/graph";
import { recordingOf, siteOf, stackDocument } from "#test/support/stacks";

const documentWith = (ups: object | undefined, stack = "optiplex") => ({
  ...stackDocument(stack),
  ups,
});
const planWith = (...args: Parameters<typeof documentWith>) =>
  planUps(siteOf(documentWith(...args)))!;
const namesIn = (stages: readonly (readonly { name: string }[])[]) =>
  stages.map((stage) => stage.map(({ name }) => name).join(" "));

test("the order is that of `power off`", () => {
  const site = siteOf(documentWith({ server: "ups@nas" }));
  const steps = planOff(site, site.hosts, true);
  const stages = steps.flatMap((step) => (step.act === "shut down" ? [step.hosts] : []));
  expect(namesIn(stages)).toEqual(["opti4 opti5 opti6", "opti1 opti2 opti3", "m93-edge m93-watch"]);
  expect(planUps(site)!.stages).toEqual(stages);
});

test("the UPS's host goes last, whatever its roles", () =>
  expect(namesIn(planWith({ host: "opti4" }).stages)).toEqual([
    "opti5 opti6",
    "opti1 opti2 opti3",
    "m93-edge m93-watch",
    "opti4",
  ]));

test("a rented server stays on", () => {
  const site = siteOf(documentWith({ server: "ups@nas" }, "towers"));
  const atHome = site.hosts.filter(({ facing }) => facing === "home");
  expect(atHome.length).toBe(site.hosts.length - 1);
  expect(planUps(site)!.hosts).toEqual(atHome);
});

test("hosts that the UPS does not power stay on, and then Ceph needs no flags", () => {
  expect(planWith({ host: "m93-watch" }).flagHolders).toEqual(["opti4", "opti5", "opti6"]);
  const { stages, flagHolders } = planWith({ host: "m93-watch", powers: ["opti1"] });
  expect([namesIn(stages), flagHolders]).toEqual([["opti1", "m93-watch"], []]);
});

test("the time of a shutdown follows the longest stop timeout", () => {
  expect(planWith({ host: "m93-watch" })).toMatchObject({
    shutdownSeconds: 315,
    neededSeconds: 435,
  });
  const releases = { slow: { image: "docker.io/library/mariadb:11.8.2", stopTimeout: "5m" } };
  const slow = siteOf({ ...documentWith({ host: "m93-watch" }), releases, backups: undefined });
  expect(planUps(slow)).toMatchObject({ shutdownSeconds: 495, neededSeconds: 615 });
});

test("docs/guides/ups.md has the figures of optiplex", () => {
  const { shutdownSeconds } = planUps(siteOf(stackDocument("optiplex")))!;
  expect(readFileSync("docs/guides/ups.md", "utf8")).toContain(
    `a shutdown takes up to ${shutdownSeconds} s`,
  );
});

test("the manual's options for CyberPower are accepted, and reach the driver", () => {
  const [, example] = /### CyberPower\s+```yaml([^`]+)/.exec(
    readFileSync("docs/guides/ups.md", "utf8"),
  )!;
  const { ups } = parse(example!) as { ups: object };
  expect(renderDriver(planWith({ host: "m93-watch", ...ups }).own!)).toContain(
    'offdelay = "60"\nondelay = "0"\nonlinedischarge\n',
  );
});

test("the manual names Synology's limits where it describes an existing server", () =>
  expect(
    readFileSync("docs/guides/ups.md", "utf8")
      .split("\n## ")
      .find((text) => text.startsWith("An existing NUT server")),
  ).toMatch(/Synology.*five addresses.*separate option/s));

// With a stand-in for udevadm. Not proved here: what the rules do to a real device.
test("udev's rules are reloaded and applied before the driver starts, but not at each restart", () => {
  const cwd = mkdtempSync(join(tmpdir(), "croft-udev-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const standIns = { udevadm: 'echo "$*"', timeout: 'shift; "$@"' };
  for (const [name, text] of Object.entries(standIns))
    writeFileSync(join(cwd, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const command = /^ExecStartPre=-(.*)/m.exec(unitTexts.driver)![1]!.replaceAll("/run/", "./");
  const start = () => execFileSync("sh", ["-c", `PATH=$PWD:$PATH ${command}`], { cwd }).toString();
  expect([start(), start()]).toEqual([
    "control --reload\ntrigger --settle --subsystem-match=usb --action=change\n",
    "",
  ]);
});

// Expected bytes from ups.conf(5) and NUT's docs/config-notes.txt, "Details about the configuration
// files".
test("options of the driver stay text, and flags have no value", () => {
  const options = { ondelay: -1, ignorelb: true, pollonly: false, desc: 'the "big" one #2' };
  expect(renderDriver(planWith({ host: "opti4", options }).own!)).toBe(`[ups]
driver = "usbhid-ups"
port = "auto"
offdelay = "60"
ondelay = "-1"
ignorelb
desc = "the \\"big\\" one \\#2"
`);
});

test("another driver gets no options that it might refuse", () =>
  expect(planWith({ host: "opti4", driver: "apcsmart" }).own!.options).toEqual({}));

test.each([
  ["secret", '"secret"'],
  ["a b#", String.raw`"\"a b\\\#\""`],
  ["a\nSHUTDOWNCMD x", String.raw`"\"aSHUTDOWNCMD x\""`],
])("the password %j is quoted for upsmon, and for the server if it needs that", (password, word) =>
  expect(renderMonitor("ups@nas", { user: "me", password, role: "secondary" }).split("\n")[0]).toBe(
    `MONITOR ups@nas 1 me ${word} secondary`,
  ),
);

test.each([
  [{ host: "opti4" }, 'run "openssl rand -hex 32 | npx croft secret set upsPassword"'],
  [{ server: "ups@nas" }, "no password for the user monuser"],
])("%j is refused without its secret", (ups, reason) =>
  expect(upsPasswordFaults(siteOf(documentWith(ups)), new Map())).toEqual([
    { path: "ups", reason: expect.stringContaining(reason) as string },
  ]),
);

test("a twin gets NUT's simulator, without the options of the real driver", () => {
  const text = stringify(documentWith({ host: "opti4", options: { vendorid: "051d" } }));
  const overlay = { file: "twin.yaml", text: twinOverlay(text) };
  expect(readSite(layers, { inventory: { file: "stacks/test.yaml", text }, overlay }).ups).toEqual({
    host: "opti4",
    driver: "dummy-ups",
    port: "/dev/null",
    options: {},
    afterSeconds: 120,
  });
});

test("each host has only its own part, and monitoring knows the UPS only if there is one", async () => {
  const { resources } = await recordingOf(documentWith({ host: "m93-watch" }));
  const unitsOn = (host: string) =>
    resources
      .filter(({ type, name }) => type.endsWith(":Service") && name.startsWith(`ups-${host}.`))
      .map(({ name }) => name.split(".")[1])
      .sort();
  expect(["opti1", "opti4", "m93-watch"].map(unitsOn)).toEqual([
    ["monitor", "writing"],
    ["monitor", "recovery", "writing"],
    ["driver", "monitor", "server", "watch", "writing"],
  ]);
  // Broken by: upsmon first. On a low battery it would start a script that is not there yet.
  expect([...ancestors(resources).get("croft:host:Service ups-opti1.monitor")!]).toEqual(
    expect.arrayContaining(["croft:host:Files ups-opti1", "croft:host:Packages opti1"]),
  );
  expect(JSON.stringify(resources)).toMatch(
    /UpsOnBattery[^]*croft-ups\.json|croft-ups\.json[^]*UpsOnBattery/,
  );
  const without = await recordingOf(documentWith(undefined));
  expect(JSON.stringify(without.resources)).not.toMatch(/croft.ups|nut-client/);
});
