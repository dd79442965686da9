import { join } from "node:path";
import { packageRoot } from "#lab/paths";
import type { ImageConfig } from "../layout";
import type { DebianRelease } from "#lab/twin/recipe";

/** How to build a substitute for an application's image. */
export interface ApplicationRecipe {
  /** As an inventory names it. */
  readonly image: string;
  /** Debian's, beside BusyBox. Images with the same list share a layer. */
  readonly packages: readonly string[];
  /** Where they come from. @default "trixie" */
  readonly release?: DebianRelease;
  /** Maps the path of an executable in the image to its source file in this folder. */
  readonly programs: Readonly<Record<string, string>>;
  /**
   * Maps the path of an executable in the image to the name of a Go binary that the lab builds.
   * @default none
   */
  readonly goBinaries?: Readonly<Record<string, string>>;
  /**
   * The image's user beside root, with a group of the same name and number. @default absent: none
   */
  readonly user?: {
    readonly name: string;
    readonly id: number;
    readonly folders: readonly string[];
  };
  /** Content of further files, by path. @default none */
  readonly texts?: Readonly<Record<string, string>>;
  /** Maps the path of a symbolic link to its target. @default none */
  readonly links?: Readonly<Record<string, string>>;
  /** Paths of the executables that run as root, whoever starts them. @default none */
  readonly setuid?: readonly string[];
  /** What Debian lacks. @default nothing */
  readonly downloads?: Downloads;
  readonly start: Omit<ImageConfig, "architecture">;
}

export interface Downloads {
  /** The registry's name, for the lock file. */
  readonly origin: string;
  /** A file of this folder with their versions and hashes. */
  readonly list: string;
  /** Puts them below `tree`, the image's root. @param list the file's path */
  readonly fetch: (list: string, tree: string) => Promise<void>;
}

/** Path of a file of this folder. */
export const recipeFile = (name: string): string =>
  join(packageRoot(), "lab", "mirror", "images", "applications", name);
