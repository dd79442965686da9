import type { HostAccess } from "../../access";
import { kindResource } from "../../resource";

/** One download: a single file for `path`, or an archive to unpack into the directory `path`. */
export interface Download {
  readonly url: string;
  /** Hex SHA-256 of the download. */
  readonly sha256: string;
  /** Destination file, or the directory that an archive is unpacked into. */
  readonly path: string;
  /** Octal mode of a single file, e.g. "0755"; archives keep their own. */
  readonly mode: string;
  /** Leading path components to strip from an archive's members; -1 for a single file. */
  readonly strip: number;
}

export interface ArtifactInputs {
  readonly access: HostAccess;
  /** Name of the set, unique on its host, e.g. "kubernetes". */
  readonly set: string;
  readonly version: string;
  readonly downloads: readonly Download[];
}

/**
 * Binaries of one version, downloaded by the host itself and verified before they replace older
 * ones. Read compares the files with the record made when they were installed. Delete removes them.
 */
export class Artifact extends kindResource<ArtifactInputs>("croft:host:Artifact") {}
