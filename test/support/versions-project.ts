import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { stringify } from "yaml";
import { type LockRow, parseLock, renderLock } from "../../artifacts/lock";
import { statedIn, wantedRows } from "../../artifacts/stated";
import { checkCommand } from "../../commands/check/command";
import { lockCommand } from "../../commands/lock/command";
import { outdatedCommand } from "../../commands/outdated/command";
import type { Command } from "../../commands/run";
import { updateCommand } from "../../commands/update/command";
import { stackDocument } from "./stacks";

/** The lab's hosts, all amd64, with Kubernetes v1.36.2, containerd 2.2.0 and Ceph 19.2.3. */
function siteWithoutReleases(): object {
  const lab = stackDocument("lab");
  delete lab["artifacts"];
  delete lab["releases"];
  return {
    ...lab,
    kubernetes: { version: "v1.36.2", containerd: "2.2.0", parallelReleases: 2 },
    storage: { ...(lab["storage"] as object), version: "19.2.3" },
  };
}

/** A project with the stack `home`, for one test. Its commands run in this process. */
export class VersionsProject {
  readonly folder = mkdtempSync(join(tmpdir(), "croft-versions-"));
  readonly env: NodeJS.ProcessEnv = {};
  private readonly head = stringify(siteWithoutReleases());
  private readonly platform = wantedRows([statedIn(siteWithoutReleases())]).map((row) => ({
    ...row,
    sha256: "0".repeat(64),
  }));

  /**
   * @param releases the text below `releases:`
   * @param rows of the lock file, beside those of the platform
   */
  constructor(releases: string, rows: readonly LockRow[] = []) {
    const cwd = process.cwd();
    onTestFinished(() => {
      process.chdir(cwd);
      rmSync(this.folder, { recursive: true });
    });
    for (const name of ["stacks", "artifacts"]) mkdirSync(join(this.folder, name));
    this.write("Pulumi.yaml", "name: croft\n");
    this.write("Pulumi.home.yaml", "");
    this.write("stacks/home.yaml", `${this.head}releases:${releases}`);
    this.write("artifacts/lock.yaml", renderLock([...this.platform, ...rows]));
  }

  write(file: string, text: string): void {
    writeFileSync(join(this.folder, file), text);
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), "utf8");
  }

  /** The text below `releases:`, if nothing above it has changed. */
  get releases(): string {
    return this.read("stacks/home.yaml").replace(`${this.head}releases:`, "");
  }

  /** The lock file's rows beside those of the platform. */
  get rows(): LockRow[] {
    return parseLock(this.read("artifacts/lock.yaml")).rows.filter(
      (row) => !this.platform.some(({ source }) => source === row.source),
    );
  }

  get files(): string[] {
    return [this.read("stacks/home.yaml"), this.read("artifacts/lock.yaml")];
  }

  readonly outdated = (...line: string[]) => this.run(outdatedCommand, line);
  readonly update = (...line: string[]) => this.run(updateCommand, line);
  readonly check = () => this.run(checkCommand, []);
  readonly lock = () => this.run(lockCommand, [join(this.folder, "artifacts/lock.yaml")]);

  private async run<Args>(command: Command<Args, boolean | number>, line: string[]) {
    const lines: string[] = [];
    const say = (text: string) => void lines.push(...text.split("\n"));
    try {
      const args = command.parse([...line, "--stack", "home"]);
      return { ok: await command.work(args, { project: this.folder, env: this.env, say }), lines };
    } catch (error) {
      say((error as Error).message);
      return { ok: false, lines };
    }
  }
}

/** The row that `croft lock` writes for an amd64 image without volumes. */
export function imageRow(name: string, version: string, sha256: string): LockRow {
  const source = `${name}:${version}`;
  return { name, version, architecture: "amd64", source, sha256, volumes: [] };
}

/** An HTTP server for one test. @returns its host and port */
export async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}
