/** No request leaves the process. Not proved here: the registries and GitHub themselves. */
import { afterEach, expect, test, vi } from "vitest";
import { pluginVersions, versions, workstationVersions } from "#artifacts/versions";
import { projectRoot } from "#lab/paths";
import { reportPins } from "./report";

afterEach(() => void vi.unstubAllGlobals());

const nextPatch = (version: string) =>
  version.replace(/\d+$/, (patch) => String(Number(patch) + 1));

test("it lists the pins and examples that are behind, and no others", async () => {
  const published: Record<string, string> = {
    "library/traefik": `v${nextPatch(versions.traefik)}`,
    "ceph/ceph": `v${nextPatch(versions.ceph)}`,
    "go-acme/lego": `v${nextPatch(versions.lego)}`,
    "pulumi/pulumi": `v${nextPatch(workstationVersions.pulumi)}`,
    "pulumi/pulumi-tls": `v${nextPatch(pluginVersions["tls"]!)}`,
    "cloudflare/cloudflared": "2099.1.0",
    "library/drupal": "99.0-apache",
    gitea: "99.0.0-rootless",
  };
  vi.stubGlobal("fetch", async (url: string) => {
    const [, name = ""] = /\/(?:v2|repos)\/(.*)\/(?:tags|releases)/.exec(url) ?? [];
    const tags = name in published ? [published[name]] : [];
    return Response.json(
      url.includes("/repos/")
        ? tags.map((tag_name) => ({ tag_name, prerelease: false }))
        : { tags },
    );
  });
  const lines = (await reportPins(projectRoot(), () => undefined)).split("\n");
  expect(lines.map((line) => line.split(/ {2,}/)[0])).toEqual([
    "storage.version",
    "lego",
    "traefik",
    "Pulumi",
    "the plugin tls",
    "README.md",
    "stacks/pi.yaml",
    "docs/guides/publishing.md",
  ]);
});
