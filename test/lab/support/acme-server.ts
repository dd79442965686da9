import { type ChildProcess, spawn } from "node:child_process";
import { openSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stderrProgress } from "#lab/progress";
import { ensureWorkstation } from "#lab/toolchain/workstation";
import { certifiedFor } from "../../support/certificate";

/**
 * Pebble, Let's Encrypt's own server for tests, on the workstation. To it, all names lead to the
 * same host.
 */
export class AcmeServer {
  private constructor(
    private readonly programs: readonly ChildProcess[],
    readonly directory: string,
    /** URL of the root certificate of what it signs. */
    readonly root: string,
    /** Certificate that the server itself is trusted by, PEM. */
    readonly authority: string,
    /** Address and port of its DNS server. */
    readonly resolver: string,
    /** A script for lego's provider `exec`, which sets challenge records in that server. */
    readonly dnsHook: string,
  ) {}

  /**
   * @param address the workstation's in the lab
   * @param visited the host that it visits for its proofs
   * @param folder for its files
   */
  static async start(address: string, visited: string, folder: string): Promise<AcmeServer> {
    await ensureWorkstation(stderrProgress(), [["pebble", "pebble"]]);
    const { certificate, key } = certifiedFor(address, -1, 30);
    writeFileSync(join(folder, "server.pem"), certificate);
    writeFileSync(join(folder, "server.key"), key);
    const [server, management, names, records] = [
      14000,
      15000,
      `${address}:8053`,
      `${address}:8055`,
    ];
    const pebble = {
      listenAddress: `${address}:${server}`,
      managementListenAddress: `${address}:${management}`,
      certificate: "server.pem",
      privateKey: "server.key",
      httpPort: 80,
      tlsPort: 443,
    };
    writeFileSync(join(folder, "pebble.json"), JSON.stringify({ pebble }));
    const log = openSync(join(folder, "pebble.log"), "a");
    // It would wait up to 15 seconds before each visit.
    const env = { ...process.env, PEBBLE_VA_NOSLEEP: "1" };
    const run = (program: string, ...args: readonly string[]) =>
      spawn(program, args, { cwd: folder, env, stdio: ["ignore", log, log] });
    const others = ["http01", "https01", "tlsalpn01", "defaultIPv6"].flatMap((option) => [
      `-${option}`,
      "",
    ]);
    return new AcmeServer(
      [
        run(
          "pebble-challtestsrv",
          "-dns01",
          names,
          "-management",
          records,
          "-defaultIPv4",
          visited,
          ...others,
        ),
        run("pebble", "-config", "pebble.json", "-dnsserver", names),
      ],
      `https://${address}:${server}/dir`,
      `https://${address}:${management}/roots/0`,
      certificate,
      names,
      `#!/bin/sh
case $1 in present) verb=set ;; *) verb=clear ;; esac
printf '{"host":"%s","value":"%s"}' "$2" "$3" | curl -sSf -m 10 -d @- http://${records}/$verb-txt
`,
    );
  }

  stop(): void {
    for (const program of this.programs) program.kill();
  }
}
