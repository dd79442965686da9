/** Events in the engine's format. setup/first-site has those of the real engine. */
import { expect, test } from "vitest";
import { allowsSummary } from "../../../commands/up/preview";
import { parsePreview } from "../../../commands/up/summary/events";
import { renderSummary } from "../../../commands/up/summary/render";
import { detailedDiff } from "../../../provider/grpc/detailed-diff";
import { SIGNATURE_KEY } from "../../../provider/grpc/sentinels";
import type { Properties } from "../../../provider/kind";
import { loadKinds } from "../../../provider/kinds/registry";

function step(type: string, name: string, live?: Properties, declared?: Properties) {
  const layer = type.includes("helm") ? "releases" : type.split(":")[1];
  const metadata = {
    op: live && declared ? "update" : live ? "delete" : "create",
    urn: `urn:pulumi:home::croft::croft:index:Datacentre$croft:${layer}:Layer$${type}::${name}`,
    type,
    old: live && { custom: true, inputs: live },
    new: declared && { custom: true, inputs: declared },
    detailedDiff: live && declared && Object.fromEntries(detailedDiff(live, declared)),
  };
  return { resourcePreEvent: { metadata } };
}

type StepEvent = ReturnType<typeof step>;
const refreshOf = ({ resourcePreEvent: { metadata } }: StepEvent) => ({
  resOutputsEvent: { metadata: { ...metadata, op: "refresh" } },
});
const about = (
  { resourcePreEvent: { metadata } }: StepEvent,
  message: string,
  severity = "info",
) => ({
  diagnosticEvent: { urn: metadata.urn, message, severity },
});

async function summary(...events: object[]) {
  const log = events.map((event) => `${JSON.stringify(event)}\n`).join("");
  return renderSummary(parsePreview(log), await loadKinds(), true).slice(0, -1);
}

const file = { access: { host: "nas" }, path: "/etc/hosts" };
const edited = step(
  "croft:host:File",
  "nas-hosts",
  { ...file, content: "a\n\x1bevil\nb\n" },
  { ...file, content: "a\nb\n" },
);

test("drift has a line diff, also after an unfinished run, and an edit of the inventory has none", async () => {
  const lines = [
    "~ host nas: rewrite /etc/hosts",
    "    drift: /etc/hosts content:",
    "      -  evil",
  ];
  expect(await summary(refreshOf(edited), edited)).toEqual(lines);
  expect(await summary(about(edited, "left over from an unfinished run: content"), edited)).toEqual(
    lines,
  );
  expect(await summary(edited)).toEqual(lines.slice(0, 1));
});

test("a secret that has drifted is only named", async () => {
  const [live, declared] = ["one", "two"].map((ciphertext) => ({
    ...file,
    content: { [SIGNATURE_KEY]: "", ciphertext },
  }));
  const secret = step("croft:host:File", "key", live, declared);
  expect((await summary(refreshOf(secret), secret))[1]).toMatch(/: \[secret\] -> \[secret\]$/);
});

test("hosts with the same restart share a line", async () => {
  const steps = ["a", "b", "c"].map((host) => {
    const inputs = { access: { host }, unit: "dns.service", active: true };
    return step(
      "croft:host:Service",
      host,
      { ...inputs, restartOn: { a: "1" } },
      { ...inputs, restartOn: { a: "2" } },
    );
  });
  expect(await summary(...steps)).toEqual(["~ hosts a, b, c: restart dns.service"]);
});

test("a removal says what is uninstalled, unmounted and erased", async () =>
  expect(
    await summary(
      step("croft:releases:ReleaseObjects", "releases-wiki", { release: "wiki" }),
      step("kubernetes:helm.sh/v3:Release", "releases-wiki", { name: "wiki" }),
      step(
        "croft:releases:ReleaseData",
        "releases",
        { volumes: { "wiki/db": { "/db": { claim: "wiki/db", host: "nuc" } } } },
        { volumes: {} },
      ),
      step("croft:volumes:LocalVolumes", "volumes", { erased: [] }, { erased: ["wiki/db"] }),
    ),
  ).toEqual([
    "- release wiki: uninstall wiki; unmount the volume /db on nuc",
    "~ volumes: prepare the folders of local volumes; ERASE the data of wiki/db",
  ]));

test("no change of any kind is left out, nor one of an unknown type", async () => {
  const inputs = { versions: {}, erased: [] };
  for (const type of [...(await loadKinds()).keys(), "other:index:Thing"])
    for (const [live, declared] of [
      [undefined, inputs],
      [inputs, { ...inputs, size: 1 }],
      [inputs],
    ])
      expect(await summary(step(type, "one", live, declared)), type).toHaveLength(1);
});

test("warnings and errors follow the changes", async () =>
  expect(
    (
      await summary(about(edited, "mind this\n", "warning"), about(edited, "no\n", "error"), edited)
    ).slice(1),
  ).toEqual(["warning: mind this", "error: nas-hosts: no"]));

test("Pulumi's options for its output keep that output", () =>
  expect(
    [["--target", "**::a"], ["--json"], ["--diff"], ["--skip-preview"]].map(allowsSummary),
  ).toEqual([true, false, false, false]));
