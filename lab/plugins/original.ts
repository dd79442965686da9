/**
 * Pulumi's own Kubernetes plugin, built from its Go module, for tests on a machine that cannot
 * download it.
 */
import { join } from "node:path";
import { pluginVersions } from "../../artifacts/versions";
import { quote } from "../../provider/shell-file";
import type { Progress } from "../progress";
import { withFileLock } from "../toolchain/file-lock";
import { ensureGoBinary } from "../toolchain/go-build";
import { type GoBinary, modules } from "../toolchain/go-recipe";
import { cacheLock } from "../toolchain/toolchain";

const provider = "github.com/pulumi/pulumi-kubernetes/provider/v4";

/** The module has no tags. This commit is about release 4.25. */
const version = "4.0.0-20260115033456-f47bc2d6f199";

/** @returns the path of the binary, from the cache or built now */
export async function ensureKubernetesPlugin(progress: Progress): Promise<string> {
  const binary: GoBinary = {
    name: "pulumi-resource-kubernetes",
    version,
    module: `${modules}/pulumi-kubernetes`,
    packages: [`${provider}/cmd/pulumi-resource-kubernetes`],
    // The engine warns of a plugin that reports an older version than the program has asked for.
    stamps: { [`${provider}/pkg/version.Version`]: pluginVersions["kubernetes"]! },
    origin: `${provider}@v${version}`,
  };
  const { folder } = await withFileLock(cacheLock(), () =>
    ensureGoBinary(binary, "amd64", progress),
  );
  return join(folder, binary.name);
}

/**
 * That release reads `enablePatchForce` only from its environment, and not from the provider's
 * configuration.
 */
export const kubernetesPluginLauncher = (binary: string): string =>
  `#!/bin/sh\nPULUMI_K8S_ENABLE_PATCH_FORCE=true exec ${quote(binary)} "$@"\n`;
