import { expect } from "vitest";
import { nodes } from "./served";
import type { LabSite } from "./site";

/**
 * Checks that cephadm's configuration and every daemon's container name the tag, which each host
 * has given to the locked image.
 */
export async function expectLockedCeph(site: LabSite): Promise<void> {
  const images = (await site.resources()).filter(({ kind }) => kind === "croft:storage:CephImage");
  const { reference, digest } = images[0]!.inputs as { reference: string; digest: string };
  const dump = await site.on("node1", "cephadm shell -- ceph config dump -f json 2>/dev/null");
  const options = (JSON.parse(dump) as { section: string; name: string; value: string }[])
    .filter(({ name }) => /(^container_image|use_repo_digest)$/.test(name))
    .map(({ section, value }) => `${section} ${value}`);
  expect(options).toEqual([`global ${reference}`, "mgr false"]);
  for (const node of nodes) {
    const daemons = "$(podman ps --quiet --filter 'name=^ceph-.*-(mon|mgr|osd|mds)-')";
    const used = `podman inspect --format '{{.Config.Image}} {{.Image}}' ${daemons} | sort -u`;
    const locked = `podman image inspect --format '{{.Id}}' quay.io/ceph/ceph@sha256:${digest}`;
    expect(await site.on(node, used), node).toBe(`${reference} ${await site.on(node, locked)}`);
  }
}
