import { Command, type CommandArgs } from "@pulumi/command/local/command";
import * as pulumi from "@pulumi/pulumi";
import type { Host } from "../../inventory/site";
import type { ScriptEnvironment } from "./plan";
import type { OwnScript } from "./schema";

export interface HostCommandArgs {
  readonly host: Host;
  readonly script: OwnScript;
}

/**
 * Starts main.ts from a site's folder or from a clone, with the same command line on every
 * workstation.
 */
const start =
  'croft=node_modules/croft; [ -d $croft ] || croft=.; exec node $croft/dist/components/scripts/main.js "$0"';

/**
 * One script on one host. It is a local command that uses Croft's own SSH, since a remote one keeps
 * the private key in the state, knows one jump host at most, runs again when an address changes,
 * and connects to the old one to delete.
 */
export class HostCommand extends Command {
  static readonly type = "command:local:Command";

  constructor(name: string, { host, script }: HostCommandArgs, opts: pulumi.CustomResourceOptions) {
    const environment: ScriptEnvironment = {
      CROFT_STACK: pulumi.getStack(),
      CROFT_HOST: host.name,
      CROFT_HOST_KEY: host.hostKey,
      CROFT_SCRIPT: script.name,
      CROFT_CREATE: script.create,
      CROFT_UPDATE: script.update,
    };
    const inputs: CommandArgs = {
      interpreter: ["/bin/sh", "-c", start],
      create: "apply",
      delete: "delete",
      environment,
      // Its error repeats all that it prints.
      logging: "none",
    };
    // While the host is offline or stopped, an existing resource keeps its inputs and a new one has
    // no command. Both differ once it is back.
    const away = host.state !== "present";
    const waiting: CommandArgs = { environment: { CROFT_WAITS_FOR: host.name } };
    super(name, away ? waiting : inputs, {
      ...opts,
      ignoreChanges: away ? Object.keys(inputs) : [],
      // Otherwise `pulumi up --replace` would end by undoing the script.
      deleteBeforeReplace: true,
    });
  }
}
