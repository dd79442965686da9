import { cpSync, existsSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";

/** Tests edit the lab's inventory and add their own. A test that is killed cannot take that back, so a copy is kept meanwhile. */
export class SavedInventories {
  constructor(
    private readonly stacks: string,
    private readonly copy: string,
  ) {}

  /** Whether a test is running, or was interrupted. */
  get exist(): boolean {
    return existsSync(this.copy);
  }

  save(): void {
    cpSync(this.stacks, `${this.copy}.new`, { recursive: true });
    renameSync(`${this.copy}.new`, this.copy);
  }

  restore(): void {
    if (!this.exist) return;
    for (const name of readdirSync(this.stacks))
      if (!existsSync(join(this.copy, name))) rmSync(join(this.stacks, name), { recursive: true });
    cpSync(this.copy, this.stacks, { recursive: true });
  }

  forget(): void {
    rmSync(this.copy, { recursive: true, force: true });
  }
}
