import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, existsSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { packageRoot } from "../paths";
import { type Hardware, processors, qemuArguments } from "./qemu";

/**
 * The variables that slow down QEMU's clocks, against which the machine's kernel calibrates its
 * own. @see faketime(1)
 */
const slowClock = (slowdown: number | undefined) =>
  slowdown && {
    LD_PRELOAD: "/usr/$LIB/faketime/libfaketimeMT.so.1",
    FAKETIME: `+0 x${1 / slowdown}`,
    FAKETIME_DONT_FAKE_MONOTONIC: "0",
  };

/** A running virtual machine. It is killed when this process exits, however that happens. */
export class QemuProcess {
  running = true;
  /** The moment at which the machine's clock agrees with the workstation's. */
  readonly startedAt = Date.now();
  private readonly ended: Promise<void>;
  private readonly child: ChildProcess;

  /**
   * @param bridge network device of the workstation that the machine is connected to.
   * @default absent: none
   */
  constructor(
    private readonly hardware: Omit<Hardware, "onNetwork">,
    bridge?: string,
  ) {
    const onNetwork = join(packageRoot(), "lab", "machine", "join-bridge.sh");
    const args = qemuArguments({ ...hardware, ...(bridge !== undefined && { onNetwork }) });
    const [binary] = processors[hardware.architecture].binary;
    const log = openSync(join(hardware.folder, "qemu.log"), "w");
    this.child = spawn("setpriv", ["--pdeathsig", "KILL", binary, ...args], {
      stdio: ["ignore", log, log],
      env: { ...process.env, CROFT_BRIDGE: bridge, ...slowClock(hardware.slowdown) },
    });
    closeSync(log);
    this.ended = new Promise((resolve) => {
      const end = () => {
        this.running = false;
        resolve();
      };
      this.child.once("error", end);
      this.child.once("exit", end);
    });
  }

  /** Whether its kernel writes to the console within this time. */
  async boots(seconds: number): Promise<boolean> {
    const console = join(this.hardware.folder, "console.log");
    for (let waited = 0; waited < seconds && this.running; waited++) {
      if (existsSync(console) && readFileSync(console, "utf8").includes("Linux version"))
        return true;
      await sleep(1000);
    }
    return false;
  }

  /** The last lines of QEMU's log and of the machine's console. */
  lastLogLines(): string {
    return ["qemu.log", "console.log"]
      .map((name) => join(this.hardware.folder, name))
      .filter((file) => existsSync(file))
      .map((file) => readFileSync(file, "utf8").slice(-2000))
      .join("\n");
  }

  /**
   * Waits until the machine has powered itself off, and kills it at the timeout.
   * @returns whether it powered off
   */
  async end(seconds: number): Promise<boolean> {
    const stop = new AbortController();
    const late = sleep(seconds * 1000, "late", { signal: stop.signal }).catch(() => "late");
    const first = await Promise.race([this.ended, late]);
    stop.abort();
    if (first === "late") await this.kill();
    return first !== "late";
  }

  /** Kills QEMU, like a power failure. */
  async kill(): Promise<void> {
    this.child.kill("SIGKILL");
    await this.ended;
  }
}
