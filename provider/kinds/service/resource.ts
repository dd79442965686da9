import type * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "../../access";
import { type InputsOf, KindResource } from "../../resource";
import { sha256 } from "../../text";

export interface ServiceInputs {
  readonly access: HostAccess;
  /** Full unit name: "containerd.service". Not an alias, which would count as a unit text. */
  readonly unit: string;
  /**
   * Text of /etc/systemd/system/<unit>; "" if a package ships the unit: a text there is then
   * removed.
   */
  readonly unitText: string;
  /**
   * All drop-ins by file name ("10-croft.conf") under /etc/systemd/system/<unit>.d/. Others that
   * somebody added, with `systemctl edit` or `set-property`, are removed.
   */
  readonly dropIns: Readonly<Record<string, string>>;
  /** "enabled" starts at boot, "disabled" does not, "masked" cannot be started at all. */
  readonly enablement: "enabled" | "disabled" | "masked";
  readonly active: boolean;
  /** Hashes of what the running service was started with; a difference restarts it. */
  readonly restartOn: Readonly<Record<string, string>>;
  /**
   * Like `restartOn`, for what a reload applies. No component uses it, but the digests in existing
   * states cover it.
   */
  readonly reloadOn: Readonly<Record<string, string>>;
  /** Paths of the files whose hashes are in `restartOn`, by the same keys. */
  readonly files: Readonly<Record<string, string>>;
  /**
   * Paths of the binaries, installed by an Artifact, whose versions are in `restartOn`, by the same
   * keys.
   */
  readonly programs: Readonly<Record<string, string>>;
  /**
   * True if an update of Croft adds it to existing hosts, and must not fail for one that is
   * offline. @default absent: it fails
   */
  readonly deferrable?: true;
}

export const serviceDefaults = {
  unitText: "",
  dropIns: {},
  enablement: "enabled" as const,
  active: true,
  restartOn: {},
  reloadOn: {},
  files: {},
  programs: {},
};

/**
 * A systemd unit. What it was last started with is recorded on the host (/var/lib/croft/services/).
 * The next preview thus shows a run that was killed between writing a file and restarting the
 * service, and a service that was started with a modified file: the file's own resource restores
 * the file, this one restarts the service. Delete stops and disables the unit, and removes the unit
 * text and drop-ins that were written.
 */
export class Service extends KindResource<ServiceInputs> {
  static readonly type = "croft:host:Service";
  constructor(
    name: string,
    inputs: InputsOf<Pick<ServiceInputs, "access" | "unit">> & Partial<InputsOf<ServiceInputs>>,
    opts?: pulumi.CustomResourceOptions,
  ) {
    super(Service.type, name, { ...serviceDefaults, ...inputs }, opts);
  }
}

/** The inputs of a service that reads these files when it starts. @param texts by path */
export function startedWith(
  texts: Readonly<Record<string, string>>,
): Pick<ServiceInputs, "restartOn" | "files"> {
  const paths = Object.keys(texts);
  return {
    restartOn: Object.fromEntries(paths.map((path) => [path, sha256(texts[path]!)])),
    files: Object.fromEntries(paths.map((path) => [path, path])),
  };
}
