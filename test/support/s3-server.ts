import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cacheFolder } from "../../lab/paths";
import { type CondaPackage, unpackCondaPackage } from "../../lab/toolchain/conda-forge";
import { freePorts } from "./free-ports";

/** Debian's rclone has no `serve s3`. */
const rclone: CondaPackage = {
  name: "rclone",
  version: "1.73.3",
  build: "h519d9b9_0",
  sha256: "62d4238a154f04d6c925a80912dc4c7622e7366c8395f6ed819466c99c778dd1",
};
const installed = join(cacheFolder(), `rclone-${rclone.version}`);
export const s3ServerBinary = join(installed, "bin", "rclone");

export async function ensureS3Server(): Promise<void> {
  if (existsSync(s3ServerBinary)) return;
  await unpackCondaPackage(rclone, `${installed}.new`);
  renameSync(`${installed}.new`, installed);
}

/** `rclone serve s3` with one bucket, whose objects are the files in `folder`. */
export class S3Server {
  static readonly bucket = "vault";
  static readonly keys = { keyId: "003a1b2c3d4e5f6", secretKey: "K003/secret+of=the$bucket" };

  private constructor(
    readonly endpoint: string,
    readonly folder: string,
    private readonly child: ChildProcess,
  ) {}

  static async start(address = "127.0.0.1"): Promise<S3Server> {
    const [port] = await freePorts(1);
    const root = mkdtempSync(join(tmpdir(), "croft-s3-"));
    const folder = join(root, S3Server.bucket);
    mkdirSync(folder);
    const { keyId, secretKey } = S3Server.keys;
    const options = ["--addr", `${address}:${port}`, "--auth-key", `${keyId},${secretKey}`];
    const child = spawn(
      s3ServerBinary,
      ["serve", "s3", "--config", "/dev/null", ...options, root],
      { stdio: "ignore" },
    );
    const endpoint = `http://${address}:${port}`;
    while ((await fetch(endpoint).catch(() => undefined)) === undefined) {
      if (child.exitCode !== null) throw new Error(`rclone serve s3: exit ${child.exitCode}`);
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
    return new S3Server(endpoint, folder, child);
  }

  async stop(): Promise<void> {
    this.child.kill("SIGKILL");
    await once(this.child, "exit");
    rmSync(join(this.folder, ".."), { recursive: true });
  }
}
