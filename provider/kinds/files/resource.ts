import * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "../../access";
import type { FileSpec } from "../../files/read";
import { type InputsOf, KindResource } from "../../resource";

export interface FilesInputs {
  readonly access: HostAccess;
  /** Name of the set, unique on its host, whatever it contains: "kubernetes". */
  readonly set: string;
  /**
   * By absolute path, in the order they are written; missing parent directories are created with
   * 0755 root:root.
   */
  readonly files: Readonly<Record<string, FileSpec>>;
}

/** The content alone, or an object for a file that is not root:root 0644. */
export type FileInput = pulumi.Input<string | (Pick<FileSpec, "content"> & Partial<FileSpec>)>;

/**
 * The files of one layer on one host, none of them secret. Each is written atomically, and only if
 * it differs. Delete removes them. A file that holds a secret or needs a checker is a `File` of its
 * own.
 */
export class Files extends KindResource<FilesInputs> {
  static readonly type = "croft:host:Files";
  constructor(
    name: string,
    inputs: InputsOf<Omit<FilesInputs, "files">> & {
      readonly files: Readonly<Record<string, FileInput>>;
    },
    opts?: pulumi.CustomResourceOptions,
  ) {
    const files = Object.fromEntries(
      Object.entries(inputs.files).map(([path, file]) => [
        path,
        pulumi.output(file).apply(withDefaults),
      ]),
    );
    super(Files.type, name, { ...inputs, files: files as unknown as FilesInputs["files"] }, opts);
  }
}

function withDefaults(file: string | (Pick<FileSpec, "content"> & Partial<FileSpec>)): FileSpec {
  const defaults = { owner: "root:root", mode: "0644" };
  return typeof file === "string" ? { ...defaults, content: file } : { ...defaults, ...file };
}
