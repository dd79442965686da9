import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface ImagesInputs {
  readonly access: HostAccess;
  /** Image reference, e.g. "registry.k8s.io/pause:3.10.2", to the hex SHA-256 of its manifest. */
  readonly images: Readonly<Record<string, string>>;
}

/**
 * Images of a node's containers, pulled by digest and tagged with the names that manifests use,
 * before any pod needs them. An image that is present is not pulled again, so no registry is
 * trusted to resolve a tag. Images are pinned, since the kubelet's garbage collection would remove
 * those whose pod has yet to start. Delete leaves them to that collection.
 */
export class Images extends kindResource<ImagesInputs>("croft:kubernetes:Images") {}
