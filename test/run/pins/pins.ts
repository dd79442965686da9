/** Every version that Croft pins or shows to its users, apart from the npm packages. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type ArtifactRow, catalogue } from "#artifacts/catalogue";
import { statedByStacks } from "#artifacts/stated";
import { pluginVersions, startPageImage, workstationVersions } from "#artifacts/versions";
import { platformOf, type Subject } from "#commands/outdated/survey";
import { type ImageReference, parseImage } from "#inventory/image-reference";
import { packageVersion } from "#lab/plugins/package-version";

/** Their versions follow that of Kubernetes or Ceph, which the example stacks state. */
const following =
  /^(kube(adm|let|ctl|-(apiserver|controller-manager|scheduler|proxy))|etcd|coredns|pause|ceph(adm)?)$/;

const imagePin = (name: string, { repository, tag }: ImageReference): Subject => ({
  name,
  kind: "image",
  source: repository,
  current: tag,
});

/** Its tags are compared like those of an image. @param project "OWNER/NAME" on GitHub */
const releasePin = (name: string, project: string, version: string): Subject => ({
  name,
  kind: "image",
  source: `https://api.github.com/repos/${project}/releases`,
  current: `v${version}`,
});

function pinOf({ name, kind, source, version }: ArtifactRow): Subject {
  if (kind === "image") return imagePin(name, parseImage(source)!);
  return releasePin(name, new URL(source).pathname.split("/").slice(1, 3).join("/"), version);
}

function exampleImages(project: string): Subject[] {
  const filesIn = (folder: string) =>
    readdirSync(join(project, folder), { recursive: true, encoding: "utf8" })
      .filter((file) => /\.(md|yaml)$/.test(file))
      .map((file) => join(folder, file));
  return ["README.md", ...filesIn("stacks"), ...filesIn("docs")].flatMap((file) =>
    [...readFileSync(join(project, file), "utf8").matchAll(/\bimage: "?([\w./-]+:[\w.-]+)/g)]
      .flatMap(([, reference]) => parseImage(reference!) ?? [])
      .filter(({ repository }) => !/example\.|\.internal\//.test(repository))
      .map((image) => imagePin(file, image)),
  );
}

/** Each once, with the first place that has it. */
export function pinsOf(project: string): Subject[] {
  const plugins = { command: packageVersion("@pulumi/command"), ...pluginVersions };
  const pins = [
    ...statedByStacks(project).flatMap(platformOf),
    ...catalogue()
      .filter(({ name, unpublished }) => !unpublished && !following.test(name))
      .map(pinOf),
    imagePin("the start page", startPageImage),
    releasePin("Pulumi", "pulumi/pulumi", workstationVersions.pulumi),
    releasePin("Helm", "helm/helm", workstationVersions.helm),
    ...Object.entries(plugins).map(([name, version]) =>
      releasePin(`the plugin ${name}`, `pulumi/pulumi-${name}`, version),
    ),
    ...exampleImages(project),
  ];
  const keyOf = ({ source, current }: Subject) => `${source} ${current}`;
  return pins.filter((pin) => pins.find((other) => keyOf(other) === keyOf(pin)) === pin);
}
