import { isMapping } from "#inventory/is-mapping";
import type { Architecture, Host } from "#inventory/site";
import type { SharedFiles } from "../../data/shared-files";
import type { Container } from "../containers/containers";

/** What rendering the pods needs to know about the site. */
export interface RenderContext {
  readonly hosts: readonly Host[];
  readonly shared: readonly SharedFiles[];
  /** Full reference of an image with a shell that every node has. */
  readonly shell: string;
  /** Full reference, with its digest unless the site builds it. */
  readonly imageOf: (container: Container) => string;
  /**
   * The command of its image's HEALTHCHECK; empty if there is none, or the lock file does not say.
   */
  readonly imageHealthcheckOf: (container: Container) => readonly string[];
  /**
   * The only architecture that can run a pod of these containers; undefined if all its possible
   * nodes can.
   */
  readonly architectureOf: (members: readonly Container[]) => Architecture | undefined;
  /** The registries that the site has a login for. */
  readonly registries: readonly string[];
  /**
   * Folders of its node that must be mounted before it starts, if /etc/fstab lists their
   * filesystems.
   */
  readonly awaitedBy: (container: Container) => readonly string[];
  /** Its release's namespace. */
  readonly namespaceOf: (container: Container) => string;
  /** The one worker that it can run on; undefined if there are several. */
  readonly workerOf: (container: Container) => string | undefined;
}

/** A part of the values of charts/programs. */
export type Values = Record<string, unknown>;

/** The kubelet would replace `$(NAME)`, and turn `$$` into `$`. */
export const literally = (text: string): string => text.replace(/\$(?=[$(])/g, "$$$$");

/**
 * Without what is absent, false or empty. Helm's plugin turns an empty list into null, and a
 * preview reads better.
 */
export function filled(fields: Values): Values {
  const isSet = (value: unknown) =>
    Array.isArray(value) || isMapping(value)
      ? Object.keys(value).length > 0
      : value !== undefined && value !== false;
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => isSet(value)));
}
