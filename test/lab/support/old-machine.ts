/** A host of the lab as the machine that an application is migrated from. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { projectRoot, stackPaths } from "#lab/paths";
import type { LabSite } from "./site";

/**
 * Lets `ssh old` log in to this address in the site's environment, as the owner's own ssh would.
 * @param folder for the configuration; the caller removes it
 */
export function nameOldMachine(
  site: LabSite,
  stack: string,
  address: string,
  folder: string,
): void {
  const { sshKey, knownHosts } = stackPaths(projectRoot(), stack);
  writeFileSync(
    join(folder, "config"),
    `Host old\nHostName ${address}\nUser root\nIdentityFile "${sshKey}"\nUserKnownHostsFile "${knownHosts}"\n`,
  );
  const client = `#!/bin/sh\nexec /usr/bin/ssh -F ${folder}/config "$@"\n`;
  writeFileSync(join(folder, "ssh"), client, { mode: 0o755 });
  site.environment["PATH"] = `${folder}:${site.environment["PATH"]}`;
}

/** The registry of the lab's mirror, from which the old machine pulls its images. */
export function mirrorRegistry(stack: string): URL {
  const { artifacts } = parse(readFileSync(stackPaths(projectRoot(), stack).overlay, "utf8")) as {
    artifacts: { mirror: { registry: string } };
  };
  return new URL(artifacts.mirror.registry);
}
