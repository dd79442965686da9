import type * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "../../access";
import type { FileSpec } from "../../files/read";
import { type InputsOf, KindResource } from "../../resource";

/** If `content` holds a secret, wrap it in `pulumi.secret` and set `sensitive`. */
export interface FileInputs extends FileSpec {
  readonly access: HostAccess;
  /** Absolute; missing parent directories are created with 0755 root:root. */
  readonly path: string;
  /** True: content is compared by hash, and a preview never shows the host's content. */
  readonly sensitive: boolean;
  /**
   * Shell command that must exit 0 for the new file, at `$candidate`, before it replaces the old
   * one, e.g. `haproxy -c -f "$candidate"`; "" accepts everything. No component uses one, but the
   * tests need it for a slow or failing step under the real engine.
   */
  readonly checker: string;
  /**
   * True if an update of Croft adds it to existing hosts, and must not fail for one that is
   * offline. @default absent: it fails
   */
  readonly deferrable?: true;
}

export const fileDefaults = { owner: "root:root", mode: "0644", sensitive: false, checker: "" };

/** One file, written atomically (temporary file, fsync, rename). Delete removes it. */
export class File extends KindResource<FileInputs> {
  static readonly type = "croft:host:File";
  constructor(
    name: string,
    inputs: InputsOf<Omit<FileInputs, "owner" | "mode" | "sensitive" | "checker">> &
      Partial<InputsOf<Pick<FileInputs, "owner" | "mode" | "sensitive" | "checker">>>,
    opts?: pulumi.CustomResourceOptions,
  ) {
    super(File.type, name, { ...fileDefaults, ...inputs }, opts);
  }
}
