import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import type { HostAccess } from "#provider/access";
import type { Answer, RunOptions, Script, Session } from "#provider/kind";
import { answerOf } from "#provider/ssh/answer";
import { RemoteError } from "#provider/ssh/errors";
import { FrameReader } from "#provider/ssh/frame-reader";
import { renderProbes, renderRun } from "#provider/ssh/script";

/**
 * A folder in place of a node. Scripts run in the real shell, with their files below `etc`, `own`,
 * `data`, `kubelet`, `cgroup`, `cni`, `cni-state`, `containerd`, `net`, `flannel`, `ceph`,
 * `ceph-log`, `ceph-etc`, `default`, `mesh`, `systemd`, `local`, `ssh`, `haproxy`, `borgmatic`,
 * `backups`, `metrics`, `sysctl`, `modules`, `apt` and `croft`, and with stand-ins for commands.
 * What the real commands make of their arguments is not proved.
 */
export class StandInHost implements Session {
  readonly signal = new AbortController().signal;
  readonly folder = mkdtempSync(join(tmpdir(), "croft-host-"));

  /**
   * @param commands shell texts by name, each called with the real command's arguments; `$host` is
   * the folder
   */
  constructor(
    commands: Readonly<Record<string, string>> = {},
    files: Readonly<Record<string, string>> = {},
  ) {
    onTestFinished(() => rmSync(this.folder, { recursive: true, force: true }));
    for (const [path, text] of Object.entries(files)) this.write(path, text);
    for (const [name, text] of Object.entries(commands))
      this.write(`bin/${name}`, `#!/bin/sh\nhost=${this.folder}\n${text}\n`, 0o755);
  }

  /**
   * A file's text; undefined if it does not exist.
   * @param path below the folder: "etc/scheduler.conf"
   */
  text(path: string): string | undefined {
    try {
      return readFileSync(join(this.folder, path), "utf8");
    } catch {
      return undefined;
    }
  }

  async probe(_access: HostAccess, script: Script): Promise<Answer> {
    return this.play(renderProbes([this.here(script)]), "").answer;
  }

  async run(access: HostAccess, script: Script, options: RunOptions = {}): Promise<Answer> {
    const stdin = this.moved(String(options.stdin ?? ""));
    const { answer, stderr } = this.play(renderRun(this.here(script)), stdin);
    if (answer.code !== 0) throw new RemoteError(access.host, answer.code, stderr);
    return answer;
  }

  progress(): void {}

  write(path: string, text: string, mode = 0o600): void {
    mkdirSync(dirname(join(this.folder, path)), { recursive: true });
    writeFileSync(join(this.folder, path), text, { mode });
  }

  private here(script: Script): Script {
    return { ...script, text: this.moved(script.text) };
  }

  /** With the paths of the stand-in files. */
  moved(text: string): string {
    return (
      text
        .replaceAll("/etc/kubernetes", `${this.folder}/etc`)
        .replaceAll("/var/lib/croft/kubernetes", `${this.folder}/own`)
        .replaceAll("/var/lib/kubelet", `${this.folder}/kubelet`)
        .replaceAll("/var/lib/etcd", `${this.folder}/data`)
        .replaceAll("/etc/apt", `${this.folder}/apt`)
        .replaceAll("/etc/cni/net.d", `${this.folder}/cni`)
        .replaceAll("/sys/class/net", `${this.folder}/net`)
        .replaceAll("/var/lib/cni", `${this.folder}/cni-state`)
        // Processes of this machine are not the node's.
        .replaceAll("/sys/fs/cgroup", `${this.folder}/cgroup`)
        .replaceAll("/var/lib/containerd", `${this.folder}/containerd`)
        .replaceAll(
          "/run/containerd/io.containerd.runtime.v2.task/k8s.io",
          `${this.folder}/bundles`,
        )
        .replaceAll("/run/flannel", `${this.folder}/flannel`)
        .replaceAll("/var/lib/ceph", `${this.folder}/ceph`)
        .replaceAll("/var/log/ceph", `${this.folder}/ceph-log`)
        .replaceAll("/etc/ceph", `${this.folder}/ceph-etc`)
        .replaceAll("/usr/local/sbin/cephadm", `${this.folder}/bin/cephadm`)
        .replaceAll("/var/lib/dpkg/info", `${this.folder}/dpkg`)
        .replaceAll("/etc/systemd/system", `${this.folder}/systemd`)
        .replaceAll("/usr/local/lib/systemd", `${this.folder}/local`)
        .replaceAll("/usr/local/lib/croft", `${this.folder}/croft`)
        .replaceAll("/usr/local/bin/", `${this.folder}/bin/`)
        .replaceAll("/etc/croft/kubelet.conf.d", `${this.folder}/kubelet/conf.d`)
        .replaceAll("/etc/croft/mesh", `${this.folder}/mesh`)
        .replaceAll("/root/.ssh", `${this.folder}/ssh`)
        .replaceAll("/etc/haproxy", `${this.folder}/haproxy`)
        .replaceAll("/etc/borgmatic/croft", `${this.folder}/borgmatic`)
        .replaceAll("/var/lib/croft/backups", `${this.folder}/backups`)
        .replaceAll("/var/lib/croft/unfinished", `${this.folder}/unfinished`)
        .replaceAll("/var/lib/croft/generated", `${this.folder}/generated`)
        .replaceAll("/var/lib/croft/last-run.json", `${this.folder}/last-run.json`)
        .replaceAll("/etc/needrestart", `${this.folder}/needrestart`)
        .replaceAll("/var/lib/prometheus/node-exporter", `${this.folder}/metrics`)
        .replaceAll("/etc/sysctl.d", `${this.folder}/sysctl`)
        .replaceAll("/etc/modules-load.d", `${this.folder}/modules`)
        .replaceAll("/srv/croft-local", `${this.folder}/croft-local`)
        .replaceAll("/proc/net/netfilter", `${this.folder}/netfilter`)
        .replaceAll("/run/lock", this.folder)
        .replaceAll("/run/croft-", `${this.folder}/croft-`)
        .replaceAll("/etc/default", `${this.folder}/default`)
        .replaceAll("export PATH=", `export PATH=${this.folder}/bin:`)
    );
  }

  private play(shellText: string, input: string): { answer: Answer; stderr: string } {
    const PATH = `${this.folder}/bin:${process.env["PATH"]}`;
    const env = { ...process.env, PATH, LC_ALL: "C" };
    const { stdout, stderr } = spawnSync("sh", ["-c", shellText], { env, input });
    const reader = new FrameReader(() => undefined);
    reader.push(stdout);
    const answer = answerOf(reader.files(), 0);
    if (answer === undefined) throw new Error(`the script did not come to its end: ${stderr}`);
    return { answer, stderr: String(stderr) };
  }
}
