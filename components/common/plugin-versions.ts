import type * as pulumi from "@pulumi/pulumi";
import { pluginVersions } from "../../artifacts/versions";

/**
 * Asks the engine for the pinned plugin, where a package would ask for the one of its own version.
 */
export const withPinnedPlugin: pulumi.ResourceTransformation = ({ type, props, opts }) => {
  const [plugin = ""] = type.replace(/^pulumi:providers:/, "").split(":");
  const version = pluginVersions[plugin];
  return version === undefined ? undefined : { props, opts: { ...opts, version } };
};
