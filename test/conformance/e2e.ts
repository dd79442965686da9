import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Progress } from "../../lab/progress";
import { withFileLock } from "../../lab/toolchain/file-lock";
import { goBinary } from "../../lab/toolchain/go-binaries";
import { ensureGoBinary } from "../../lab/toolchain/go-build";
import { cacheLock } from "../../lab/toolchain/toolchain";
import { run } from "../../lab/twin/run";
import { type Results, resultsOf, type SpecReport } from "./results";

/** Kubernetes' own program of end-to-end tests. */
export class E2eProgram {
  private constructor(
    private readonly path: string,
    private readonly kubectl: string,
    private readonly log: string,
  ) {}

  /** @param log the file to which it appends its output */
  static async build(log: string, progress: Progress): Promise<E2eProgram> {
    const pathOf = async (name: string, version?: string) => {
      const build = () => ensureGoBinary(goBinary(name, version), "amd64", progress);
      return join((await withFileLock(cacheLock(), build)).folder, name);
    };
    const kubectl = await pathOf("kubectl", goBinary("e2e.test").version);
    return new E2eProgram(await pathOf("e2e.test"), kubectl, log);
  }

  /** The full names of the conformance tests. */
  async list(): Promise<string[]> {
    return Object.keys(
      await this.execute(["--ginkgo.dry-run", "--ginkgo.focus=\\[Conformance\\]"]),
    );
  }

  /** @throws Error if one of them has not run, for example because the cluster is not ready */
  async test(tests: readonly string[], kubeconfig: string): Promise<Results> {
    const results = await this.execute([
      `--kubeconfig=${kubeconfig}`,
      `--kubectl-path=${this.kubectl}`,
      ...tests.map((name) => `--ginkgo.focus=${name.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")}$`),
    ]);
    const missing = tests.find((name) => !(name in results));
    if (missing !== undefined) throw new Error(`"${missing}" has not run; see ${this.log}`);
    return results;
  }

  private async execute(args: readonly string[]): Promise<Results> {
    const folder = mkdtempSync(join(tmpdir(), "croft-e2e-"));
    const report = join(folder, "report.json");
    try {
      const output = [
        "--ginkgo.no-color",
        "--ginkgo.silence-skips",
        `--ginkgo.json-report=${report}`,
      ];
      const { stdout, stderr } = await run(this.path, ["--provider=skeleton", ...output, ...args], {
        allowFailure: true,
        timeoutSeconds: 7200,
      });
      appendFileSync(this.log, stdout + stderr);
      if (!existsSync(report)) throw new Error(`the tests wrote no report; see ${this.log}`);
      const [suite] = JSON.parse(readFileSync(report, "utf8")) as [{ SpecReports: SpecReport[] }];
      return resultsOf(suite.SpecReports);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
}
