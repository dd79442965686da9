/**
 * The API accepts what the releases of all examples render, in a dry run that changes nothing. Not
 * proved here: that their images exist and start.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { inventories, recordingOf, stackDocument } from "../../support/stacks";
import { LabSite } from "../support/site";

interface Rendered {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec?: {
    readonly template?: { readonly spec: { readonly containers: readonly object[] } };
  };
}

const folder = mkdtempSync(join(tmpdir(), "croft-examples-"));
const file = join(folder, "input.yaml");
// The lab's own releases run.
const examples = inventories.filter((name) => name !== "lab" && "releases" in stackDocument(name));

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs a command that takes this text with `-f`. */
function feed(command: string, text: string): Promise<string> {
  writeFileSync(file, text);
  return site.on("workstation", `${command} -f ${file}`);
}

test.each(examples)(
  "the API accepts the releases of %s, and all have a memory limit",
  async (stack) => {
    const document = stackDocument(stack);
    const { resources } = await recordingOf(document);
    const releases = resources
      .filter(({ type }) => type === "kubernetes:helm.sh/v3:Release")
      .map(({ inputs }) => inputs);
    const declared = Object.keys(document["releases"] as object);
    expect(new Set(releases.map(({ name }) => name))).toEqual(new Set(declared));
    for (const { name, chart, values } of releases) {
      // A dry run creates no namespace, so this is the one that exists.
      const manifest = await feed(
        `helm template -n default ${name} ${chart}`,
        JSON.stringify(values),
      );
      const objects = parseAllDocuments(manifest).flatMap(
        (document) => (document.toJS() as Rendered | null) ?? [],
      );
      const accepted = await feed(
        "kubectl create -n default --dry-run=server --validate=strict -o name",
        manifest,
      );
      expect(
        accepted
          .trim()
          .split("\n")
          .map((line) => line.replace(/\..*\//, "/")),
      ).toEqual(objects.map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`));
      const containers = objects.flatMap(({ spec }) => spec?.template?.spec.containers ?? []);
      expect(containers).not.toEqual([]);
      for (const container of containers)
        expect(container).toHaveProperty("resources.limits.memory");
    }
  },
);
