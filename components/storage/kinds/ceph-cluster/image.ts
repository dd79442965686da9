import type { CephCommand } from "../../live/commands";
import { configCommands, effectiveConfig, splitOption } from "./settings";

/**
 * The image that cephadm deploys daemons from. It is not among the declared options, because an upgrade sets it for one
 * daemon after another, and for the whole cluster only at its end.
 */
const option = "global/container_image";

type Config = Readonly<Record<string, string>>;

/** The cluster's image, followed by the settings that override it: "quay.io/ceph/ceph:v20.2.4, osd.1: localhost/ceph:test". */
export function describeImage(image: string, live: Config): string {
  const { [option]: global, ...overrides } = effectiveConfig({ [option]: image }, live);
  const others = Object.entries(overrides).map(([key, own]) => `${splitOption(key).who}: ${own}`);
  return [global, ...others.sort()].join(", ");
}

/** Makes this image the only one in the configuration. No daemon restarts: cephadm reads the option when it deploys one. */
export function imageCommands(image: string, live: Config): CephCommand[] {
  const declared = { [option]: image };
  return configCommands(effectiveConfig(declared, live), declared);
}
