import * as pulumi from "@pulumi/pulumi";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "#components/host/managed-host";
import { sizesTimerText, sizesUnit, sizesUnitPath, sizesUnitText } from "./render";

export interface VolumeSizesArgs {
  /** Those for which `recordsSizes` holds. */
  readonly hosts: readonly ManagedHost[];
}

/**
 * The hourly measurement of volumes, for `status` and the alert. Its script and service come with
 * the hosts' own files.
 *
 * Creates: a timer on each host.
 *
 * Delete stops the timers. The alert ignores the metrics that they leave.
 */
export class VolumeSizes extends pulumi.ComponentResource {
  static readonly type = "croft:volumes:VolumeSizes";

  constructor(name: string, args: VolumeSizesArgs, opts?: pulumi.ComponentResourceOptions) {
    super(VolumeSizes.type, name, {}, opts);
    for (const { host, access, ready } of args.hosts)
      new Service(
        `${name}-${host.name}`,
        {
          access,
          deferrable: true,
          unit: `${sizesUnit}.timer`,
          unitText: sizesTimerText,
          // systemd reads the other unit again when this one is applied.
          restartOn: { service: sha256(sizesUnitText) },
          files: { service: sizesUnitPath },
        },
        // A timer does not start without its service.
        { parent: this, dependsOn: [...ready] },
      );
    this.registerOutputs({});
  }
}
