import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";
import { parseDocument } from "yaml";
import { twinNasFolder } from "#inventory/twin/folders";
import type { Fixture } from "./files";
import { filesOf, git } from "./git";

/**
 * The checkout with its uncommitted changes and its build. Tests edit inventories there, and later
 * edits do not reach them.
 */
export class CheckoutCopy {
  private readonly inventories: ReadonlyMap<string, string>;

  /** Replaces all that the folder has, except its labs. */
  constructor(
    checkout: string,
    readonly folder: string,
  ) {
    mkdirSync(folder, { recursive: true });
    for (const name of readdirSync(folder).filter((name) => name !== ".lab"))
      rmSync(join(folder, name), { recursive: true });
    for (const file of [...filesOf(checkout), "dist"])
      cpSync(join(checkout, file), join(folder, file), { recursive: true });
    // Some tests build released commits, and others install the last one, which has to be what is
    // tested.
    git(checkout, "clone", "--shared", "--bare", ".", join(folder, ".git"));
    const author = ["-c", "user.name=Croft", "-c", "user.email=test@example.org"];
    git(folder, "--work-tree=.", "add", "--all");
    git(
      folder,
      "--work-tree=.",
      ...author,
      "commit",
      "--allow-empty",
      "--no-gpg-sign",
      "--no-verify",
      "-m",
      "test",
    );
    symlinkSync(resolve(checkout, "node_modules"), join(folder, "node_modules"));
    const read = (name: string) => readFileSync(join(folder, "stacks", name), "utf8");
    this.inventories = new Map(
      readdirSync(join(folder, "stacks")).map((file) => [file, read(file)]),
    );
  }

  /** Undoes the tests' edits of inventories, and makes stacks/lab.yaml that of this fixture. */
  resetInventories(fixture: Fixture = "ceph"): void {
    const stacks = join(this.folder, "stacks");
    rmSync(stacks, { recursive: true });
    mkdirSync(stacks);
    for (const [name, text] of this.inventories)
      writeFileSync(
        join(stacks, name),
        name === "lab.yaml" && fixture === "cluster" ? withoutCeph(text) : text,
      );
  }
}

/** The lab's site, with the folder that a twin's hosts share in place of the CephFS. */
function withoutCeph(inventory: string): string {
  const document = parseDocument(inventory);
  document.delete("storage");
  document.deleteIn(["classes", "node", "roles", 2]);
  for (const host of ["node1", "node2", "node3"]) document.deleteIn(["hosts", host, "disks"]);
  // Some tests append to the last section, which is `releases`.
  return String(document).replace(
    /^volumes:/m,
    `neighbours: { nas: { address: 10.77.0.5 } }\nnfs: { host: nas, directory: ${twinNasFolder}, mountPoint: /srv/home }\n\n$&`,
  );
}
