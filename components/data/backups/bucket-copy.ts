import * as pulumi from "@pulumi/pulumi";
import { File } from "#provider/kinds/file/resource";
import { Files } from "#provider/kinds/files/resource";
import { Service } from "#provider/kinds/service/resource";
import { quote, shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { Secrets } from "../../common/secrets";
import { BackupBucket } from "./kinds/backup-bucket/resource";
import {
  bucketConstants,
  copyPassphrase,
  copyScriptPath,
  copyUnit,
  keySettings,
} from "./live/bucket";
import { stateSeries, unit } from "./live/places";
import { passphraseSetting } from "./plan";
import type { CopyPlan } from "./plan-copy";

export interface BucketCopyArgs {
  readonly plan: CopyPlan;
  /** The plan's host. */
  readonly host: ManagedHost;
  /** They include the backups' passphrase and the bucket's keys. */
  readonly secrets: Secrets;
  /** What creates the repositories. */
  readonly repositories: readonly pulumi.Resource[];
}

/**
 * The daily copy of the backups in a bucket.
 *
 * Creates, on the host that has the repositories: the access to the bucket; the passphrase; the
 * script and its timer.
 *
 * Delete keeps what is in the bucket.
 */
export class BucketCopy extends pulumi.ComponentResource {
  static readonly type = "croft:backups:BucketCopy";

  constructor(name: string, args: BucketCopyArgs, opts?: pulumi.ComponentResourceOptions) {
    super(BucketCopy.type, name, {}, opts);
    const { plan, secrets } = args;
    const { access, ready } = args.host;
    const own = `${name}-${plan.host.name}`;
    const first = { parent: this, dependsOn: [...ready] };
    const service = `/etc/systemd/system/${copyUnit}`;
    const bucket = new BackupBucket(
      own,
      {
        access,
        bucket: plan.bucket,
        keyId: pulumi.secret(secrets.get(keySettings.keyId)!),
        secretKey: pulumi.secret(secrets.get(keySettings.secretKey)!),
      },
      first,
    );
    const content = pulumi.secret(secrets.get(passphraseSetting)!);
    const passphrase = new File(
      own,
      { access, path: copyPassphrase, content, mode: "0600", sensitive: true },
      first,
    );
    const texts = { [copyScriptPath]: renderCopyScript(plan), [service]: copyUnitText };
    const files = new Files(own, { access, set: "backup-copy", files: texts }, first);
    new Service(
      own,
      {
        access,
        unit: copyUnit.replace(".service", ".timer"),
        unitText: copyTimerText,
        // systemd reads the other unit again when this one is applied.
        restartOn: { service: sha256(copyUnitText) },
        files: { service },
      },
      // The timer may fire at any moment.
      { parent: this, dependsOn: [bucket, passphrase, files, ...args.repositories] },
    );
    this.registerOutputs({});
  }
}

const script = shellScripts(__dirname, "copy.sh", {
  ...bucketConstants,
  STATE_SERIES: stateSeries,
  // The time between two checks of a repository, and so the least time for which each copy stays
  // complete.
  KEPT_DAYS: 30,
  LOCK_SECONDS: 6 * 60 * 60,
});

/** The script that the unit runs. */
export function renderCopyScript({ folder, sources }: CopyPlan): string {
  const names = (some: typeof sources) => some.map(({ name }) => name).join(" ");
  const offline = names(sources.filter(({ state }) => state === "offline"));
  const vars = Object.entries({ folder, hosts: names(sources), offline });
  return [
    ...vars.map(([name, value]) => `${name}=${quote(value)}`),
    script('copy_backups "$@"'),
  ].join("\n");
}

const copyUnitText = `[Unit]
Description=Copy of the backups to the bucket
Wants=network-online.target
After=network-online.target ${unit}

[Service]
Type=oneshot
Nice=19
CPUSchedulingPolicy=batch
IOSchedulingClass=idle
ExecStart=/bin/sh ${copyScriptPath}
`;

/** The last backup begins at 05:00. A host that was off catches up at boot. */
const copyTimerText = `[Unit]
Description=Daily copy of the backups to the bucket

[Timer]
OnCalendar=*-*-* 06:00
Persistent=yes
Unit=${copyUnit}

[Install]
WantedBy=timers.target
`;
