/**
 * A folder of plain manifests becomes a chart, so that Helm installs, upgrades and removes it like
 * any other.
 */
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { LineCounter, parseAllDocuments } from "yaml";
import { helmYaml } from "#inventory/helm-yaml";
import { manifestFiles } from "#inventory/manifest-files";
import { firstYamlFault } from "#inventory/syntax-faults";
import { readText } from "#inventory/text-file";
import { UsageError } from "#inventory/usage-error";
import { allAliases } from "#inventory/yaml-limits";
import { sha256 } from "#provider/text";
import { fieldsOf } from "../../kubernetes/live/api/fields";
import { type Released, singly } from "../live/manifest";
import type { Release } from "../schema";
import { at, containersOf, isCrd } from "./objects";
import { putWorkFile, workFolder } from "./work-folder";

/** They are data and not templates, so a `{{` in them stays as it is. */
const template = `{{- range $path, $_ := .Files.Glob "objects/*" }}
---
{{ $.Files.Get $path }}
{{- end }}
`;

/**
 * The release with that chart in place of its folder. Its values only list the images, so that a
 * change of one is an upgrade.
 * @throws UsageError with the file and line of a bad manifest
 */
export function withManifestsChart(release: Release, project: string): Release {
  const { name, namespace } = release;
  const folder = release.chart!;
  const texts = manifestFiles(resolve(project, folder))
    .map((file) => join(folder, file))
    .map((file) => [file, readText(resolve(project, file), file)] as const);
  const place = `charts/${name}-${sha256(JSON.stringify([namespace, template, texts])).slice(0, 12)}`;
  const valuesFile = join(project, workFolder, `${place}.json`);
  if (!existsSync(valuesFile)) {
    const objects = texts
      .flatMap(([file, text]) => objectsIn(file, text, name))
      // Helm creates it. As an object of the release, it would be deleted with it, and take its
      // neighbours along.
      .filter(({ object }) => object.kind !== "Namespace" || object.metadata.name !== namespace);
    const put = (file: string, text: string) => putWorkFile(project, `${place}/${file}`, text);
    put("Chart.yaml", "apiVersion: v2\nname: manifests\nversion: 1.0.0\n");
    put("templates/objects.yaml", template);
    objects.forEach(({ object, text }, n) =>
      put(`${isCrd(object) ? "crds" : "objects"}/${n}.yaml`, text),
    );
    const images = objects.flatMap(({ object }) =>
      containersOf(object).map((container) => [
        `${object.metadata.name}/${String(container["name"])}`,
        { image: container["image"] },
      ]),
    );
    putWorkFile(project, `${place}.json`, JSON.stringify(Object.fromEntries(images)));
  }
  const values = JSON.parse(readFileSync(valuesFile, "utf8")) as Release["values"];
  return { ...release, manifests: folder, chart: `${workFolder}/${place}`, values };
}

function objectsIn(
  file: string,
  text: string,
  release: string,
): { object: Released; text: string }[] {
  const lineCounter = new LineCounter();
  const refuse = (offset: number, reason: string): never => {
    throw new UsageError(`${file}:${lineCounter.linePos(offset).line}: ${reason}`);
  };
  const documents = [...parseAllDocuments(text, { ...helmYaml, lineCounter, prettyErrors: false })];
  if (/(^|\/)kustomization\.ya?ml$/.test(file))
    refuse(
      0,
      "Kustomize is not supported; save the output of `kubectl kustomize` in a folder, and name that one",
    );
  if (text.includes("$(secret:"))
    refuse(
      text.indexOf("$(secret:"),
      `secrets are not inserted into manifests; write a \`secretKeyRef\` to the Secret ${release}-secrets`,
    );
  const fault = firstYamlFault(documents, text);
  if (fault !== undefined) refuse(fault.offset, fault.reason);
  return documents.flatMap((document) => {
    const value: unknown = document.toJS(allAliases);
    if (value === null) return [];
    return singly(fieldsOf(value)).map((object) => {
      for (const field of ["apiVersion", "kind", "metadata.name"])
        if (typeof at(object, field) !== "string")
          refuse(
            document.contents!.range[0],
            `this is not a Kubernetes object, since it has no \`${field}\`; add that, or move the file out of the folder`,
          );
      const [start, end] = document.range;
      const written = text.slice(text.lastIndexOf("\n", start) + 1, end);
      return {
        object: object as Released,
        text: object === value ? written : JSON.stringify(object),
      };
    });
  });
}
